/** Markers that a cell can hold instead of a hash or an address, and functions that scan tables. */
import { UNIT_LOG2 } from '../../format/geometry.ts';
import type { AddressSpace } from '../../format/address.ts';
import { capacityLog2Of, cellsOf, IndexWord, wordsOfTable, type IndexMemory } from './index-memory.ts';

/** Instead of a hash: the cell was never used. */
export const EMPTY = 0;
/** Instead of a hash: the cell will never be used; continue in the next table. */
export const FROZEN = -1;
/** Instead of an address: the cell is taken, and has no address yet or any more. */
export const PENDING = 0;
/** Instead of an address: continue in the next table. */
export const MOVED = -1;

/** Not an address: the key has to be looked up in another table, or is in none. */
export const NO_CANDIDATE = -1;

const NEAR_CELLS = 8;

/** Sink for prefetch reads, so that the JIT does not remove them. */
const PREFETCHED = new Int32Array(1);

/**
 * Loads the first cell of the probe for each of `count` hashes. The loop has no branch on what it loads, so the processor
 * overlaps the cache misses.
 */
export function prefetchCells(cells: Int32Array, mask: number, hashes: Int32Array, count: number): void {
  let loaded = 0;
  for (let index = 0; index < count; index += 1) loaded ^= cells[(hashes[index]! & mask) * 2]!;
  PREFETCHED[0] = loaded;
}

/** The word of the first cell with `hash`, if it is among the first few of its probe, where most keys are; else -1. */
export function nearCell(cells: Int32Array, mask: number, hash: number): number {
  for (let step = 0; step < NEAR_CELLS; step += 1) {
    const word = ((hash + step) & mask) * 2;
    if (cells[word] === hash) return word;
  }
  return -1;
}

/** Addresses of all keys of the index in `memory`, in no order. It must not change meanwhile. */
export function* addressesIn(memory: IndexMemory): Generator<number, void, undefined> {
  for (const table of [memory.words[IndexWord.current]!, memory.words[IndexWord.next]!]) {
    if (table === 0) continue;
    const cells = cellsOf(memory, table);
    const end = wordsOfTable(capacityLog2Of(table));
    for (let word = 0; word < end; word += 2) {
      const address = cells[word + 1]!;
      if (address !== PENDING && address !== MOVED) yield address >>> 0;
    }
  }
}

/**
 * Copies cells of a table, from cell `from` on, as pairs of hash and address; cells without a key lack one of
 * them. Returns the number of cells copied, 0 past the last.
 */
export function copyTable(memory: IndexMemory, table: number, from: number, target: Int32Array): number {
  const count = Math.min((1 << capacityLog2Of(table)) - from, target.length / 2);
  if (count <= 0) return 0;
  target.set(cellsOf(memory, table).subarray(from * 2, (from + count) * 2));
  return count;
}

/**
 * Sets a bit for each unit of a segment at which the newest record of a key begins, according to up to `most` cells from
 * cell `from` on. `marks` has the bits of each slot, or none for a slot. Returns the number of cells scanned.
 */
export function markIn(
  memory: IndexMemory,
  table: number,
  from: number,
  most: number,
  marks: readonly (Int32Array | undefined)[],
  addresses: AddressSpace,
): number {
  const count = Math.min((1 << capacityLog2Of(table)) - from, most);
  const cells = cellsOf(memory, table);
  const start = from * 2 + 1;
  const end = start + count * 2;
  for (let word = start; word < end; word += 2) {
    const address = cells[word]!;
    if (address === PENDING || address === MOVED) continue;
    const bits = marks[addresses.slotOf(address)];
    if (bits === undefined) continue;
    const unit = addresses.offsetOf(address) >>> UNIT_LOG2;
    bits[unit >>> 5]! |= 1 << (unit & 31);
  }
  return count;
}

/** Empties the cells of removed keys, moves the others up, and returns their number. No other thread may read the table. */
export function purgeCells(cells: Int32Array, capacity: number): number {
  const mask = capacity - 1;
  // No probe crosses an empty cell, so from there on each key comes after the beginning of its probe.
  let start = 0;
  while (cells[start * 2] !== EMPTY) start += 1;
  let used = 0;
  for (let step = 1; step < capacity; step += 1) {
    const word = ((start + step) & mask) * 2;
    const hash = cells[word]!;
    const address = cells[word + 1]!;
    cells[word] = EMPTY;
    cells[word + 1] = PENDING;
    if (address === PENDING) continue;
    let cell = hash & mask;
    while (cells[cell * 2] !== EMPTY) cell = (cell + 1) & mask;
    cells[cell * 2] = hash;
    cells[cell * 2 + 1] = address;
    used += 1;
  }
  return used;
}
