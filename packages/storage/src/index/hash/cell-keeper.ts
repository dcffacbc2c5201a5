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
