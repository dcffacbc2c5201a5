/**
 * Shares a store with other threads, on the side of the thread that opened it: provides the handle they
 * attach with, notices when they end, and frees their slots.
 */
import { isMainThread } from 'node:worker_threads';

import { notShared } from '../base/failure.ts';
import type { BackgroundCommit } from '../commit/background-commit.ts';
import { addressSpaceLeft, machineMemory } from '../fs/memory/node-memory-limits.ts';
import type { MemoryGrowth } from '../index/store-memory.ts';
import { arrayOver } from '../threads/allocate.ts';
import { handleEvent, retryUntil } from '../threads/poison.ts';
import { requireThreadMessages, watchThreads } from '../threads/registration.ts';
import type { StoreContext } from './store-context.ts';

/** Older segments are opened for the attached threads once they read them. */
const SEGMENTS_LENT_AT_ONCE = 32;

/** The stores that this process shares now. */
const sharing = new Set<StoreSharing>();

export class StoreSharing {
  readonly #context: StoreContext;

  #stopWatching: (() => void) | undefined;
  #onGone: (() => void) | undefined;

  constructor(context: StoreContext) {
    this.#context = context;
  }

  /**
   * Begins to share; the first call starts the commit thread. Throws `STORAGE_NOT_SHARED`.
   */
  share(background: BackgroundCommit): void {
    const { identity, memory, isReadOnly, canCommitInBackground, growth } = this.#context;
    const canBeShared = !isReadOnly && memory.ring instanceof SharedArrayBuffer;
    if (!canCommitInBackground || !canBeShared || growth === undefined) {
      throw notShared('it must be on disk, and opened without readOnly or workerThreads: 0');
    }
    if (!isMainThread) throw notShared('it must be opened by the main thread');
    requireThreadMessages();
    if (this.#stopWatching === undefined) {
      const { slots, index, ring, poison } = this.#context;
      const indexBytesMax =
        sharing.size === 0
          ? growth.indexBytesMax
          : furtherIndexBytes(growth.indexBytesMax, index.table.bytes);
      const { indexBytes, orderedBytes } = sharedReserve({ ...growth, indexBytesMax });
      ring.source?.finish();
      memory.ordered = arrayOver(index.ordered.share(growth.allocate, orderedBytes));
      memory.indexTables = index.table.share(growth.allocate, indexBytes);
      const onGone = (): void => retryUntil(() => handleEvent(poison, () => this.#reap()));
      this.#stopWatching = watchThreads({ store: identity.name, slots, claims: false, onGone });
      sharing.add(this);
      ring.isShared = true;
      this.#context.segments.updateFiles(SEGMENTS_LENT_AT_ONCE);
      this.#context.session.share();
      background.start();
    }
  }

  /** Calls `listener` when another thread is gone, and may have left uncommitted writes. */
  onThreadGone(listener: () => void): void {
    this.#onGone = listener;
  }

  /** Stops listening for threads that end. */
  stop(): void {
    sharing.delete(this);
    this.#stopWatching?.();
    this.#stopWatching = undefined;
    this.#onGone = undefined;
  }

  /** Repairs what dead threads left half done, and frees their slots. */
  #reap(): void {
    if (this.#stopWatching === undefined) return;
    // Entering takes the lock over from a dead holder, so afterwards none of them holds it.
    this.#context.session.enter();
    const { slots, pins } = this.#context;
    for (const slot of slots.dead) {
      pins.clear(slot);
      slots.free(slot);
    }
    this.#context.session.leave();
    this.#onGone?.();
  }
}

const INDEX_SHARE = 1 / 4;
const ORDER_SHARE = 1 / 8;
const PAGE_BYTES = 4096;

const FURTHER_INDEX_BYTES_MIN = 2 ** 30;
const FURTHER_INDEX_GROWTH = 8;

/**
 * The limit of an index that uses `usedBytes` and is shared beside another store. Linux merges adjacent
 * mappings, so the full reserves of a dozen shards would make one that it refuses to fork.
 */
export function furtherIndexBytes(indexBytesMax: number, usedBytes: number): number {
  return Math.min(indexBytesMax, Math.max(FURTHER_INDEX_BYTES_MIN, FURTHER_INDEX_GROWTH * usedBytes));
}

/**
 * How much address space each of the two indexes gets when the store is first shared, in bytes; they cannot
 * grow later. On a machine with plenty of memory, that is all they can ever use. But Linux refuses to fork a
 * process with a single mapping larger than the machine's memory, and under `ulimit -v` the new threads need
 * address space too.
 */
export function sharedReserve(
  { indexBytesMax, orderedBytesMax }: Pick<MemoryGrowth, 'indexBytesMax' | 'orderedBytesMax'>,
  bytes: number = Math.min(machineMemory(), addressSpaceLeft()),
): { readonly indexBytes: number; readonly orderedBytes: number } {
  return {
    indexBytes: Math.min(indexBytesMax, bytes * INDEX_SHARE),
    orderedBytes: Math.min(orderedBytesMax, Math.floor((bytes * ORDER_SHARE) / PAGE_BYTES) * PAGE_BYTES),
  };
}
