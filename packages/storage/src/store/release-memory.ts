/**
 * Drops the memory of a closed store: the log pages, the read cache and both indexes. A program may keep a reference to a
 * closed engine, or to what it handed to its threads, and that should not keep the memory alive. The control
 * memory stays, since it tells that the store is closed.
 */
import { readCacheOf, tablesOf } from '../index/store-memory.ts';
import { leftMemory } from '../threads/left-memory.ts';
import { NO_ARRAY } from '../threads/shared-arrays.ts';
import type { StoreContext } from './store-context.ts';

/** After this, only the control memory of the store may be used. */
export function releaseMemory(context: StoreContext): void {
  const { memory, ring, index, reader } = context;
  const { first, second } = tablesOf(memory);
  const left = [
    memory.ring,
    readCacheOf(memory),
    memory.pageTable.buffer,
    first,
    second,
    memory.ordered.buffer,
  ];
  for (const buffer of left) leftMemory.add(buffer);
  const nothing = new ArrayBuffer(0);
  memory.ring = nothing;
  memory.readCache = nothing;
  memory.pageTable = NO_ARRAY;
  memory.indexTables = { first: nothing, second: nothing };
  memory.ordered = NO_ARRAY;
  ring.release();
  reader.release();
  index.cold?.release();
  index.table.release();
  index.ordered.release(context.growth !== undefined);
}
