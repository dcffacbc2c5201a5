/** Writes and reads any structured value with cbor-x. This defines the stored bytes, which the faster code must match. */
import { types } from 'node:util';
import { Encoder, Tag } from 'cbor-x';

import { Tags } from './cbor-heads.ts';
import type { Findings } from './storable.ts';

/** The decoder drops a byte order mark at the start of a long text. A value with one has this tag, and a blank before each text. */
const PADDED_TEXTS = 0x68746b76;

// Plain maps with the shortest headers and untagged byte strings, which any CBOR tool reads. A `Map` has tag 259.
const OPTIONS = { useRecords: false, variableMapSize: true, tagUint8Array: false, copyBuffers: true };
const codec = new Encoder(OPTIONS);
/** The other encoder writes -0 as the integer 0. */
const floatCodec = new Encoder({ ...OPTIONS, alwaysUseFloat: true });

/**
 * Takes a checked value, and what the check found. cbor-x is not re-entrant, so it gets a copy of a value whose getters
 * encode other values.
 */
export function writeGeneral(value: unknown, found: Findings, hasEncodingGetter = false): Uint8Array {
  let item = value;
  if (found.hasByteOrderMark) item = new Tag(withTexts(value, padded, taggedDate), PADDED_TEXTS);
  else if (found.isOfOtherRealm) item = withTexts(value, unchanged, taggedDate);
  else if (hasEncodingGetter) item = withTexts(value, unchanged, unchanged);
  return (found.hasNegativeZero ? floatCodec : codec).encode(item);
}

/** The value that begins at `start` and ends with `bytes`. Throws an error that may quote them. */
export function readGeneral(bytes: Uint8Array, start: number): unknown {
  // Byte strings come back in the class of the source.
  const item: unknown = codec.decode(
    new Uint8Array(bytes.buffer, bytes.byteOffset + start, bytes.length - start),
  );
  const isPadded = item instanceof Tag && item.tag === PADDED_TEXTS;
  return isPadded ? withTexts(item.value, unpadded, unchanged) : item;
}

/** A copy of a checked value in this realm, with all texts, names of properties and dates converted. */
function withTexts(
  value: unknown,
  convert: (text: string) => string,
  convertDate: (date: Date) => unknown,
): unknown {
  const copy = (item: unknown): unknown => withTexts(item, convert, convertDate);
  if (typeof value === 'string') return convert(value);
  if (typeof value !== 'object' || value === null) return value;
  if (types.isDate(value)) return convertDate(value);
  if (types.isUint8Array(value)) return new Uint8Array(value.buffer, value.byteOffset, value.length);
  if (Array.isArray(value)) return Array.from(value, copy);
  if (types.isSet(value)) return new Set(Array.from(value, copy));
  const pairs = copy(types.isMap(value) ? [...value] : Object.entries(value)) as [string, unknown][];
  return types.isMap(value) ? new Map(pairs) : Object.fromEntries(pairs);
}

/** The encoder recognizes only the `Date` class that was global when it loaded. */
function taggedDate(date: Date): Tag {
  return new Tag(date.getTime() / 1_000, Tags.date);
}

function padded(text: string): string {
  return ` ${text}`;
}

function unpadded(text: string): string {
  return text.slice(1);
}

function unchanged<Value>(value: Value): Value {
  return value;
}
