/**
 * Holds the writer lock for one thread of a store that several may have open. Entering takes the lock, and
 * repairs what a dead holder has left; leaving releases it. Entering can be nested. As long as no other
 * thread has the store open, no lock is taken, until there is a commit thread, which may close the open group
 * and nothing else.
 */
import { loadAcquire, storeRelease } from './memory-order.ts';
import { Word, type ControlMemory } from './shared-memory.ts';
import type { StoreLock } from './store-lock.ts';

/** Local constants, since the compiler does not treat imported ones as constant. */
const { appending: APPENDING, lock: LOCK, repairDue: REPAIR_DUE } = Word;

const PAUSE = new Int32Array(new SharedArrayBuffer(4));
const PAUSE_MS = 0.1;

/** Called around the sections in which the thread holds the lock. */
export interface SessionHooks {
  /** Completes or rolls back what a thread has left that died while it held the lock. */
  repair(): void;
  /** Called after the lock was taken. */
  begin(): void;
  /** Called before the lock is released, in a store that threads share. */
  end(): void;
}

const NO_HOOKS: SessionHooks = { repair: () => undefined, begin: () => undefined, end: () => undefined };

export class StoreSession {
  readonly #words: Int32Array;
  readonly #lock: StoreLock;
  /** Set by the store once it is recovered; until then there is nothing to repair or to apply. */
  hooks: SessionHooks = NO_HOOKS;
  #isShared: boolean;
  /** Whether another thread may take the lock. */
  #isGuarded = false;
  /** Whether the only writer has entered without the lock. */
  #isAppending = false;
  #depth = 0;

  constructor(control: Pick<ControlMemory, 'words'>, lock: StoreLock, isShared: boolean) {
    this.#words = control.words;
    this.#lock = lock;

    this.#isShared = isShared;
  }

  /** Whether other threads may change the store now. */
  get isOpenToOthers(): boolean {
    return this.#isShared && this.#depth === 0;
  }

  /** From now on, other threads may have the store open. */
  share(): void {
    this.guard();
    this.#isShared = true;
  }

  /** Called before another thread is started that may take the lock. */
  guard(): void {
    if (this.#isShared || this.#isGuarded) return;
    // The caller has entered without the lock, and will release it when it leaves.
    if (this.#depth > 0) this.#lock.acquire();
    this.#isGuarded = true;
  }

  /**
   * Takes the lock, or enters again if this thread holds it. Throws `STORAGE_BUSY`, and then has not entered.
   */
  enter(): void {
    this.#depth += 1;
    if (this.#depth > 1) return;
    if (this.#isShared || this.#isGuarded) this.#takeLock();
    this.hooks.begin();
  }

  /**
   * Enters without waiting, for a caller that only appends records. Returns false, with nothing changed, if
   * another thread holds the lock for longer or a repair is due. Results of commits are not applied.
   */
  tryEnter(): boolean {
    if (this.#depth === 0 && !(this.#isShared ? this.#tryLock() : this.#tryAlone())) return false;
    this.#depth += 1;
    return true;
  }

  /** As {@link tryEnter}, for a reader: it does not spin while another thread holds the lock. */
  enterIfFree(): boolean {
    return (this.isEntered || loadAcquire(this.#words, LOCK) === 0) && this.tryEnter();
  }

  get isEntered(): boolean {
    return this.#depth > 0;
  }

  /** Runs `step` between {@link enter} and {@link leave}. */
  run<Result>(step: () => Result): Result {
    this.enter();
    try {
      return step();
    } finally {
      this.leave();
    }
  }

  /**
   * Between two long sections of one call: lets threads that wait for the lock take it. They need a moment to
   * wake up, in which this thread would take it again.
   */
  yield(): void {
    if (this.#isShared && this.#depth === 0) Atomics.wait(PAUSE, 0, 0, PAUSE_MS);
  }

  /** Reverses the matching {@link enter}. */
  leave(): void {
    this.#depth -= 1;
    if (this.#depth > 0) return;
    if (!this.#isShared) {
      if (this.#isAppending) this.#endAppending();
      else if (this.#isGuarded) this.#lock.releaseAlone();
      return;
    }
    this.hooks.end();
    this.#lock.release();
  }

  /** The writer's side of biased locking; see {@link revokeBias}. */
  #tryAlone(): boolean {
    const words = this.#words;
    storeRelease(words, APPENDING, 1);
    this.#isAppending = true;
    if (loadAcquire(words, LOCK) === 0 && words[REPAIR_DUE] === 0) return true;
    this.#endAppending();
    return false;
  }

  #endAppending(): void {
    this.#isAppending = false;
    storeRelease(this.#words, APPENDING, 0);
  }

  #tryLock(): boolean {
    if (!this.#lock.tryAcquire()) return false;
    if (this.#words[Word.repairDue] !== 0) {
      this.#lock.release();
      return false;
    }
    return true;
  }

  #takeLock(): void {
    try {
      if (this.#lock.acquire()) Atomics.store(this.#words, Word.repairDue, 1);
    } catch (error) {
      this.#depth = 0;
      throw error;
    }
    if (this.#words[Word.repairDue] !== 0) this.#repair();
  }

  /** If the repair fails, the next thread to take the lock tries again. */
  #repair(): void {
    try {
      this.hooks.repair();
    } catch (error) {
      this.#depth = 0;
      this.#lock.release();
      throw error;
    }
    Atomics.store(this.#words, Word.repairDue, 0);
  }
}

/** After this time a plain store of another thread is visible. */
export const SETTLE_MS = 1;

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
 *
 * For the commit thread, which has just taken the lock: whether the writer stays out until the lock is
 * released. `pause` waits for the given milliseconds.
 */
export function revokeBias(words: Int32Array, pause: (milliseconds: number) => void): boolean {
  pause(SETTLE_MS);
  return Atomics.load(words, Word.appending) === 0;
}
