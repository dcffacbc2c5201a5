/** Compares byte strings in constant time. */

import { timingSafeEqual } from 'node:crypto';

/**
 * Whether two byte strings are equal. The time depends only on the lengths, which are considered public: strings of
 * different lengths are unequal at once.
 */
export function equalConstantTime(a: Uint8Array, b: Uint8Array): boolean {
  return a.byteLength === b.byteLength && timingSafeEqual(a, b);
}
