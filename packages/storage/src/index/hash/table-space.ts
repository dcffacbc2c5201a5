/**
 * Manages the memory and size of an index's tables.
 *
 * Tables use the two regions of `index-memory.ts` in turn. A used region is cleared before its next use, a
 * few pages at a time. The counter `taken` is incremented before its first word changes, which shows readers
 * that are still in the old table that what they read is invalid.
 *
 * While only this thread uses the index, each table has memory of its own: a larger one is allocated when
 * needed, and memory too small for the next table is freed.
 */
import { assert, CodedError } from '@htkv/base';

import { extended, lengthMax, noMemory, reserve, type Allocate } from '../../threads/allocate.ts';
import {
  CAPACITY_LOG2_MIN,
  capacityLog2Of,
  cellsOf,
  INDEX_WORDS,
  IndexWord,
  regionOf,
  tableAt,
  wordsOfTable,
  type CellKeeper,
  type IndexMemory,
} from './index-memory.ts';

/** Words cleared at a time: 16 KiB, about a microsecond. */
const WORDS_PER_CLEARING = 4096;
/**
 * The table is doubled if keys exceed this share of its limit; otherwise dropping the cells of removed keys
 * frees enough space.
 */
const DOUBLING_SHARE = 3 / 4;
/** The table is halved if keys are below this share of its limit. */
const HALVING_SHARE = 1 / 8;
const NONE = new Int32Array();

const { current, next, prepared, cleared, taken, touched, usedNext, migrated } = IndexWord;

/**
 * Log2 of the cells of the table that one with `keys` keys is rebuilt into. `keeper` evicts keys before the
 * table exceeds its goal; `leaving` of the keys are evicted in any case.
 */
export function nextCapacityLog2(
  capacityLog2: number,
  keys: number,
  loadFactor: number,
  largestLog2: number,
  keeper?: CellKeeper,
  leaving = 0,
): number {
  const planned = capacityLog2For(capacityLog2, keys, loadFactor, largestLog2);
  if (keeper === undefined || planned <= keeper.capacityLog2Goal) return planned;
  const left = keeper.makeRoom(keys - leaving, 2 ** (keeper.capacityLog2Goal - 1) * loadFactor);
  // The number of keys left is an estimate; a table of the same size is certain to hold them.
  return Math.max(capacityLog2, capacityLog2For(capacityLog2, left, loadFactor, largestLog2));
}

function capacityLog2For(
  capacityLog2: number,
  keys: number,
  loadFactor: number,
  largestLog2: number,
): number {
  const keysMax = 2 ** capacityLog2 * loadFactor;
  if (keys > keysMax * DOUBLING_SHARE) {
    let larger = capacityLog2 + 1;
    // Many keys may have been added at once.
    while (keys >= 2 ** larger * loadFactor) larger += 1;
    return Math.min(larger, largestLog2);
  }
  if (keys < keysMax * HALVING_SHARE) return Math.max(capacityLog2 - 1, CAPACITY_LOG2_MIN);
  return capacityLog2;
}

export class TableSpace {
  readonly #memory: IndexMemory;
  readonly #words: Int32Array;
  #largestLog2: number;
  #isGrowing: boolean;

