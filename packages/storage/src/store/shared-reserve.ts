/**
 * How much address space both indexes get when the store is first shared; they cannot grow later. On a
 * machine with plenty of memory, that is all they can ever use. But Linux refuses to fork a process with a
 * single piece larger than the machine's memory, and under `ulimit -v` the new threads need address space
 * too.
 */
import { addressSpaceLeft, machineMemory } from '../fs/node-memory-limits.ts';
import type { MemoryGrowth } from '../index/store-memory.ts';

const INDEX_SHARE = 1 / 4;
const ORDER_SHARE = 1 / 8;
const PAGE_BYTES = 4096;

const FURTHER_INDEX_BYTES_MIN = 2 ** 30;
const FURTHER_INDEX_GROWTH = 8;

/**
 * The limit of an index that uses `usedBytes` and is shared beside another store. Linux merges adjacent pieces, so the
 * full reserves of a dozen shards would make one that it refuses to fork.
 */
export function furtherIndexBytes(indexBytesMax: number, usedBytes: number): number {
  return Math.min(indexBytesMax, Math.max(FURTHER_INDEX_BYTES_MIN, FURTHER_INDEX_GROWTH * usedBytes));
}

/** Address space for each of the two indexes, in bytes. */
export function sharedReserve(
  { indexBytesMax, orderedBytesMax }: Pick<MemoryGrowth, 'indexBytesMax' | 'orderedBytesMax'>,
  bytes: number = Math.min(machineMemory(), addressSpaceLeft()),
): { readonly indexBytes: number; readonly orderedBytes: number } {
  return {
    indexBytes: Math.min(indexBytesMax, bytes * INDEX_SHARE),
    orderedBytes: Math.min(orderedBytesMax, Math.floor((bytes * ORDER_SHARE) / PAGE_BYTES) * PAGE_BYTES),
  };
}
