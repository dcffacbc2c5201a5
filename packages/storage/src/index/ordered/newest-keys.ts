/** The keys of merged runs, in order, without those whose record is no longer the newest of its key. */
import { compareKeys } from './key-tree/compare-keys.ts';
import { KEY_BYTES_MAX } from './key-tree/key-entries.ts';
import type { SortedKeys } from './key-tree/key-tree.ts';
import type { HashIndex } from '../hash/hash-index.ts';
import { KEY_HEADER, KEY_LENGTH, type KeyRuns } from './key-runs.ts';

/** Number of keys that are looked up together, so that their cache misses overlap. */
const GROUP = 256;

export class NewestKeys implements SortedKeys {
  readonly key: Uint8Array = new Uint8Array(KEY_BYTES_MAX);
  length = 0;
  readonly #runs: KeyRuns;
  readonly #table: HashIndex;
  /** Where the keys of the group are. */
  readonly #bytes: Uint8Array[] = [];
  readonly #starts = new Int32Array(GROUP);
  readonly #lengths = new Int32Array(GROUP);
  readonly #hashes = new Int32Array(GROUP);
  readonly #addresses = new Int32Array(GROUP);
  /** -1 for records that are not the newest of their keys. */
  readonly #places = new Int32Array(GROUP);
  #count = 0;
  #index = 0;

  /** `runs` are merged; nothing is read yet. */
  constructor(runs: KeyRuns, table: HashIndex) {
    this.#runs = runs;
    this.#table = table;
  }

  /**
   * Takes the next keys, and moves to the first of them. Returns how many were taken; 0 behind the last one. The caller
   * holds the writer lock until {@link isAtEnd} is true. With `isUnchanged`, all records are known to be the newest.
   */
  begin(isUnchanged: boolean): number {
    const count = this.#take();
    this.#places.fill(0, 0, count);
    if (!isUnchanged) this.#table.holdAll(this.#hashes, this.#addresses, this.#places, count);
    this.#count = count;
    this.rewind();
    return count;
  }

  /** Moves to the first of the keys that were taken last. */
  rewind(): void {
    this.#index = -1;
    this.length = 0;
    this.next();
  }

  /** Whether there is no current key, until {@link begin} is called again. */
  get isAtEnd(): boolean {
    return this.#index >= this.#count;
  }

  /** See {@link SortedKeys}; -1 at the end of those that were looked up. */
  next(): number {
    do this.#index += 1;
    while (this.#index < this.#count && this.#places[this.#index]! < 0);
    if (this.isAtEnd) return -1;
    const start = this.#starts[this.#index]!;
    const length = this.#lengths[this.#index]!;
    const { key } = this;
    const bytes = this.#bytes[this.#index]!;
    const most = Math.min(length, this.length);
    let common = 0;
    while (common < most && key[common] === bytes[start + common]) common += 1;
    for (let index = common; index < length; index += 1) key[index] = bytes[start + index]!;
    this.length = length;
    return common;
  }

  isBefore(other: Uint8Array, otherLength: number): boolean {
    return compareKeys(this.key, 0, this.length, other, 0, otherLength) < 0;
  }

  /** Takes a group of keys from the runs, and returns their number. */
  #take(): number {
    const runs = this.#runs;
    let count = 0;
    for (let run = runs.current; run !== undefined && count < GROUP; run = runs.current) {
      const { words, bytes, at } = run;
      this.#bytes[count] = bytes;
      this.#starts[count] = (at + KEY_HEADER) * 4;
      this.#lengths[count] = words[at + KEY_LENGTH]!;
      this.#hashes[count] = words[at]!;
      this.#addresses[count] = words[at + 1]!;
      count += 1;
      runs.next();
    }
    return count;
  }
}
