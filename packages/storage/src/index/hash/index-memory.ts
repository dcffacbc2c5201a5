/**
 * The memory of a hash index: some state words, and two regions for tables. At most two tables exist at a
 * time: the current one and the one that it is rebuilt into.
 *
 * As long as only one thread uses the index, a region can be replaced by a larger piece of memory. Other
 * threads could not learn of that without a lock, so before they attach, both regions get all the address space that
 * they can ever use, and grow in place from then on.
 */
import { wordsOf } from '../../threads/allocate.ts';

/**
 * State words of an index. Those that readers use are 64 bytes away from those that change with every
 * insertion.
 */
export const IndexWord = {
  current: 0,
  /** Number of tables ever begun; incremented before the memory of a region changes. */
  taken: 1,
  /** The table that is being built; 0 if none is. */
  next: 16,
  /**
   * Upper bound of the cells of the current table that have a hash. Invariant: fewer than all cells, so every
   * probe ends.
   */
  used: 32,
  /** The count of `used` for the next table, so far. */
  usedNext: 33,
  /** Cells in `used` whose keys were removed; there may be more. */
  dropped: 34,
  /** Cells of the current table that the rebuild has finished. */
  migrated: 48,
  /** The table that will be the next one, while its region is being cleared; else 0. */
  prepared: 49,
  /** Words of the prepared table's region that are clear. */
  cleared: 50,
  /** For each region, the words that any table has ever used; the rest is zero. */
  touched: 64,
} as const;

export const INDEX_WORDS = 512;

export const CAPACITY_LOG2_MIN = 10;
/** Log2 of the words of a cell: hash and address. */
const WORDS_PER_CELL_LOG2 = 1;
const SECOND_REGION = 32;

/** All parts of a thread that use the index share this object, because its regions may be replaced. */
export interface IndexMemory {
  readonly words: Int32Array;
  first: Int32Array;
  second: Int32Array;
}

/** The two regions, as they are handed to other threads. */
export interface IndexTables {
  readonly first: ArrayBuffer | SharedArrayBuffer;
  readonly second: ArrayBuffer | SharedArrayBuffer;
}

/** Views of the memory of an index; zeroed memory is an empty index. */
export function indexMemory(words: Int32Array, { first, second }: IndexTables): IndexMemory {
  return { words, first: wordsOf(first), second: wordsOf(second) };
}

/** The word that holds the region and size of a table, together, so that no reader mixes two tables. */
export function tableAt(region: 0 | 1, capacityLog2: number): number {
  return region * SECOND_REGION + capacityLog2;
}

export function regionOf(table: number): 0 | 1 {
  return (table & SECOND_REGION) === 0 ? 0 : 1;
}

/** The cells of a table, two words each. */
export function cellsOf(memory: IndexMemory, table: number): Int32Array {
  const cells = (table & SECOND_REGION) === 0 ? memory.first : memory.second;
  return (cells.length >>> WORDS_PER_CELL_LOG2) >>> (table & (SECOND_REGION - 1)) === 0
    ? grownCells(memory, table)
    : cells;
}

/** Another thread has extended the region. */
function grownCells(memory: IndexMemory, table: number): Int32Array {
  const region = regionOf(table) === 0 ? 'first' : 'second';
  return (memory[region] = wordsOf(memory[region].buffer));
}

export function capacityLog2Of(table: number): number {
  return table & (SECOND_REGION - 1);
}

export function wordsOfTable(capacityLog2: number): number {
  return 2 ** (capacityLog2 + WORDS_PER_CELL_LOG2);
}

/**
 * Log2 of the largest table for an index of `memoryWords` words: two of that size fit, or one if it is the
 * smallest.
 */
export function capacityLog2Max(memoryWords: number): number {
  return Math.max(CAPACITY_LOG2_MIN, Math.floor(Math.log2((memoryWords - INDEX_WORDS) / 4)));
}

/**
 * Decides which keys the hash table may evict because they can be found without it. Callers hold the writer
 * lock.
 */
export interface CellKeeper {
  /** Log2 of the cells that the table should not exceed as long as keys can be evicted. */
  readonly capacityLog2Goal: number;
  /**
   * Selects keys to evict until about `wanted` of the `keys` in the table are left; returns how many will be
   * left.
   */
  makeRoom(keys: number, wanted: number): number;
  /** Whether the next rebuild evicts the key whose newest record is at `address`. */
  isLeaving(address: number): boolean;
}
