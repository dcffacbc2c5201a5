/** `inspect checkpoint`: prints the contents of a checkpoint file, and whether all of it is valid. */
import type { Command } from 'commander';
import type { CheckpointReading } from '@htkv/engine/internal';

import { positiveNumber } from '../arguments/range-options.ts';
import {
  addStoreCommand,
  dataDirOf,
  jsonOption,
  type CommandContext,
  type JsonOption,
} from '../context/command-context.ts';
import { factsOf, grouped, readableBytes, tableOf } from '../print/plain-table.ts';
import { damageFound, noManifest, notInStore } from '../terminal/failure.ts';
import { withoutControls } from '../terminal/printable.ts';

interface CheckpointCommandOptions extends JsonOption {
  readonly id?: number;
}

const EXAMPLE = `htkvctl inspect checkpoint ./kv-data
htkvctl inspect checkpoint --json ./kv-data | jq .keys`;

export function describeInspectCheckpoint(inspect: Command, context: CommandContext): void {
  addStoreCommand(inspect, 'checkpoint', EXAMPLE)
    .summary('show a checkpoint')
    .description(
      'Verify a checkpoint and show its log position, key count and segments. Exit code ' +
        '3 if there is no checkpoint, 5 if it is damaged. A damaged checkpoint loses no ' +
        'data; the store only takes longer to open.',
    )
    .argument('[dir]', 'store directory (same as --data-dir)')
    .option(
      '--id <number>',
      'checkpoint number, from its file name (default: the current checkpoint)',
      positiveNumber,
    )
    .addOption(jsonOption('the checkpoint as one line of JSON'))
    .action(async (directory: string | undefined, options: CheckpointCommandOptions, command: Command) => {
      const dataDir = dataDirOf(command, context, directory);
      const { readCheckpointFile, inspectFiles } = await import('@htkv/engine/internal');
      const { files, manifest } = inspectFiles(dataDir);
      if (manifest === undefined && options.id === undefined) throw noManifest(dataDir);
      const id = options.id ?? manifest?.checkpointId ?? 0;
      const isThere = files.some((file) => file.kind === 'checkpoint' && file.id === id);
      if (!isThere) throw notInStore(options.id === undefined ? 'checkpoint' : `checkpoint ${id}`);
      const reading = readCheckpointFile(dataDir, id);
      await print(context, options, reading, id === manifest?.checkpointId);
      if (reading.damages.length > 0) throw damageFound(reading.damages.length);
    });
}

async function print(
  { stdout, style }: CommandContext,
  options: CheckpointCommandOptions,
  reading: CheckpointReading,
  isNamed: boolean,
): Promise<void> {
  const { path, bytes, blocks, header, damages } = reading;
  const { checkpointId, cellCount, begin, end, keys, deletedKeys, keysWithExpiry } = header;
  const { highestVersion, lastSequence, nextValueId } = header;
  const segments = reading.segments.map(({ segmentId, ...segment }) => ({ segment: segmentId, ...segment }));
  if (options.json === true) {
    const shown = {
      checkpointId,
      path,
      bytes,
      isNamed,
      begin: { segment: begin.segmentId, offset: begin.bytes, chain: begin.chain },
      end: { segment: end.segmentId, offset: end.bytes, chain: end.chain },
      cells: cellCount,
      keys,
      deletedKeys,
      keysWithExpiry,
      highestVersion,
      lastSequence,
      nextValueId,
      segments,
      damages,
    };
    await stdout.writeJson(shown);
    return;
  }
  const facts: [string, string][] = [
    ['file', withoutControls(path)],
    ['bytes', readableBytes(bytes)],
    ['named by the manifest', isNamed ? 'yes' : 'no'],
    ['begun at', `byte ${begin.bytes} of segment ${begin.segmentId}`],
    ['shows the log up to', `byte ${end.bytes} of segment ${end.segmentId}`],
    ['cells', `${grouped(cellCount)} in ${grouped(blocks)} ${blocks === 1 ? 'block' : 'blocks'}`],
    ['keys', grouped(keys)],
    ['of these deleted', grouped(deletedKeys)],
    ['with an expiry time', grouped(keysWithExpiry)],
    ['highest version', grouped(highestVersion)],
    ['last sequence', grouped(lastSequence)],
    ['next value file', grouped(nextValueId)],
    ...damages.map(({ offset, expected, actual }): [string, string] => [
      style.bad('damage'),
      `at byte ${offset}: expected ${expected}, found ${actual}`,
    ]),
  ];
  await stdout.write(factsOf(facts, style));
  const columns = ['segment', 'slot', 'bytes', 'records', 'deletes', 'garbage', 'chain'].map((title) => ({
    title,
    align: 'right' as const,
  }));
  const rows = segments.map((entry) => [
    grouped(entry.segment),
    grouped(entry.slot),
    grouped(entry.bytes),
    grouped(entry.recordCount),
    grouped(entry.deleteCount),
    readableBytes(entry.garbageUnits * UNIT_BYTES),
    entry.chain.toString(16).padStart(8, '0'),
  ]);
  await stdout.write(await tableOf(columns, rows, style));
}

/** The format's unit for amounts of garbage. */
const UNIT_BYTES = 16;
