/** Reads the entries of a body in the formats of {@link writtenEntries}, as they arrive. */
import { Buffer, isUtf8 } from 'node:buffer';

import { VALUE_BYTES_MAX } from '@htkv/engine';
import { Ajv } from 'ajv';
import { Decoder } from 'cbor-x';
import { Type } from 'typebox';

import type { HeldMemory } from '../access/held-memory.ts';
import { invalidRequest } from '../http-failure.ts';
import { bytesOfText, EncodingSchema } from '../wire/byte-text.ts';
import type { TransferFormat } from './entry-writer.ts';

export interface ReadEntry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly version?: number | undefined;
  readonly timestamp?: number | undefined;
  readonly expiresAt?: number | undefined;
}

const Count = Type.Optional(Type.Integer({ minimum: 0 }));
const LineSchema = Type.Object({
  key: Type.String(),
  value: Type.String(),
  encoding: Type.Optional(EncodingSchema),
  version: Count,
  timestamp: Count,
  expiresAt: Count,
});
const isLine = new Ajv().compile<Type.Static<typeof LineSchema>>(LineSchema);
const decoder = new Decoder({ useRecords: false, mapsAsObjects: true });

/** The longest entry in any encoding, with the names of its members. */
const ENTRY_BYTES_MAX = VALUE_BYTES_MAX * 2 + 1024 * 1024;

/** Throws `SERVER_REQUEST_INVALID` at the first entry that is wrong, and names its place. */
export async function* readEntries(
  body: AsyncIterable<Uint8Array>,
  format: TransferFormat,
  held: HeldMemory,
): AsyncGenerator<ReadEntry, void, undefined> {
  const decode = format === 'jsonl' ? decodeLines : decodeMaps;
  let rest = Buffer.alloc(0);
  let pieces: Uint8Array[] = [];
  let bytes = 0;
  let worthTrying = 1;
  let place = 1;
  for await (const chunk of body) {
    pieces.push(chunk);
    bytes += chunk.length;
    // A long entry in short chunks is not decoded anew for each of them.
    if (bytes < worthTrying) {
      held.grow(bytes);
      continue;
    }
    rest = Buffer.concat(pieces, bytes);
    const { entries, used } = decode(rest, place, false);
    yield* entries;
    place += entries.length;
    rest = rest.subarray(used);
    pieces = [rest];
    bytes = rest.length;
    worthTrying = bytes * 2;
    if (used > 0) held.hold(bytes);
    else held.grow(bytes);
    if (bytes > ENTRY_BYTES_MAX) throw malformed(place, 'an entry that a store takes');
  }
  if (bytes > 0) yield* decode(Buffer.concat(pieces, bytes), place, true).entries;
}

interface Decoded {
  readonly entries: readonly ReadEntry[];
  /** Bytes of the complete entries. */
  readonly used: number;
}

/** `place` is the number of the first entry. An incomplete last one is an error if `isEnd`. */
function decodeLines(bytes: Buffer, place: number, isEnd: boolean): Decoded {
  const used = isEnd ? bytes.length : bytes.lastIndexOf(0x0a) + 1;
  const complete = bytes.subarray(0, used);
  if (!isUtf8(complete)) throw malformed(place, 'lines in UTF-8');
  const lines = complete
    .toString()
    .split('\n')
    // A byte-order mark goes with the white space.
    .map((line) => line.trim())
    .filter((line) => line !== '');
  return { entries: lines.map((line, index) => entryOfLine(line, place + index)), used };
}

function entryOfLine(line: string, place: number): ReadEntry {
  let parsed: unknown;
  try {
    parsed = JSON.parse(line);
  } catch {
    // The parser's own message has a part of the line.
  }
  if (!isLine(parsed)) throw malformed(place, 'an object with key and value in a line of JSON');
  // Other members of the line must not become part of a command.
  const { key, value, encoding, version, timestamp, expiresAt } = parsed;
  const stamps = { version, timestamp, expiresAt };
  return { ...stamps, key: bytesOfText(key, encoding), value: bytesOfText(value, encoding, 'value') };
}

function decodeMaps(bytes: Buffer, place: number, isEnd: boolean): Decoded {
  let values: readonly unknown[] = [];
  let used = bytes.length;
  try {
    values = decoder.decodeMultiple(bytes) ?? [];
  } catch (error) {
    const partly = error as { values?: unknown[]; lastPosition?: number; incomplete?: boolean };
    if (partly.incomplete !== true || isEnd)
      throw malformed(place + (partly.values?.length ?? 0), 'a whole map of CBOR');
    values = partly.values ?? [];
    used = partly.lastPosition ?? 0;
  }
  return { entries: values.map((value, index) => entryOfMap(value, place + index)), used };
}

function entryOfMap(value: unknown, place: number): ReadEntry {
  const { key, value: content, version, timestamp, expiresAt } = Object(value) as Partial<ReadEntry>;
  const isRight =
    key instanceof Uint8Array &&
    content instanceof Uint8Array &&
    [version, timestamp, expiresAt].every((count) => count === undefined || Number.isSafeInteger(count));
  if (!isRight) throw malformed(place, 'a map with the bytes of key and value');
  return { key, value: content, version, timestamp, expiresAt };
}

function malformed(place: number, expected: string): Error {
  return invalidRequest(`entry ${place}: expected ${expected}`);
}
