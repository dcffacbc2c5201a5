/** Keys, arrays and rows as PostgreSQL takes and returns them. Parameters are binary, and results are text. */
import type { Entry } from '@htkv/state';
import { keyText } from '@htkv/state/internal';
import type { KeyRange } from '@htkv/store/internal';

/** The first byte of a stored key. */
export type Space = typeof USER_KEYS | typeof SYSTEM_KEYS;
/** A space and a key, with one character for each byte. These strings sort as the bytes do. */
export type StoredKey = string;
/** The keys from `lower` up to, but excluding, `upper`. */
export type Span = readonly [lower: StoredKey, upper: StoredKey];
export type Row = readonly (string | null)[];
/** `pg` sends a buffer in the binary format of the parameter's type, and anything else as text. */
export type Parameter = Buffer | string | number | boolean | null;

export const USER_KEYS = '\0';
export const SYSTEM_KEYS = '\u0001';

const BYTEA = 17;
const BIGINT = 20;
const INTEGER = 23;
const ARRAY_HEADER_BYTES = 20;

export function storedKey(space: Space, key: Uint8Array): StoredKey {
  return space + keyText(key);
}

export function spanOf(space: Space, keys: KeyRange | undefined): Span {
  const { lower, upper, lowerInclusive, upperInclusive } = keys ?? {};
  const end = String.fromCodePoint(space.codePointAt(0)! + 1);
  return [
    lower === undefined ? space : storedKey(space, lower) + (lowerInclusive === true ? '' : '\0'),
    upper === undefined ? end : storedKey(space, upper) + (upperInclusive === true ? '\0' : ''),
  ];
}

export function isInSpan(key: StoredKey, span: Span): boolean {
  return key >= span[0] && key < span[1];
}

export function keyParameter(key: StoredKey): Buffer {
  return Buffer.from(key, 'latin1');
}

export function byteaArray(items: readonly (StoredKey | Uint8Array | undefined)[]): Buffer {
  let bytes = 0;
  for (const item of items) bytes += 4 + (item?.length ?? 0);
  const array = newArray(BYTEA, items.length, bytes);
  let offset = ARRAY_HEADER_BYTES;
  for (const item of items) {
    offset = array.writeInt32BE(item?.length ?? -1, offset);
    if (item === undefined) continue;
    if (typeof item === 'string') array.write(item, offset, 'latin1');
    else array.set(item, offset);
    offset += item.length;
  }
  return array;
}

export function integerArray(items: readonly number[]): Buffer {
  const array = newArray(INTEGER, items.length, 8 * items.length);
  let offset = ARRAY_HEADER_BYTES;
  for (const item of items) offset = array.writeInt32BE(item, array.writeInt32BE(4, offset));
  return array;
}

/** Null if no item is defined: each element of a null array is null too. */
export function bigintArray(items: readonly (number | undefined)[]): Buffer | null {
  let count = 0;
  for (const item of items) if (item !== undefined) count += 1;
  if (count === 0) return null;
  const array = newArray(BIGINT, items.length, 4 * items.length + 8 * count);
  let offset = ARRAY_HEADER_BYTES;
  for (const item of items) {
    offset = array.writeInt32BE(item === undefined ? -1 : 8, offset);
    if (item !== undefined) offset = writeBigint(array, item, offset);
  }
  return array;
}

/** Returns the offset after the eight bytes. */
export function writeBigint(target: Buffer, value: number, offset: number): number {
  return target.writeUInt32BE(value >>> 0, target.writeInt32BE(Math.floor(value / 0x1_0000_0000), offset));
}

/** The elements of an array of integers, as in `{1,2}`. */
export function numbersOf(text: string | null | undefined): number[] {
  return (text?.length ?? 0) <= 2 ? [] : text!.slice(1, -1).split(',').map(Number);
}

/** The entry in the columns from `first` on: value, version, timestamp and expiry time. */
export function entryOf(row: Row, first: number): Entry {
  const value = new Uint8Array(Buffer.from(row[first] ?? '', 'base64'));
  const [version, timestamp, expiresAt] = [Number(row[first + 1]), Number(row[first + 2]), row[first + 3]];
  return expiresAt === null
    ? { value, version, timestamp }
    : { value, version, timestamp, expiresAt: Number(expiresAt) };
}

/** A key of a result, without its space. */
export function keyOf(base64: string): Uint8Array {
  return new Uint8Array(Buffer.from(base64, 'base64').subarray(1));
}

function newArray(type: number, length: number, bytes: number): Buffer {
  const array = Buffer.allocUnsafe(ARRAY_HEADER_BYTES + bytes);
  let offset = 0;
  // Dimensions, flags, type, length and first index.
  for (const field of [1, 0, type, length, 1]) offset = array.writeInt32BE(field, offset);
  return array;
}
