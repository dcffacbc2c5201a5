/** Arrays for keys that are only needed until the next list: filling one takes a quarter of the time of allocating it. */

const KEYS_MAX = 512;
const KEY_BYTES_MAX = 256;

export class KeyPool {
  readonly #keys: Uint8Array[] = [];
  /** Arrays that were handed out in {@link lend}; the maximum outside of it. */
  #used = KEYS_MAX;

  /** Runs `list`, whose copies are valid until the next call. All other copies belong to their callers. */
  lend<Result>(list: () => Result): Result {
    this.#used = 0;
    try {
      return list();
    } finally {
      this.#used = KEYS_MAX;
    }
  }

  /** A copy of the bytes of `key` from `start` to `end`. */
  copy(key: Uint8Array, start: number, end: number): Uint8Array {
    const length = end - start;
    const index = this.#used;
    if (index === KEYS_MAX || length > KEY_BYTES_MAX) return key.slice(start, end);
    this.#used = index + 1;
    const kept = this.#keys[index];
    if (kept?.length !== length) return (this.#keys[index] = key.slice(start, end));
    for (let at = 0; at < length; at += 1) kept[at] = key[start + at]!;
    return kept;
  }
}
