/**
 * The threads that have a store open, one slot each. Slot 0 belongs to the thread that opened the store; the
 * commit thread has a slot after all others, which is not counted.
 *
 * ```
 *   free -- claim --> live -- the thread leaves --> free
 *                       \-- its end is detected --> dead -- repaired --> free
 * ```
 *
 * The state includes the number of the claim, so that a late notice of a thread's end does not mark the next
 * thread in its slot as dead.
 */
import { CodedError } from '@htkv/base';

import { isSystemThreadGone } from '../fs/node-system-thread.ts';
import { THREAD_SLOT_WORDS, THREAD_SLOTS } from './shared-memory.ts';

/** Number of the claim, times 4, plus the state. */
const STATE = 0;
/** 1 while the thread waits for the next commit. */
const WAITING = 1;
/** Thread id in the operating system; 0 while unknown. */
const SYSTEM_THREAD = 2;
/** See `feed/reader-threads.ts`. */
export const READERS_WORD = 3;

const FREE = 0;
const LIVE = 1;
const DEAD = 2;
const STATE_BITS = 3;
const CLAIM_STEP = 4;

export class ThreadSlots {
  readonly #words: Int32Array;

  constructor(words: Int32Array) {
    this.#words = words;
  }

  /** Takes a free slot for a thread and returns its number. Throws `STORAGE_TOO_MANY_THREADS`. */
  claim(): number {
    for (let slot = 0; slot < THREAD_SLOTS; slot += 1) {
      const before = this.#state(slot);
      if ((before & STATE_BITS) !== FREE) continue;
      const after = (before + CLAIM_STEP) | LIVE;
      const found = Atomics.compareExchange(this.#words, slot * THREAD_SLOT_WORDS + STATE, before, after);
      if (found === before) return slot;
    }
    throw new CodedError(
      'STORAGE_TOO_MANY_THREADS',
      `too many threads have the store open (limit: ${THREAD_SLOTS}); close it in another thread first`,
      { details: { limit: THREAD_SLOTS } },
    );
  }

  /**
   * Claims a slot that is reserved for a succession of threads. The previous one is gone, and holds nothing.
   */
  renew(slot: number): void {
    const after = (this.claimOf(slot) + CLAIM_STEP) | LIVE;
    Atomics.store(this.#words, slot * THREAD_SLOT_WORDS + STATE, after);
  }

  /** Threads that have the store open, and dead ones whose slots are not free yet. */
  get count(): number {
    let count = 0;
    for (let slot = 0; slot < THREAD_SLOTS; slot += 1)
      if ((this.#state(slot) & STATE_BITS) !== FREE) count += 1;
    return count;
  }

  /** The claim number that {@link bury} takes; it identifies this claim of the slot. */
  claimOf(slot: number): number {
    return this.#state(slot) & ~STATE_BITS;
  }

  isDead(slot: number): boolean {
    return (this.#state(slot) & STATE_BITS) === DEAD;
  }

  /** Slots of threads that died. */
  get dead(): number[] {
    return Array.from({ length: THREAD_SLOTS }, (_, slot) => slot).filter((slot) => this.isDead(slot));
  }

  /** Marks the thread of a claim as dead. Does nothing if it had left, or is already marked. */
  bury(slot: number, claim: number): void {
    Atomics.compareExchange(this.#words, slot * THREAD_SLOT_WORDS + STATE, claim | LIVE, claim | DEAD);
  }

  noteSystemThread(slot: number, thread: number): void {
    Atomics.store(this.#words, slot * THREAD_SLOT_WORDS + SYSTEM_THREAD, thread);
  }

  /**
   * Marks the thread of a slot as dead if the operating system reports that it is gone. Returns whether it is
   * dead now.
   */
  buryIfGone(slot: number): boolean {
    const claim = this.claimOf(slot);
    const thread = Atomics.load(this.#words, slot * THREAD_SLOT_WORDS + SYSTEM_THREAD);
    if (isSystemThreadGone(thread)) this.bury(slot, claim);
    return this.isDead(slot);
  }

  /** Makes the slot free to be claimed again; its thread holds nothing any more. */
  free(slot: number): void {
    // Reset before the slot becomes free: with the old thread id, its next thread would be taken for dead.
    this.setWaiting(slot, false);
    this.noteSystemThread(slot, 0);
    Atomics.store(this.#words, slot * THREAD_SLOT_WORDS + READERS_WORD, 0);
    Atomics.store(this.#words, slot * THREAD_SLOT_WORDS + STATE, this.claimOf(slot) | FREE);
  }

  setWaiting(slot: number, isWaiting: boolean): void {
    Atomics.store(this.#words, slot * THREAD_SLOT_WORDS + WAITING, isWaiting ? 1 : 0);
  }

  isWaiting(slot: number): boolean {
    return Atomics.load(this.#words, slot * THREAD_SLOT_WORDS + WAITING) === 1;
  }

  #state(slot: number): number {
    return Atomics.load(this.#words, slot * THREAD_SLOT_WORDS + STATE);
  }
}
