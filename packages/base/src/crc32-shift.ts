/**
 * Updates a checksum for a difference in some bytes, without reading the other bytes. CRC-32 is linear: the
 * checksums of two runs of equal length differ by the checksum of their difference, and appending zeros is a
 * multiplication (Adler's `crc32_combine` in zlib).
 */

const POLYNOMIAL = 0xedb88320;
/** Supports runs of zeros of up to 2^20 bytes, more than any record has. */
const LENGTH_LOG2_MAX = 20;
const TABLE_WORDS = 4 * 256;

/**
 * For each power of two, a table that maps each byte of the register to its value after that many zeros.
 * Built on first use.
 */
let tables: Int32Array | undefined;

/** The value of the CRC register after `bytes` zero bytes. O(log bytes). */
export function behindZeros(register: number, bytes: number): number {
  const shifts = (tables ??= buildTables());
  let result = register;
  for (let left = bytes, table = 0; left !== 0; left >>>= 1, table += TABLE_WORDS) {
    if ((left & 1) === 0) continue;
    result =
      shifts[table + (result & 0xff)]! ^
      shifts[table + 256 + ((result >>> 8) & 0xff)]! ^
      shifts[table + 512 + ((result >>> 16) & 0xff)]! ^
      shifts[table + 768 + (result >>> 24)]!;
  }
  return result;
}

function buildTables(): Int32Array {
  const built = new Int32Array(LENGTH_LOG2_MAX * TABLE_WORDS);
  // The value of each bit of the register after one zero byte; the loop doubles the number of zeros each
  // time.
  let bits = Int32Array.from({ length: 32 }, (_, bit) => afterOneZero(1 << bit));
  for (let length = 0; length < LENGTH_LOG2_MAX; length += 1) {
    for (let byte = 0; byte < 4; byte += 1) {
      const table = length * TABLE_WORDS + byte * 256;
      for (let value = 1; value < 256; value += 1) {
        const lowest = 31 - Math.clz32(value & -value);
        built[table + value] = built[table + (value & (value - 1))]! ^ bits[byte * 8 + lowest]!;
      }
    }
    bits = bits.map((register) => multiplied(bits, register));
  }
  return built;
}

function afterOneZero(register: number): number {
  let result = register;
  for (let bit = 0; bit < 8; bit += 1) result = (result >>> 1) ^ (POLYNOMIAL & -(result & 1));
  return result;
}

function multiplied(bits: Int32Array, register: number): number {
  let result = 0;
  for (let left = register; left !== 0; left &= left - 1) result ^= bits[31 - Math.clz32(left & -left)]!;
  return result;
}
