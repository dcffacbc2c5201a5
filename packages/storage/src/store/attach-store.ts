/**
 * Attaches to a store that the main thread of this process has opened: with the same memory, but its own open
 * files.
 */
import { isMainThread } from 'node:worker_threads';

import { notShared, storeEnded } from '../base/failure.ts';
import { AttachedRunner } from '../commit/attached-runner.ts';
import type { StartRunner } from '../commit/background-commit.ts';
import { CommitJobCell } from '../commit/commit-job.ts';
import { systemThread } from '../fs/node-system-thread.ts';
import { registerThread } from '../threads/registration.ts';
import { controlMemoryOf, requireLayout } from '../threads/shared-memory.ts';
import { Field } from '../threads/store-fields.ts';
import { ThreadSlots } from '../threads/thread-slots.ts';
import { LogStore, type OpenedStore } from './log-store.ts';
import { storeContext } from './store-context.ts';
import type { StoreHandle, ThreadSurroundings } from './store-options.ts';

/** How long to wait for a commit thread that is being started. */
const START_PATIENCE_MS = 10_000;
const MAIN_THREAD = 0;

/**
 * Attaches to a store from a worker thread; the main thread's event loop has to run meanwhile. Throws
 * `STORAGE_NOT_SHARED`, `STORAGE_TOO_MANY_THREADS` or `STORAGE_ENDED`.
 */
export function attachStore(handle: StoreHandle, surroundings: ThreadSurroundings): LogStore {
  if (isMainThread) throw notShared('attach() must be called in a worker thread');
  requireLayout(handle.memory.control);
  const shared = controlMemoryOf(handle.memory, handle.identity.pageLog2);
  if (shared.block.peek(Field.isClosed) === 1) throw storeEnded();
  const cell = new CommitJobCell(shared);
  const registered = registerThread(
    handle.identity.name,
    () => commitThread(cell),
    (thread) => cell.hasRunner && cell.runnerThread === thread,
    MAIN_THREAD,
  );
  const { slot } = registered;
  const slots = new ThreadSlots(shared.threadSlots);
  slots.noteSystemThread(slot, systemThread());
  return joinStore(handle, surroundings, {
    slot,
    startRunner: (onDone) => new AttachedRunner(cell, slots, registered, onDone),
    onLeft: () => registered.leave(),
  });
}

/** How a thread that joins a store is connected to the others. */
export interface ThreadLink {
  /** Default: a free one. */
  readonly slot?: number;
  readonly startRunner: StartRunner;
  readonly onLeft?: () => void;
}

/** The part of {@link attachStore} that needs no other thread, so that a simulation can play several threads in one. */
export function joinStore(handle: StoreHandle, surroundings: ThreadSurroundings, link: ThreadLink): LogStore {
  // A copy: closing this store drops its memory, and the handle may be used to attach again.
  const memory = { ...handle.memory };
  const { identity, report } = handle;
  const { fileSystem, now, randomBytes, memoryTerms } = surroundings;
  const { startRunner, onLeft, ...place } = link;
  const role = { isAttached: true, isReadOnly: false, canCommitInBackground: true };
  const context = storeContext({
    ...role,
    ...place,
    identity,
    memory,
    fileSystem,
    now,
    randomBytes,
    memoryTerms,
  });
  const leave = (): void => {
    context.slots.free(context.slot);
    onLeft?.();
  };
  return new LogStore({ context, report, startRunner, leave } satisfies OpenedStore);
}

/** Id of the commit thread, once it is up. */
function commitThread(cell: CommitJobCell): number {
  if (cell.waitForRunner(START_PATIENCE_MS)) return cell.runnerThread;
  throw notShared(`its commit thread did not start within ${START_PATIENCE_MS} ms`);
}
