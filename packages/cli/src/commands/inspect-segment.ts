/** `inspect segment`: prints the commit groups or the records of one segment file. */
import type { Command } from 'commander';
import type { SegmentReading } from '@htkv/engine/internal';

import { positiveNumber } from '../arguments/range-options.ts';
import {
  addStoreCommand,
  dataDirOf,
  jsonOption,
  type CommandContext,
  type JsonOption,
} from '../context/command-context.ts';
import { factsOf, grouped, readableTime } from '../print/plain-table.ts';
import { recordAsJson, recordLine } from '../print/shown-record.ts';
import { notInStore } from '../terminal/failure.ts';
import { jsonLine, withoutControls } from '../terminal/printable.ts';

interface SegmentCommandOptions extends JsonOption {
  readonly groups?: boolean;
  readonly records?: boolean;
}

const EXAMPLE = `htkvctl inspect segment 1 ./kv-data
htkvctl inspect segment 1 --records ./kv-data`;

export function describeInspectSegment(inspect: Command, context: CommandContext): void {
  addStoreCommand(inspect, 'segment', EXAMPLE)
    .summary('show the contents of a segment')
    .description('Show a summary of a segment file, or list its commit groups or records.')
    .argument('<id>', 'segment number, as shown by the segments command', positiveNumber)
    .argument('[dir]', 'store directory (same as --data-dir)')
    .option('--groups', 'list the commit groups')
    .option('--records', 'list the records: offset, size, type, sequence, version, checksum status and key')
    .addOption(jsonOption('JSON lines'))
    .action(
      async (id: number, directory: string | undefined, options: SegmentCommandOptions, command: Command) => {
        const dataDir = dataDirOf(command, context, directory);
        const { readSegmentFile, inspectFiles } = await import('@htkv/engine/internal');
        const isThere = inspectFiles(dataDir).files.some((file) => file.kind === 'segment' && file.id === id);
        if (!isThere) throw notInStore(`segment ${id}`);
        const reading = readSegmentFile(dataDir, id);
        if (options.records === true) await printRecords(context, options, id, reading);
        else if (options.groups === true) await printGroups(context, options, reading);
        else await printSummary(context, options, reading);
      },
    );
}

async function printSummary(
  { stdout, style }: CommandContext,
  options: JsonOption,
  { path, header, bytes, walk, footer }: SegmentReading,
): Promise<void> {
  const { segmentId, slot, predecessorId, firstSequence, createdAt } = header;
  const records = walk.groups.reduce((sum, group) => sum + group.records.length, 0);
  const groups = walk.groups.length;
  const isSealed = footer !== undefined;
  const ends =
    walk.end.kind === 'complete' ? undefined : `${walk.end.expected} expected, ${walk.end.actual} found`;
  if (options.json === true) {
    const shown = {
      segment: segmentId,
      path,
      bytes: bytes.length,
      slot,
      predecessor: predecessorId,
      firstSequence,
      createdAt,
      groups,
      records,
      isSealed,
      end: walk.end.end,
      broken: walk.broken.map(({ start, end, expected, actual }) => ({ start, end, expected, actual })),
    };
    await stdout.writeJson(shown);
    return;
  }
  const facts: [string, string][] = [
    ['file', withoutControls(path)],
    ['bytes', grouped(bytes.length)],
    ['slot', String(slot)],
    ['made', readableTime(createdAt)],
    ['behind segment', predecessorId === 0 ? 'none, it is the first' : String(predecessorId)],
    ['first sequence', grouped(firstSequence)],
    ['groups', grouped(groups)],
    ['records', grouped(records)],
    ['footer', isSealed ? 'sealed' : 'none'],
    ['log ends', `at byte ${walk.end.end}${ends === undefined ? '' : `: ${ends}`}`],
    ...walk.broken.map(({ start, end, actual }): [string, string] => [
      style.bad('damage'),
      `at byte ${start}: ${actual}; goes on at byte ${end}`,
    ]),
  ];
  await stdout.write(factsOf(facts, style));
}

async function printGroups(
  { stdout }: CommandContext,
  options: JsonOption,
  reading: SegmentReading,
): Promise<void> {
  for (const { trailer, records, end } of reading.walk.groups) {
    const { groupStart, firstSequence, lastSequence, durableSegmentId, durableBytes } = trailer;
    const shown = {
      offset: groupStart,
      end,
      records: records.length,
      firstSequence,
      lastSequence,
      durableSegment: durableSegmentId,
      durableBytes,
    };
    await stdout.write(options.json === true ? jsonLine(shown) : `${Object.values(shown).join('\t')}\n`);
  }
}

async function printRecords(
  { stdout }: CommandContext,
  options: JsonOption,
  segmentId: number,
  reading: SegmentReading,
): Promise<void> {
  const { recordsOf } = await import('@htkv/engine/internal');
  for (const record of recordsOf(reading)) {
    const json = (): string => jsonLine(recordAsJson(segmentId, record, 'utf8'));
    await stdout.write(options.json === true ? json() : `${recordLine(record)}\n`);
  }
}
