/** `inspect`: prints the raw contents of a store's files, for debugging. */
import type { Command } from 'commander';

import { addCommand, type CommandDefinition } from '../context/command-context.ts';
import { describeInspectCheckpoint } from './inspect-checkpoint.ts';
import { describeInspectIndex } from './inspect-index.ts';
import { describeInspectManifest } from './inspect-manifest.ts';
import { describeInspectRecord } from './inspect-record.ts';
import { describeInspectSegment } from './inspect-segment.ts';

const EXAMPLE = `htkvctl inspect manifest ./kv-data
htkvctl inspect record --data-dir ./kv-data --key greeting`;

export const addInspect: CommandDefinition = (program, context) => {
  const inspect: Command = addCommand(program, 'inspect', EXAMPLE)
    .summary("examine a store's files")
    .description(
      "Examine a store's files for debugging. These commands are " +
        'read-only and also work on a damaged store.',
    );
  describeInspectManifest(inspect, context);
  describeInspectSegment(inspect, context);
  describeInspectRecord(inspect, context);
  describeInspectCheckpoint(inspect, context);
  describeInspectIndex(inspect, context);
};
