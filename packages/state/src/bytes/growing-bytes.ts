/**
 * A byte array of a declared length that is filled in pieces. Memory is allocated as bytes arrive, so a false
 * length wastes none.
 */

/** Up to this length, the whole array is allocated at once. */
const EAGER_BYTES = 65_536;

export class GrowingBytes {
  readonly #length: number;
  #bytes: Uint8Array;
  #filled = 0;

  constructor(length: number) {
    this.#length = length;
    this.#bytes = new Uint8Array(Math.min(length, EAGER_BYTES));
  }

  get isFull(): boolean {
    return this.#filled === this.#length;
  }

  /** All bytes, once {@link isFull}; they belong to the caller. */
  get bytes(): Uint8Array {
    return this.#bytes;
  }

  /** Copies as many of the missing bytes as `source` has from `start` on, and returns their count. */
  take(source: Uint8Array, start: number): number {
    const count = Math.min(this.#length - this.#filled, source.length - start);
    const needed = this.#filled + count;
    if (needed > this.#bytes.length) {
      const grown = new Uint8Array(Math.min(this.#length, Math.max(needed, 2 * this.#bytes.length)));
      grown.set(this.#bytes);
      this.#bytes = grown;
    }
    this.#bytes.set(source.subarray(start, start + count), this.#filled);
    this.#filled = needed;
    return count;
  }
}
