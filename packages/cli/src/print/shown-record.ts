/** Formats one record of the log as text and as JSON, with its position. */
import type { PlacedRecord } from '@htkv/engine/internal';

import type { ByteEncoding } from '../terminal/byte-encoding.ts';
import { printable, printablePieces } from '../terminal/printable.ts';
import { jsonEntry } from './json-entry.ts';
import { readableTime } from './plain-table.ts';

const TYPES = { 1: 'set', 2: 'delete' } as const;
/** Maximum number of characters of a key or value in a line. */
const SHOWN_MAX = 60;

/** The stable JSON form of a record: members may be added, but not changed or removed. */
export function recordAsJson(segmentId: number, record: PlacedRecord, encoding: ByteEncoding): object {
  const { offset, bytes, head: header, key, value, pointer, isSound } = record;
  const { type, version, sequence, timestamp, expiresAt, valueBytes } = header;
  return {
    segment: segmentId,
    offset,
    bytes,
    type: TYPES[type],
    ...jsonEntry(key, value, encoding),
    version,
    sequence,
    timestamp,
    expiresAt,
    valueBytes,
    valueFile: pointer?.valueId,
    isSound,
  };
}

/** A line of `inspect segment --records`, with columns separated by tabs. */
export function recordLine({ offset, bytes, head: header, key, isSound }: PlacedRecord): string {
  const { type, version, sequence } = header;
  const mark = isSound ? 'sound' : 'DAMAGED';
  return [offset, bytes, TYPES[type], sequence, version, mark, printable(key)].join('\t');
}

/** All fields of a record, as pairs of name and value. */
export function recordFacts(segmentId: number, record: PlacedRecord): [name: string, value: string][] {
  const { offset, bytes, head: header, key, value, pointer, isSound } = record;
  const { type, version, sequence, timestamp, expiresAt, previous, valueBytes } = header;
  return [
    ['place', `segment ${segmentId}, byte ${offset}, ${bytes} bytes`],
    ['type', TYPES[type]],
    ['checksum', isSound ? 'matches' : 'DOES NOT MATCH'],
    ['key', shortened(key)],
    ...(value === undefined ? [] : [['value', shortened(value)] as [string, string]]),
    ...(pointer === undefined ? [] : [['value in file', `value ${pointer.valueId}`] as [string, string]]),
    ['value bytes', String(valueBytes)],
    ['version', String(version)],
    ['sequence', String(sequence)],
    ['time', readableTime(timestamp)],
    ...(expiresAt === undefined ? [] : [['expires', readableTime(expiresAt)] as [string, string]]),
    ['replaces', previous === 0 ? 'nothing' : `the record at address ${previous}`],
  ];
}

function shortened(bytes: Uint8Array): string {
  let start: string | undefined;
  let length = 0;
  for (const piece of printablePieces(bytes)) {
    start ??= piece.slice(0, SHOWN_MAX);
    length += piece.length;
  }
  return length <= SHOWN_MAX ? (start ?? '') : `${start}... (${length} characters)`;
}
