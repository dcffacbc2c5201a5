/**
 * CRC-32 (IEEE 802.3), which protects the store against accidental damage. Every use is seeded with a file's
 * salt and the position of the data, so that stale bytes of a recycled file, misplaced bytes, and frames
 * inside a value do not match. It is no defence against an attacker who can edit files.
 *
 * Node's implementation is faster for blocks, but calling it costs as much as a hundred bytes, so short runs
 * use lookup tables.
 */
import { crc32 as zlibCrc32 } from 'node:zlib';

import { crc32Range as tablesCrc32Range } from '@htkv/base/internal';

/** Up to this length the tables are faster; measured on x64 with Node 24. */
const TABLES_BYTES_MAX = 256;

/** CRC-32 of `bytes` continued from `seed`; an unsigned 32-bit integer. */
export function crc32(bytes: Uint8Array, seed = 0): number {
  if (bytes.length > TABLES_BYTES_MAX) return zlibCrc32(bytes, seed) >>> 0;
  return tablesCrc32Range(bytes, 0, bytes.length, seed);
}

/** CRC-32 of `bytes[start..end)`, continued from `seed`. Creates no view for short ranges. */
export function crc32Range(bytes: Uint8Array, start: number, end: number, seed: number): number {
  if (end - start > TABLES_BYTES_MAX) return zlibCrc32(bytes.subarray(start, end), seed) >>> 0;
  return tablesCrc32Range(bytes, start, end, seed);
}

/**
 * Whether at most one bit of `bytes` and `checksum` together is flipped; one in `bytes` is corrected. Other damage passes
 * for that with a chance of the number of bits in 2^32, so callers confirm the result. O(bits).
 */
export function correctBit(bytes: Uint8Array, checksum: number, seed = 0): boolean {
  let difference = crc32(bytes, seed) ^ checksum;
  if ((difference & (difference - 1)) === 0) return true;
  // A CRC is linear: a flipped bit enters the register as 1, and is shifted once for each bit from there on.
  for (let bit = 8 * bytes.length - 1; bit >= 0; bit -= 1) {
    difference = shiftBack(difference);
    if (difference !== 1) continue;
    bytes[bit >>> 3]! ^= 1 << (bit & 7);
    return true;
  }
  return false;
}

/** The seed with which `bytes` have that checksum. O(bits). */
export function seedFor(bytes: Uint8Array, checksum: number): number {
  let seed = crc32(bytes) ^ checksum;
  for (let bit = 0; bit < 8 * bytes.length; bit += 1) seed = shiftBack(seed);
  return seed >>> 0;
}

const POLYNOMIAL = 0xedb88320;

/** Undoes one shift of the register, a signed word. */
function shiftBack(register: number): number {
  return register < 0 ? ((register ^ POLYNOMIAL) << 1) | 1 : register << 1;
}
