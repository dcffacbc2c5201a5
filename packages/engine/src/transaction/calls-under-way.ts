/** Pending asynchronous calls, for which `close` waits, and the locks that they take. */
import type { Environment } from '../base/environment.ts';
import { KeyLocks } from './key-locks.ts';

/** How long `close` waits, so that a function that hangs does not keep a service from ending. */
const CLOSE_TIMEOUT_MS = 5_000;

export class CallsUnderWay {
  readonly locks: KeyLocks;
  readonly #later: Environment['later'];
  readonly #calls = new Set<Promise<unknown>>();

  constructor(later: Environment['later']) {
    this.locks = new KeyLocks(later);
    this.#later = later;
  }

  get count(): number {
    return this.#calls.size;
  }

  /** Registers a call until it has settled, and returns it. */
  add<Result>(call: Promise<Result>): Promise<Result> {
    const forget = (): void => void this.#calls.delete(call);
    this.#calls.add(call);
    call.then(forget, forget);
    return call;
  }

  /** Resolves when all calls that are pending now have settled, or when the time limit has passed. */
  async settled(): Promise<void> {
    const calls = [...this.#calls];
    const { promise: timeout, resolve } = Promise.withResolvers<void>();
    const cancel = this.#later(CLOSE_TIMEOUT_MS, resolve);
    await Promise.race([Promise.allSettled(calls), timeout]);
    cancel();
    for (const call of calls) this.#calls.delete(call);
  }
}
