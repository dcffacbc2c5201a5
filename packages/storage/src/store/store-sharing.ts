/**
 * Shares a store with other threads, on the side of the thread that opened it: provides the handle they
 * attach with, notices when they end, and frees their slots.
 */
import { isMainThread } from 'node:worker_threads';

import { notShared } from '../base/failure.ts';
import type { BackgroundCommit } from '../commit/background-commit.ts';
import { handleEvent, retryUntil } from '../threads/event-handler.ts';
import { requireThreadMessages, watchThreads } from '../threads/registration.ts';
import { arrayOver } from '../threads/shared-arrays.ts';
import { furtherIndexBytes, sharedReserve } from './shared-reserve.ts';
import type { StoreContext } from './store-context.ts';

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
      throw notShared('expected a store that is written to, in shared memory and with a commit thread');
    }
    if (!isMainThread) throw notShared('expected the store to be opened by the main thread');
    requireThreadMessages();
    if (this.#stopWatching === undefined) {
      const { slots, index, ring, poison } = this.#context;
      const indexBytesMax =
        sharing.size === 0
          ? growth.indexBytesMax
          : furtherIndexBytes(growth.indexBytesMax, index.table.bytes);
      const { indexBytes, orderedBytes } = sharedReserve({ ...growth, indexBytesMax });
      memory.ordered = arrayOver(index.ordered.share(growth.allocate, orderedBytes));
      memory.indexTables = index.table.share(growth.allocate, indexBytes);
      const onGone = (): void => retryUntil(() => handleEvent(poison, () => this.#reap()));
      this.#stopWatching = watchThreads({ store: identity.name, slots, claims: false, onGone });
      sharing.add(this);
      ring.isShared = true;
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
