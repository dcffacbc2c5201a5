/**
 * Changes the words of a hash index. Once other threads may have the store open, changes are atomic: readers
 * take no lock, and see each word before or after a change. Until then they are plain stores, which take a
 * tenth of the time, since the processor need not wait for earlier writes to reach memory.
 */
export class CellWriter {
  readonly #words: Int32Array;
  #isShared: boolean;

  /** `words` holds the state of the index; see `IndexWord`. */
  constructor(words: Int32Array, isShared: boolean) {
    this.#words = words;
    this.#isShared = isShared;
  }

  /** From now on other threads may read the index. */
  share(): void {
    this.#isShared = true;
  }

  /** Replaces `expected` by `value` if the word holds it, and returns what the word held. */
  exchange(cells: Int32Array, word: number, expected: number, value: number): number {
    if (this.#isShared) return Atomics.compareExchange(cells, word, expected, value);
    const before = cells[word]!;
    if (before === expected) cells[word] = value;
    return before;
  }

  /** Adds to one of the state words of the index. */
  add(word: number, change: number): void {
    if (this.#isShared) Atomics.add(this.#words, word, change);
    else this.#words[word]! += change;
  }
}
