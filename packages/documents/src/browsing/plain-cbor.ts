/**
 * Checks CBOR that any client may have written before it is decoded. The decoder also supports shared references and
 * packing, with which a few bytes expand without limit.
 */

import { TYPED_ARRAY_TAGS } from '../encodings/typed-arrays.ts';

const [BYTES, TEXT, ARRAY, MAP, TAG] = [2, 3, 4, 5, 6];
const BIGINT_TAGS: ReadonlySet<number> = new Set([2, 3]);
/** The tags in stored values: for dates, sets, maps, self-described CBOR, padded strings, bigints and typed arrays. */
const TAGS: ReadonlySet<number> = new Set([
  1,
  258,
  259,
  55_799,
  0x68746b76,
  ...BIGINT_TAGS,
  ...TYPED_ARRAY_TAGS,
]);

/** Whether `bytes` is exactly one item as `structured()` writes it. Bigints have a limit because they decode in quadratic time. */
export function isPlainCbor(bytes: Uint8Array, bigintBytesMax: number): boolean {
  let offset = 0;
  /** The largest byte string that may follow, if the last tag requires one. */
  let bytesMax: number | undefined;
  for (let items = 1; items > 0; items -= 1) {
    if (offset >= bytes.length) return false;
    const [type, short] = [bytes[offset]! >> 5, bytes[offset]! & 31];
    const end = offset + 1 + (short < 24 ? 0 : 1 << (short - 24));
    if (short > 27 || end > bytes.length) return false;
    let argument = short < 24 ? short : 0;
    for (offset += 1; offset < end; offset += 1) argument = 256 * argument + bytes[offset]!;
    if (bytesMax !== undefined && (type !== BYTES || argument > bytesMax)) return false;
    if (type === TAG && !TAGS.has(argument)) return false;
    bytesMax = undefined;
    if (type === TAG && BIGINT_TAGS.has(argument)) bytesMax = bigintBytesMax;
    if (type === TAG && TYPED_ARRAY_TAGS.includes(argument)) bytesMax = bytes.length;
    if (type === BYTES || type === TEXT) offset += argument;
    else if (type === ARRAY) items += argument;
    else if (type === MAP) items += 2 * argument;
    else if (type === TAG) items += 1;
  }
  return offset === bytes.length;
}
