/** Compares keys that are part of a larger buffer. */

/**
 * Negative, zero or positive as the `length` bytes from `at` on sort before, with or after the others. Unlike
 * `compareBytes`, it needs no views.
 */
export function compareKeys(
  bytes: Uint8Array,
  at: number,
  length: number,
  others: Uint8Array,
  otherAt: number,
  otherLength: number,
): number {
  const common = Math.min(length, otherLength);
  for (let index = 0; index < common; index += 1) {
    const difference = bytes[at + index]! - others[otherAt + index]!;
    if (difference !== 0) return difference;
  }
  return length - otherLength;
}
