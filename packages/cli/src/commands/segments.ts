/** `segments`: prints the segment files of a store, oldest first. */
import { type Command, Option } from 'commander';
import type { SegmentStats } from '@htkv/engine';

import {
  addStoreCommand,
  dataDirOf,
  jsonOption,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { readStore } from '../context/open-store.ts';
import { segmentTable, shownState } from '../print/segment-table.ts';

interface SegmentsOptions extends JsonOption {
  readonly plain?: boolean;
  readonly table?: boolean;
}

const EXAMPLE = `htkvctl segments ./kv-data
htkvctl segments --plain --data-dir ./kv-data`;

export const addSegments: CommandDefinition = (program, context) => {
  addStoreCommand(program, 'segments', EXAMPLE)
    .summary('list the segment files of the log')
    .description(
      'List the segment files of the log, oldest first. Entry counts include deletions and ' +
        'overwritten values. Prints a table on a terminal, and plain lines otherwise.',
    )
    .argument('[dir]', 'store directory (same as --data-dir)')
    .addOption(new Option('--table', 'always print a table').conflicts(['plain', 'json']))
    .addOption(new Option('--plain', 'always print plain lines').conflicts('json'))
    .addOption(jsonOption('one line of JSON for each segment'))
    .action(async (directory: string | undefined, options: SegmentsOptions, command: Command) => {
      const { stdout, style } = context;
      const stats = await readStore(dataDirOf(command, context, directory), (engine) => engine.stats());
      const segments = stats.segments
        .map((segment) => ({ ...segment, state: shownState(segment.state) }))
        .toSorted((left, right) => left.segmentId - right.segmentId);
      const isTable = options.table === true || (stdout.isTerminal && options.plain !== true);
      if (options.json === true) {
        for (const segment of segments) await stdout.writeJson(shown(segment));
      } else if (isTable) {
        await stdout.write(`${await segmentTable(segments, style.heading)}\n`);
      } else {
        for (const segment of segments) await stdout.write(`${plainLine(segment)}\n`);
      }
    });
};

function plainLine({ segmentId, records, bytes }: SegmentStats): string {
  return `segment-${String(segmentId).padStart(5, '0')} entries:${records} bytes:${bytes}`;
}

/** The stable JSON form: members may be added, but not changed or removed. */
function shown({ segmentId, state, records, deletes, bytes }: SegmentStats): object {
  return { segment: segmentId, state, entries: records, deletes, bytes };
}
