/** `inspect record`: prints one record by its position, or every record that a key still has in the log. */
import { Buffer } from 'node:buffer';

import { InvalidArgumentError, type Command } from 'commander';
import type { PlacedRecord } from '@htkv/engine/internal';

import { keyArgument } from '../arguments/key-argument.ts';
import {
  addEncodingOptions,
  addStoreCommand,
  dataDirOf,
  encodingOf,
  jsonOption,
  type CommandContext,
  type EncodingOptions,
  type JsonOption,
} from '../context/command-context.ts';
import { factsOf } from '../print/plain-table.ts';
import { recordAsJson, recordFacts } from '../print/shown-record.ts';
import { keyNotFound, noManifest, notInStore, usage } from '../terminal/failure.ts';
import { jsonLine } from '../terminal/printable.ts';

interface RecordCommandOptions extends EncodingOptions, JsonOption {
  readonly key?: string;
  readonly at?: Place;
}

interface Place {
  readonly segmentId: number;
  readonly offset: number;
}

const EXAMPLE = `htkvctl inspect record --data-dir ./kv-data --key greeting
htkvctl inspect record --at 1:128 ./kv-data`;

export function describeInspectRecord(inspect: Command, context: CommandContext): void {
  addEncodingOptions(
    addStoreCommand(inspect, 'record', EXAMPLE),
    'KEY, and for keys and values in --json output',
  )
    .summary('show log records by key or offset')
    .description(
      'Show the record at an offset, or all records of a key that are still in the log, oldest first. ' +
        'This includes overwritten and deleted values. Exit code 3 if no record is found.',
    )
    .argument('[dir]', 'store directory (same as --data-dir)')
    .option('--key <key>', 'show all records of KEY')
    .option('--at <segment:offset>', 'show the record at this byte offset in a segment', location)
    .addOption(jsonOption('one line of JSON for each record'))
    .action(async (directory: string | undefined, options: RecordCommandOptions, command: Command) => {
      const dataDir = dataDirOf(command, context, directory);
      const encoding = encodingOf(options);
      if ((options.key === undefined) === (options.at === undefined))
        throw usage('exactly one of --key and --at is required');
      const found =
        options.at === undefined
          ? recordsWithKey(dataDir, keyArgument(options.key ?? '', encoding))
          : recordAtOffset(dataDir, options.at);
      let count = 0;
      for await (const [segmentId, record] of found) {
        const json = (): string => jsonLine(recordAsJson(segmentId, record, encoding));
        const facts = (): string => factsOf(recordFacts(segmentId, record), context.style);
        if (count > 0 && options.json !== true) await context.stdout.write('\n');
        await context.stdout.write(options.json === true ? json() : facts());
        count += 1;
      }
      if (count === 0) throw keyNotFound();
    });
}

async function* recordsWithKey(
  dataDir: string,
  key: Uint8Array,
): AsyncGenerator<readonly [segmentId: number, record: PlacedRecord], void, undefined> {
  const { readSegmentFile, recordsOf, inspectFiles } = await import('@htkv/engine/internal');
  const { manifest } = inspectFiles(dataDir);
  if (manifest === undefined) throw noManifest(dataDir);
  const wanted = Buffer.from(key);
  for (const { segmentId } of manifest.segments) {
    for (const record of recordsOf(readSegmentFile(dataDir, segmentId))) {
      if (wanted.equals(record.key)) yield [segmentId, record];
    }
  }
}

async function* recordAtOffset(
  dataDir: string,
  { segmentId, offset }: Place,
): AsyncGenerator<readonly [segmentId: number, record: PlacedRecord], void, undefined> {
  const { readSegmentFile, recordAt, inspectFiles } = await import('@htkv/engine/internal');
  const isThere = inspectFiles(dataDir).files.some(({ kind, id }) => kind === 'segment' && id === segmentId);
  const record = isThere ? recordAt(readSegmentFile(dataDir, segmentId), offset) : undefined;
  if (record === undefined) throw notInStore(`record at byte ${offset} of segment ${segmentId}`);
  yield [segmentId, record];
}

function location(text: string): Place {
  const match = /^(\d{1,15}):(\d{1,15})$/.exec(text);
  if (match === null) throw new InvalidArgumentError('Use SEGMENT:OFFSET, such as 1:128.');
  return { segmentId: Number(match[1]), offset: Number(match[2]) };
}
