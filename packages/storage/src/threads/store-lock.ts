/**
 * The writer lock of a store that threads share: one thread at a time writes. Readers never take it.
 *
 * ```
 *                 0            free
 *       owner            owner is one more than the number of the holder's thread slot
 *       owner | WANTED   held, and threads may be waiting
 * ```
 *
 * A thread that finds the lock taken spins a little, then sets `WANTED` and sleeps. The holder wakes one
 * waiter when it releases the lock, and that thread takes it with `WANTED` set, since others may still be
 * waiting. If the holder died, as its thread slot shows, the next thread takes the lock over and learns that
 * a change may be half done.
 */
import { assert, CodedError } from '@htkv/base';

import { storeRelease } from './memory-order.ts';
import { Word } from './shared-memory.ts';
import type { ThreadSlots } from './thread-slots.ts';

const FREE = 0;
const WANTED = 0x40000000;

/** The lock is held for about a microsecond; going to sleep and waking up takes several. */
const SPINS = 1000;
/** How long a waiter sleeps before it checks whether the holder has died. */
const SLEEP_MS = 2;
/** How long a waiter sleeps before it asks the operating system about the holder. */
const LOOK_MS = 100;
/** How long the lock may be held; at most, the holder syncs files. */
const PATIENCE_MS = 60_000;

export class StoreLock {
  readonly #words: Int32Array;
  readonly #slots: ThreadSlots;
  readonly #self: number;

  /** `slot` is the number of this thread's slot. */
  constructor(words: Int32Array, slots: ThreadSlots, slot: number) {
    this.#words = words;
    this.#slots = slots;
    this.#self = slot + 1;
  }

  /**
   * Takes the lock, which this thread does not hold. True if it was taken over from a thread that died.
   * Throws `STORAGE_BUSY` after a minute.
   */
  acquire(): boolean {
    return this.tryAcquire() ? false : this.#acquireContended();
  }

  /** Takes the lock if it is free, or becomes free within a short spin. */
  tryAcquire(): boolean {
    const words = this.#words;
    if (Atomics.compareExchange(words, Word.lock, FREE, this.#self) === FREE) return true;
    for (let spin = 0; spin < SPINS; spin += 1) {
      if (Atomics.load(words, Word.lock) !== FREE) continue;
      if (Atomics.compareExchange(words, Word.lock, FREE, this.#self) === FREE) return true;
    }
    return false;
  }

  /** Whether this slot holds the lock. */
  get isHeldBySelf(): boolean {
    return (Atomics.load(this.#words, Word.lock) & ~WANTED) === this.#self;
  }

  /** Releases the lock with a plain store. Only for a store in which no thread ever sleeps for the lock. */
  releaseAlone(): void {
    storeRelease(this.#words, Word.lock, FREE);
  }

  release(): void {
    // Releases everything that was written under the lock.
    const held = Atomics.exchange(this.#words, Word.lock, FREE);
    assert((held & ~WANTED) === this.#self, 'a lock that is released is held');
    if ((held & WANTED) !== 0) Atomics.notify(this.#words, Word.lock, 1);
  }

  #acquireContended(): boolean {
    const words = this.#words;
    for (let slept = 0; ;) {
      const held = Atomics.load(words, Word.lock);
      if (held === FREE) {
        if (Atomics.compareExchange(words, Word.lock, FREE, this.#self | WANTED) === FREE) return false;
        continue;
      }
      const holder = (held & ~WANTED) - 1;
      if (this.#slots.isDead(holder)) {
        if (Atomics.compareExchange(words, Word.lock, held, this.#self | WANTED) === held) return true;
        continue;
      }
      if (held !== (held | WANTED)) {
        if (Atomics.compareExchange(words, Word.lock, held, held | WANTED) !== held) continue;
      }
      // Time counts only if the wait timed out: being woken shows that the store makes progress.
      if (Atomics.wait(words, Word.lock, held | WANTED, SLEEP_MS) === 'timed-out') slept += SLEEP_MS;
      // The threads that detect a dead holder may be blocked here too, so ask the system about it.
      if (slept % LOOK_MS === 0 && slept > 0) this.#slots.buryIfGone(holder);
      if (slept > PATIENCE_MS) throw busy();
    }
  }
}

function busy(): CodedError {
  return new CodedError(
    'STORAGE_BUSY',
    `timed out after ${PATIENCE_MS} ms waiting for another thread to release the writer lock; ` +
      'nothing was changed; check whether that thread is suspended or waiting for the disk',
    { details: { patienceMs: PATIENCE_MS } },
  );
}
