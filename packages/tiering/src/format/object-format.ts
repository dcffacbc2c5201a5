/**
 * An object of the cold tier: many values, in the order of their keys, and an index that has their keys, so
 * that an object can be checked, and read, without the store that wrote it. `docs/internals/format.md` describes the
 * bytes.
 *
 * ```
 * | header | value | value | ... | entry of the index | ... | trailer |
 * ```
 */
import { crc32 } from 'node:zlib';
import { tieringFailure } from '@htkv/object-store/internal';

export const HEADER_BYTES = 32;
export const TRAILER_BYTES = 32;
const ENTRY_HEADER_BYTES = 24;
const WORD = 2 ** 32;
const FORMAT_VERSION = 1;
const MAGIC = new TextEncoder().encode('HTKVCOLD');

/** A value in an object. */
export interface IndexEntry {
  readonly key: Uint8Array;
  readonly version: number;
  readonly offset: number;
  readonly valueBytes: number;
  readonly checksum: number;
}

/** Bytes that a value takes in an object, its entry of the index included. */
export function bytesInObject(key: Uint8Array, valueBytes: number): number {
  return valueBytes + ENTRY_HEADER_BYTES + key.length;
}

export function writeHeader(target: Uint8Array, objectId: string): void {
  const view = viewOf(target);
  target.fill(0, 0, HEADER_BYTES);
  target.set(MAGIC, 0);
  view.setUint16(8, FORMAT_VERSION, true);
  view.setUint16(10, HEADER_BYTES, true);
  view.setBigUint64(16, BigInt(`0x${objectId}`), true);
  view.setUint32(28, crc32(target.subarray(0, 28)), true);
}

/** Writes the index entry of a value at `at`, and returns where the next entry begins. */
export function writeIndexEntry(index: DataView, at: number, entry: IndexEntry): number {
  const { key, version } = entry;
  const keyAt = at + ENTRY_HEADER_BYTES;
  index.setUint32(at, version >>> 0, true);
  index.setUint32(at + 4, Math.floor(version / WORD), true);
  index.setUint32(at + 8, entry.offset, true);
  index.setUint32(at + 12, entry.valueBytes, true);
  index.setUint32(at + 16, entry.checksum, true);
  index.setUint32(at + 20, key.length, true);
  for (let byte = 0; byte < key.length; byte += 1) index.setUint8(keyAt + byte, key[byte]!);
  return keyAt + key.length;
}

/** Reads the index entry at `at`; the next entry follows its key. */
export function readIndexEntry(index: DataView, at: number): IndexEntry {
  const key = new Uint8Array(index.getUint16(at + 20, true));
  const keyAt = at + ENTRY_HEADER_BYTES;
  for (let byte = 0; byte < key.length; byte += 1) key[byte] = index.getUint8(keyAt + byte);
  return {
    key,
    version: index.getUint32(at, true) + index.getUint32(at + 4, true) * WORD,
    offset: index.getUint32(at + 8, true),
    valueBytes: index.getUint32(at + 12, true),
    checksum: index.getUint32(at + 16, true),
  };
}

/**
 * Writes the trailer after the index, which extends from `start` to `end`; returns the length of the whole
 * object.
 */
export function writeTrailer(target: Uint8Array, start: number, end: number, values: number): number {
  const view = viewOf(target);
  target.fill(0, end, end + TRAILER_BYTES);
  view.setUint32(end, values, true);
  view.setUint32(end + 4, end - start, true);
  view.setUint32(end + 8, end + TRAILER_BYTES, true);
  view.setUint32(end + 12, crc32(target.subarray(start, end)), true);
  target.set(MAGIC, end + 20);
  view.setUint32(end + 28, crc32(target.subarray(end, end + 28)), true);
  return end + TRAILER_BYTES;
}

/** The values of a whole object. Throws `TIERING_CORRUPT` if any of its bytes is not as written. */
export function readObject(object: Uint8Array, objectId: string): IndexEntry[] {
  const view = viewOf(object);
  const end = object.length - TRAILER_BYTES;
  const damaged = (what: string): Error =>
    tieringFailure(
      'TIERING_CORRUPT',
      `cannot read bucket object ${objectId}: ${what}; restore it from a copy of the bucket`,
    );
  if (end < HEADER_BYTES || !hasMagic(object, 0) || !hasMagic(object, end + 20))
    throw damaged('it is not a cold tier object');
  if (view.getUint32(28, true) !== crc32(object.subarray(0, 28))) throw damaged('its header is damaged');
  const version = view.getUint16(8, true);
  if (version !== FORMAT_VERSION || view.getUint32(12, true) !== 0)
    throw damaged(`its format (${version}) is not supported`);
  if (view.getBigUint64(16, true) !== BigInt(`0x${objectId}`))
    throw damaged('its header does not match its name');
  const isWhole =
    view.getUint32(end + 28, true) === crc32(object.subarray(end, end + 28)) &&
    view.getUint32(end + 8, true) === object.length;
  const start = end - view.getUint32(end + 4, true);
  if (!isWhole || start < HEADER_BYTES) throw damaged('its footer is damaged');
  if (view.getUint32(end + 12, true) !== crc32(object.subarray(start, end)))
    throw damaged('its index is damaged');
  const entries = readIndex(object, start, end);
  let next = HEADER_BYTES;
  for (const { offset, valueBytes, checksum } of entries) {
    const value = object.subarray(offset, offset + valueBytes);
    if (offset !== next || value.length !== valueBytes || crc32(value) !== checksum)
      throw damaged('a value is damaged');
    next += valueBytes;
  }
  if (next !== start || entries.length !== view.getUint32(end, true)) throw damaged('values are missing');
  return entries;
}

function readIndex(object: Uint8Array, start: number, end: number): IndexEntry[] {
  const view = viewOf(object);
  const entries: IndexEntry[] = [];
  for (let at = start; at < end;) {
    const entry = readIndexEntry(view, at);
    entries.push(entry);
    at += bytesInObject(entry.key, 0);
  }
  return entries;
}

function hasMagic(object: Uint8Array, at: number): boolean {
  return MAGIC.every((byte, index) => object[at + index] === byte);
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}
