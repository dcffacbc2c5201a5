/**
 * Jump consistent hash (Lamping and Veach, 2014): spreads hashes evenly over `count` shards. When `count` grows, a key
 * stays where it is or moves to a new shard, so growing from n to m moves the fewest keys possible, (m - n) of m.
 */

/**
 * 2862933555777941757, the multiplier of the generator, in halves of 32 bits, and its lower half again in
 * halves of 16 bits.
 */
const FACTOR_HIGH = 0x27bb2ee6;
const FACTOR_LOW = 0x87b0b0fd;
const FACTOR_UPPER = 0x87b0;
const FACTOR_LOWER = 0xb0fd;

/** The shard of a hash of 32 bits, from 0 to `count - 1`. O(log count). */
export function jumpHash(hash: number, count: number): number {
  // The state of the generator, 64 bits, as two halves.
  let high = 0;
  let low = hash | 0;
  let shard = 0;
  for (let next = 0; next < count;) {
    shard = next;
    // state = state * factor + 1, in pieces of 16 bits, whose products stay integers.
    const lower = low & 0xffff;
    const upper = low >>> 16;
    const crossing = Math.imul(upper, FACTOR_LOWER);
    const crossed = Math.imul(lower, FACTOR_UPPER);
    const middle = (Math.imul(lower, FACTOR_LOWER) >>> 16) + (crossing & 0xffff) + (crossed & 0xffff);
    const carry = Math.imul(upper, FACTOR_UPPER) + (crossing >>> 16) + (crossed >>> 16) + (middle >>> 16);
    high = (Math.imul(high, FACTOR_LOW) + Math.imul(low, FACTOR_HIGH) + carry) | 0;
    low = (Math.imul(low, FACTOR_LOW) + 1) | 0;
    if (low === 0) high = (high + 1) | 0;
    next = Math.floor(((shard + 1) * 0x80000000) / ((high >>> 1) + 1));
  }
  return shard;
}
