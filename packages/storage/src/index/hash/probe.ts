/**
 * Walks over the addresses that a hash index holds for one hash, in all its tables: linear probing, which a
 * marker continues in the next table. Readers take no lock: what they find is valid if no table was begun
 * meanwhile, which {@link Probe.isStill} checks.
 */
import { fence, loadAcquire } from '../../threads/memory-order.ts';
import { capacityLog2Of, cellsOf, IndexWord, type IndexMemory } from './index-memory.ts';
import { EMPTY, FROZEN, MOVED, PENDING } from './table-cells.ts';

export class Probe {
  readonly #memory: IndexMemory;
  readonly #words: Int32Array;
  /** The table that holds the last address, and its word there. */
  cells: Int32Array = new Int32Array();
  word = 0;
  #table = 0;
  #hash = 0;
  /** The next cell to look at, and whether the probe continues in another table. */
  #cell = 0;
  #isMoved = false;
  /** Tables begun when the probe began. */
  #taken = 0;

  constructor(memory: IndexMemory) {
    this.#memory = memory;
    this.#words = memory.words;
  }

  /** The first address with that hash, as a signed word; 0 if there is none. */
  first(hash: number): number {
    this.#taken = loadAcquire(this.#words, IndexWord.taken);
    this.#hash = hash;
    this.#enter(loadAcquire(this.#words, IndexWord.current));
    return this.next();
  }

  /** The next address with the hash; 0 if there is none. */
  next(): number {
    const hash = this.#hash;
    for (;;) {
      const { cells } = this;
      const mask = (1 << capacityLog2Of(this.#table)) - 1;
      for (let cell = this.#cell; ; cell = (cell + 1) & mask) {
        const word = cell * 2;
        const found = cells[word]!;
        if (found === hash) {
          // An acquire load: the record's bytes are visible with its address.
          const address = loadAcquire(cells, word + 1);
          if (address === MOVED) this.#isMoved = true;
          else if (address !== PENDING) {
            this.word = word + 1;
            this.#cell = (cell + 1) & mask;
            return address;
          }
        } else if (found === EMPTY) {
          break;
        } else if (found === FROZEN) {
          this.#isMoved = true;
          break;
        }
      }
      if (!this.#isMoved) return 0;
      const table = tableAfter(this.#words, this.#table);
      // The memory of the searched table was reused for the current one, so the result is not valid.
      if (table === 0) return 0;
      this.#enter(table);
    }
  }

  /** Whether no table was begun since {@link first}, so that what was found is valid. */
  isStill(): boolean {
    fence();
    return Atomics.load(this.#words, IndexWord.taken) === this.#taken;
  }

  /** {@link isStill} without its fence, for a caller that has just done an atomic load. */
  get isUnchanged(): boolean {
    return this.#words[IndexWord.taken] === this.#taken;
  }

  #enter(table: number): void {
    this.#table = table;
    this.cells = cellsOf(this.#memory, table);
    this.#cell = this.#hash & ((1 << capacityLog2Of(table)) - 1);
    this.#isMoved = false;
  }
}

/**
 * The table in which a probe continues after a marker in `table`; 0 only if two rebuilds have happened since
 * the probe began.
 */
export function tableAfter(words: Int32Array, table: number): number {
  const next = loadAcquire(words, IndexWord.next);
  const current = loadAcquire(words, IndexWord.current);
  return current === table ? next : current;
}
