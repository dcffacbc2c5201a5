/**
 * Biased locking: the only writer of a store appends records without taking the lock, which would make each
 * append a tenth slower, while a commit thread may take the lock at any time.
 *
 * ```
 * writer                                  commit thread, holding the lock
 *   1  appending = 1                        a  waits for a millisecond
 *   2  gives up unless the lock is free     b  gives up unless appending is 0
 *   3  appends                              c  closes the group, and releases the lock
 *   4  appending = 0
 * ```
 *
 * Each side announces itself before it checks for the other. On x64 the writer's store of step 1 may still be
 * in its store buffer at step 2, so both could miss each other. But a processor drains that buffer within
 * microseconds, and before it runs another thread. After a millisecond the commit thread sees the store, or
 * sees that the record is complete. On other processors both stores are atomic, and the language itself
 * orders them.
 *
 * The writer's side is inlined in `StoreSession.tryEnter`, since a call would cost as much as all of it.
 */
import { Word } from './shared-memory.ts';

/** After this time a plain store of another thread is visible. */
export const SETTLE_MS = 1;

/**
 * For the commit thread, which has just taken the lock: whether the writer stays out until the lock is
 * released. `pause` waits for the given milliseconds.
 */
export function revokeBias(words: Int32Array, pause: (milliseconds: number) => void): boolean {
  pause(SETTLE_MS);
  return Atomics.load(words, Word.appending) === 0;
}
