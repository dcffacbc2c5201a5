/** Finds keys that a file has more than once, in bounded memory: it holds a hash of 53 bits for each of the latest keys. */

/** About 4 MiB of hashes. When there are so many, all are forgotten. */
const KEYS_MAX = 100_000;

export class RecentKeys {
  readonly #hashes = new Set<number>();

  /** Adds `key`, and returns whether it was known. */
  repeats(key: Uint8Array): boolean {
    const hash = hashOf(key);
    if (this.#hashes.has(hash)) return true;
    if (this.#hashes.size === KEYS_MAX) this.#hashes.clear();
    this.#hashes.add(hash);
    return false;
  }
}

/** Two multiplicative hashes with different constants. A collision only makes a note count one too many. */
function hashOf(key: Uint8Array): number {
  let low = 0x811c9dc5;
  let high = 0x41c6ce57;
  for (const byte of key) {
    low = Math.imul(low ^ byte, 0x01000193);
    high = Math.imul(high ^ byte, 0x5f356495);
    high ^= high >>> 15;
  }
  return (high >>> 11) * 2 ** 32 + (low >>> 0);
}
