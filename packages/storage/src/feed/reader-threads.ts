/**
 * Lets a thread that compacts ask the other threads to read the log first. Each thread has one word:
 *
 * ```
 * none -- it opens a reader --> reading -- ask --> asked -- it has read --> reading
 * ```
 *
 * A blocked thread stays `asked`, so it is waited for only once.
 */
import { THREAD_SLOT_WORDS, THREAD_SLOTS } from '../threads/shared-memory.ts';
import type { ThreadContext } from '../threads/thread-context.ts';
import { READERS_WORD } from '../threads/thread-slots.ts';

const NONE = 0;
const READING = 1;
const ASKED = 2;

export class ReaderThreads {
  readonly #context: ThreadContext;
  readonly #words: Int32Array;

  constructor(context: ThreadContext) {
    this.#context = context;
    this.#words = context.shared.threadSlots;
  }

  get isAsked(): boolean {
    return this.#isAsked(this.#context.slot);
  }

  /** States whether this thread has readers, which also answers a request. */
  announce(hasReaders: boolean): void {
    Atomics.store(this.#words, wordOf(this.#context.slot), hasReaders ? READING : NONE);
  }

  /** Asks through the signal of the log. Returns a function that tells whether all threads have answered. */
  ask(): () => boolean {
    const asked: number[] = [];
    for (let slot = 0; slot < THREAD_SLOTS; slot += 1) {
      if (slot === this.#context.slot) continue;
      if (Atomics.compareExchange(this.#words, wordOf(slot), READING, ASKED) === READING) asked.push(slot);
    }
    if (asked.length > 0) this.#context.signal.notify();
    return () => !asked.some((slot) => this.#isAsked(slot));
  }

  #isAsked(slot: number): boolean {
    return Atomics.load(this.#words, wordOf(slot)) === ASKED;
  }
}

function wordOf(slot: number): number {
  return slot * THREAD_SLOT_WORDS + READERS_WORD;
}
