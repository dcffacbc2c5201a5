/** Whether an engine is open, and the asynchronous calls for which its `close` waits. */
import type { LogStore } from '@htkv/storage/internal';

import type { Environment } from './environment.ts';
import { engineClosed } from './failure.ts';

/** How long `close` waits, so that a function that hangs does not keep a service from ending. */
const CLOSE_TIMEOUT_MS = 5_000;

export class Lifetime {
  /** Whether this thread has closed the engine. */
  isClosed = false;
  /** @internal Each completes a read that is between two slices, and removes itself. */
  readonly longReads: Set<() => void> = new Set();
  readonly #store: LogStore;
  readonly #calls = new Set<Promise<unknown>>();

  constructor(store: LogStore) {
    this.#store = store;
  }

  /** False once the engine is closed, by this thread or by the one that opened the store. */
  isOpen(): boolean {
    return !this.isClosed && !this.#store.hasEnded;
  }

  /** Throws `ENGINE_CLOSED`, and `STORAGE_INCOMPLETE` while a snapshot is being installed. */
  requireOpen(): void {
    if (this.isClosed || this.#store.hasEnded) throw engineClosed();
    this.#store.install.requireNone();
  }

  get hasPendingCalls(): boolean {
    return this.#calls.size > 0;
  }

  /** Registers a call until it has settled, and returns it. */
  track<Result>(call: Promise<Result>): Promise<Result> {
    const forget = (): void => void this.#calls.delete(call);
    this.#calls.add(call);
    call.then(forget, forget);
    return call;
  }

  /** Resolves when all calls that are pending now have settled, or when the time limit has passed. */
  async drain(startTimer: Environment['later']): Promise<void> {
    const calls = [...this.#calls];
    const { promise: timeout, resolve } = Promise.withResolvers<void>();
    const cancel = startTimer(CLOSE_TIMEOUT_MS, resolve);
    await Promise.race([Promise.allSettled(calls), timeout]);
    cancel();
    for (const call of calls) this.#calls.delete(call);
  }
}
