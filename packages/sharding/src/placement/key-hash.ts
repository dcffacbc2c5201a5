/**
 * The hash that decides a key's shard: MurmurHash3 (x86, 32 bits, seed 0) of its bytes. If the key has a `{`,
 * and a `}` after it with something between them, only that part is hashed, so `user:{7}:name` and
 * `user:{7}:mail` are in one shard. Stores on disk depend on it: it never changes.
 */

const OPEN = 0x7b;
const CLOSE = 0x7d;

export function keyHash(key: Uint8Array): number {
  const open = key.indexOf(OPEN);
  if (open < 0) return murmur3(key, 0, key.length);
  const close = key.indexOf(CLOSE, open + 1);
  return close > open + 1 ? murmur3(key, open + 1, close) : murmur3(key, 0, key.length);
}

/** The hash of the bytes from `start` to `end`, as an unsigned integer of 32 bits. */
function murmur3(bytes: Uint8Array, start: number, end: number): number {
  const length = end - start;
  const tail = end - (length & 3);
  let hash = 0;
  let at = start;
  for (; at < tail; at += 4) {
    const word = bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);
    hash ^= mixed(word);
    hash = (Math.imul((hash << 13) | (hash >>> 19), 5) + 0xe6546b64) | 0;
  }
  let rest = 0;
  for (let index = end - 1; index >= at; index -= 1) rest = (rest << 8) | bytes[index]!;
  hash ^= mixed(rest) ^ length;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}

function mixed(word: number): number {
  const product = Math.imul(word, 0xcc9e2d51);
  return Math.imul((product << 15) | (product >>> 17), 0x1b873593);
}