  /**
   * `memory` is zeroed, or holds an index. With `growsToLog2`, only this thread uses it, and a table may grow
   * to 2 to that power cells, in new memory if necessary.
   */
  constructor(memory: IndexMemory, growsToLog2?: number) {
    this.#memory = memory;
    this.#words = memory.words;
    this.#isGrowing = growsToLog2 !== undefined;
    this.#largestLog2 = growsToLog2 ?? Math.log2(lengthMax(memory.first)) - 1;
    if (this.#words[current] !== 0) return;
    const tableWords = wordsOfTable(CAPACITY_LOG2_MIN);
    assert(memory.first.length >= tableWords, 'the memory of an index holds its first table');
    this.#words[touched] = tableWords;
    this.#words[current] = tableAt(0, CAPACITY_LOG2_MIN);
  }

  /** Log2 of the cells of the largest possible table. */
  get largestLog2(): number {
    return this.#largestLog2;
  }

  /** Whether only this thread uses the index, and each table has memory of its own. */
  get isGrowing(): boolean {
    return this.#isGrowing;
  }

  /** Bytes of memory that tables have ever used. */
  get bytes(): number {
    return (INDEX_WORDS + this.#touchedIn(0) + this.#touchedIn(1)) * Int32Array.BYTES_PER_ELEMENT;
  }

  get isPreparing(): boolean {
    return this.#words[prepared] !== 0;
  }

  /** The memory that the next table would add to the process. */
  bytesFor(capacityLog2: number): number {
    const region = regionOf(this.#words[current]!) === 0 ? 1 : 0;
    return Math.max(0, wordsOfTable(capacityLog2) - this.#touchedIn(region)) * Int32Array.BYTES_PER_ELEMENT;
  }

  /**
   * Reserves the region that the current table does not use. Throws `STORAGE_FULL` if the table does not fit.
   */
  prepare(capacityLog2: number): void {
    const words = this.#words;
    const region = regionOf(words[current]!) === 0 ? 1 : 0;
    this.#provide(region, capacityLog2);
    // Readers that are still in the old table there must see the counter change before its cells do: the
    // insertion that calls this continues with an atomic load, and only the next one clears cells.
    Atomics.add(words, taken, 1);
    words[cleared] = 0;
    Atomics.store(words, prepared, tableAt(region, capacityLog2));
  }

  /** Clears a little more of the reserved region; once it is clear, its table becomes the next one. */
  clearSome(): void {
    const words = this.#words;
    const table = words[prepared]!;
    const cells = cellsOf(this.#memory, table);
    const tableWords = wordsOfTable(capacityLog2Of(table));
    const region = regionOf(table);
    const from = words[cleared]!;
    const to = Math.min(tableWords, from + WORDS_PER_CLEARING);
    // New memory is cleared too: a page that is read before it is written costs the system two faults.
    cells.fill(0, from, to);
    words[cleared] = to;
    if (to < tableWords) return;
    words[touched + region] = Math.max(this.#touchedIn(region), tableWords);
    words[migrated] = 0;
    words[usedNext] = 0;
    Atomics.store(words, next, table);
    words[prepared] = 0;
  }

  /** Frees the memory of the old table after a rebuild, if it is too small for the next one. */
  leaveOld(): void {
    if (!this.#isGrowing) return;
    const table = this.#words[current]!;
    const region = regionOf(table) === 0 ? 1 : 0;
    if (this.#cellsIn(region).length < wordsOfTable(capacityLog2Of(table))) this.#put(region, NONE);
  }

  /**
   * Reserves all the memory that both regions can ever use, before other threads attach: `bytesMax`
   * together, or as much of it as the system gives. Throws `STORAGE_NO_MEMORY` if that is less than what is
   * in use, with nothing changed.
   */
  share(allocate: Allocate, bytesMax: number): void {
    if (!this.#isGrowing) return;
    const words = this.#words;
    const leastLog2 = Math.max(...[current, next, prepared].map((word) => capacityLog2Of(words[word]!)));
    const wantedLog2 = Math.floor(Math.log2(bytesMax / 2 / Int32Array.BYTES_PER_ELEMENT)) - 1;
    const [capacityLog2, first, second] = allocateTables(
      allocate,
      Math.max(leastLog2, wantedLog2),
      leastLog2,
      Math.max(this.#touchedIn(0), this.#touchedIn(1)),
    );
    first.set(this.#memory.first.subarray(0, Math.min(first.length, this.#touchedIn(0))));
    second.set(this.#memory.second.subarray(0, Math.min(second.length, this.#touchedIn(1))));
    this.#memory.first = first;
    this.#memory.second = second;
    this.#largestLog2 = capacityLog2;
    this.#isGrowing = false;
  }

  /**
   * Repairs what a thread that died may have left: a table that is already the next one but still marked as
   * prepared.
   */
  repair(): void {
    const words = this.#words;
    if (words[next] !== 0) words[prepared] = 0;
  }

  #provide(region: 0 | 1, capacityLog2: number): void {
    const tableWords = wordsOfTable(capacityLog2);
    if (this.#cellsIn(region).length >= tableWords) return;
    if (!this.#isGrowing && lengthMax(this.#cellsIn(region)) < tableWords) throw indexFull();
    try {
      if (this.#isGrowing) {
        // The old table is not needed any more, and freeing it first may free the memory for the new one.
        this.#put(region, NONE);
        this.#put(region, new Int32Array(tableWords));
      } else this.#memory[region === 0 ? 'first' : 'second'] = extended(this.#cellsIn(region), tableWords);
    } catch (error) {
      throw error instanceof RangeError ? indexFull(error) : error;
    }
  }

  /**
   * Words ever used in a region. Unsigned, since the table that recovery makes for keys beyond the limit has
   * 2^31 words.
   */
  #touchedIn(region: 0 | 1): number {
    return this.#words[touched + region]! >>> 0;
  }

  #cellsIn(region: 0 | 1): Int32Array {
    return region === 0 ? this.#memory.first : this.#memory.second;
  }

  #put(region: 0 | 1, cells: Int32Array): void {
    if (region === 0) this.#memory.first = cells;
    else this.#memory.second = cells;
    this.#words[touched + region] = 0;
  }
}

/** Memory for two tables of the same size, as large as the system gives it, and the log2 of their cells. */
function allocateTables(
  allocate: Allocate,
  capacityLog2: number,
  leastLog2: number,
  touchedWords: number,
): [capacityLog2: number, first: Int32Array, second: Int32Array] {
  const bytes = wordsOfTable(capacityLog2) * Int32Array.BYTES_PER_ELEMENT;
  const used = Math.min(
    bytes,
    Math.max(wordsOfTable(leastLog2), touchedWords) * Int32Array.BYTES_PER_ELEMENT,
  );
  try {
    return [capacityLog2, reserve(allocate, used, bytes), reserve(allocate, used, bytes)];
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    if (capacityLog2 <= leastLog2) throw noMemory(2 * bytes, error);
    return allocateTables(allocate, capacityLog2 - 1, leastLog2, touchedWords);
  }
}

export function indexFull(cause?: unknown): CodedError {
  return new CodedError(
    'STORAGE_FULL',
    'the hash index has reached its maximum size; delete keys, or divide them among shards',
    { cause },
  );
}
