/**
 * A semaphore with a bounded FIFO queue: a limited number of tasks run, a limited number wait, and further ones are
 * refused.
 */

import { availableParallelism } from 'node:os';
import { CodedError } from '@htkv/base';
import { checkInteger } from '../keys/check-options.ts';

export interface WaitingLineOptions {
  /**
   * How many hashes are computed at the same time. Default: the number of cores, at most 3, so that one of the four
   * threads of the runtime's pool stays free for other work.
   */
  readonly atOnceMax?: number;
  /**
   * The maximum number of queued calls; further calls fail with `CRYPTO_BUSY`. The last call in a full queue
   * waits for `waitingMax` / `atOnceMax` hashes, so use a few dozen if responses are needed within seconds.
   * Default: 10,000.
   */
  readonly waitingMax?: number;
}

export const waitingLineOptions: readonly string[] = ['atOnceMax', 'waitingMax'];

export class WaitingLine {
  readonly #atOnceMax: number;
  readonly #waitingMax: number;
  readonly #waiting: (() => void)[] = [];
  /** Invariant: no call waits while this is below `#atOnceMax`. */
  #running = 0;

  constructor({
    atOnceMax = Math.min(3, availableParallelism()),
    waitingMax = 10_000,
  }: WaitingLineOptions = {}) {
    this.#atOnceMax = checkInteger('atOnceMax', atOnceMax, 1, 64);
    this.#waitingMax = checkInteger('waitingMax', waitingMax, 0, 1_000_000);
  }

  /**
   * Runs `work` when a slot is free. Rejects with `CRYPTO_BUSY` without running it if too many calls are
   * waiting.
   */
  async run<T>(work: () => Promise<T>): Promise<T> {
    if (this.#running < this.#atOnceMax) this.#running += 1;
    else await this.#wait();
    try {
      return await work();
    } finally {
      const next = this.#waiting.shift();
      // Pass the slot to the next call directly, so that no later call can take it in between.
      if (next === undefined) this.#running -= 1;
      else next();
    }
  }

  #wait(): Promise<void> {
    if (this.#waiting.length >= this.#waitingMax) {
      const message = `too many hashes are waiting (waitingMax: ${this.#waitingMax}); retry later`;
      throw new CodedError('CRYPTO_BUSY', message, { details: { waitingMax: this.#waitingMax } });
    }
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
    });
  }
}
