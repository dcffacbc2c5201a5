/**
 * Attaches to a store that the main thread of this process has opened: with the same memory, but its own open
 * files.
 */
import { isMainThread } from 'node:worker_threads';

import { Field } from '../threads/store-fields.ts';
import { notShared, storeEnded } from '../base/failure.ts';
import { systemThread } from '../fs/node-system-thread.ts';
import { AttachedRunner } from '../commit/attached-runner.ts';
import type { CommitJobCell } from '../commit/commit-job.ts';
import { LogStore } from './log-store.ts';
import { registerThread } from '../threads/registration.ts';
import type { StoreHandle } from '../store-options.ts';
import type { StoreParts } from '../store-parts.ts';
import { assembleParts, type ThreadSurroundings } from './assemble-parts.ts';

/** How long to wait for a commit thread that is being started. */
const START_PATIENCE_MS = 10_000;
const MAIN_THREAD = 0;

/**
 * Attaches to a store from a worker thread; the main thread's event loop has to run meanwhile. Throws
 * `STORAGE_NOT_SHARED`, `STORAGE_TOO_MANY_THREADS` or `STORAGE_ENDED`.
 */
export function attachStore(handle: StoreHandle, surroundings: ThreadSurroundings): LogStore {
  if (isMainThread) throw notShared('expected a worker thread to join it');
  // A copy: closing this store drops its memory, and the handle may be used to attach again.
  const memory = { ...handle.memory };
  const parts = assembleParts(handle.identity, memory, surroundings, [], undefined);
  if (parts.control.block.peek(Field.isClosed) === 1) throw storeEnded();
  const registered = registerThread(
    handle.identity.name,
    () => commitThread(parts.cell),
    (thread) => parts.cell.hasRunner && parts.cell.runnerThread === thread,
    MAIN_THREAD,
  );
  const { slot } = registered;
  parts.slots.noteSystemThread(slot, systemThread());
  return new LogStore({
    ...parts,
    slot,
    leave: () => {
      parts.slots.free(slot);
      registered.leave();
    },
    lock: undefined,
    isReadOnly: false,
    report: handle.report,
    startCommitRunner: (onDone) => new AttachedRunner(parts, registered, onDone),
  } satisfies StoreParts);
}

/** Id of the commit thread, once it is up. */
function commitThread(cell: CommitJobCell): number {
  if (cell.waitForRunner(START_PATIENCE_MS)) return cell.runnerThread;
  throw notShared(`expected its commit thread to be up within ${START_PATIENCE_MS} ms`);
}
