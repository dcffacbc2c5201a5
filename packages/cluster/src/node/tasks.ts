/** The lifetime of a node: its timers and background tasks, which all end with it. */
import type { Environment } from '@htkv/engine';
import { InvariantError } from '@htkv/state';
import { Slices } from '@htkv/store/internal';

import { messageOf } from '../base/failure.ts';

type Timers = Pick<Environment, 'soon' | 'later' | 'monotonicTime' | 'systemTime'>;

/** How many failures in a row are reported; fewer are usual during an election. */
const FAILURES_REPORTED = 10;

export class Tasks {
  /** Resolves with the reason of {@link stop}. */
  readonly stopped: Promise<Error>;
  readonly warn: (message: string) => void;
  readonly #timers: Timers;
  readonly #slices: Slices;
  readonly #onStop = new Set<(reason: Error) => void>();
  #reason: Error | undefined;

  constructor(timers: Timers, warn: (message: string) => void) {
    this.#timers = timers;
    this.#slices = Slices.ofLongWork(timers);
    this.warn = warn;
    this.stopped = new Promise((resolve) => this.#onStop.add(resolve));
  }

  /** Why the node has stopped. It never continues: a new start repairs what can be repaired. */
  get reason(): Error | undefined {
    return this.#reason;
  }

  /** Stops the node. Only the first reason counts. */
  stop(reason: Error): void {
    if (this.#reason !== undefined) return;
    this.#reason = reason;
    for (const listener of this.#onStop) listener(reason);
  }

  throwIfStopped(): void {
    if (this.#reason !== undefined) throw this.#reason;
  }

  /** Monotonic milliseconds. */
  now(): number {
    return this.#timers.monotonicTime();
  }

  /** Milliseconds since the epoch, by this machine's clock. */
  systemTime(): number {
    return this.#timers.systemTime();
  }

  /** Lets the event loop run. */
  nextTurn(): Promise<void> {
    return new Promise((resolve) => this.#timers.soon(resolve));
  }

  /** Lets the event loop run if the slice of the node's long work is over. */
  async afterStep(): Promise<void> {
    await this.#slices.afterStep();
  }

  /** Resolves after `delayMs`, or as soon as `event` does. Rejects with the reason if the node stops. */
  sleep(delayMs: number, event?: Promise<void>): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const cancel = this.#timers.later(delayMs, resolve);
    void event?.then(resolve);
    return this.unlessStopped(promise).finally(cancel);
  }

  /** Settles as `promise` does, but rejects with the reason as soon as the node stops. */
  unlessStopped<Result>(promise: Promise<Result>): Promise<Result> {
    return new Promise<Result>((resolve, reject) => {
      if (this.#reason === undefined) this.#onStop.add(reject);
      else reject(this.#reason);
      void promise.then(resolve, reject).finally(() => this.#onStop.delete(reject));
    });
  }

  /** Runs `task` again and again, with pauses. A failure that lasts is reported once. */
  every(pauseMs: number, name: string, task: () => unknown): void {
    const repeat = async (): Promise<void> => {
      let failures = 0;
      while (this.#reason === undefined) {
        try {
          await this.sleep(pauseMs);
          await task();
          failures = 0;
        } catch (error) {
          failures += 1;
          if (error instanceof InvariantError) this.stop(error);
          if (failures === FAILURES_REPORTED && this.#reason === undefined) {
            this.warn(
              `the background task "${name}" keeps failing, and will be retried: ${messageOf(error)}`,
            );
          }
        }
      }
    };
    void repeat();
  }
}
