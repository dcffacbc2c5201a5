/** The main thread's handle on a worker that handles requests. A worker that dies is replaced. */
import { setTimeout as delay } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';

import type { DurationFigures } from '../counts/request-durations.ts';
import type { SharedCounts } from '../counts/shared-counts.ts';
import type { Message, Order, ThreadData } from './http-thread.ts';

/** The delay before a restart, so that a worker that always dies does not use all the CPU. */
const REPLACE_MS = 1000;

export interface ThreadStart {
  /** The module that the thread runs; it calls `runServer`. */
  readonly program: URL;
  readonly data: ThreadData;
  readonly counts: SharedCounts;
  /** Called when the worker dies. */
  readonly warn: (message: string) => void;
}

export class OtherThread {
  readonly #start: ThreadStart;
  readonly #listening = Promise.withResolvers<void>();
  /** Undefined while it is replaced. */
  #worker: Worker | undefined;
  #isStopping = false;
  /** The durations that earlier workers reported, and the current worker's last report. */
  readonly #past: DurationFigures = [];
  #latest: DurationFigures = [];
  /** Resolves when the thread has reported its durations, or has died. */
  #reporting: PromiseWithResolvers<void> | undefined;

  constructor(start: ThreadStart) {
    this.#start = start;
    this.#begin();
  }

  /** Resolves when the worker listens. Rejects if the first worker dies before that. */
  get listening(): Promise<void> {
    return this.#listening.promise;
  }

  /**
   * The request durations of this worker and its predecessors. Those that a worker had not reported when it
   * died are missing.
   */
  async durations(): Promise<DurationFigures> {
    if (this.#worker !== undefined && this.#reporting === undefined) {
      this.#reporting = Promise.withResolvers();
      this.#worker.postMessage('reportDurations' satisfies Order);
    }
    await this.#reporting?.promise;
    return [...this.#past, ...this.#latest];
  }

  /** Resolves when the worker has completed its requests and exited. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    const worker = this.#worker;
    if (worker === undefined) return;
    await new Promise((resolve) => {
      worker.once('exit', resolve);
      worker.postMessage('stop' satisfies Order);
    });
  }

  #begin(): void {
    const { program, data, warn } = this.#start;
    const worker = new Worker(program, { workerData: data, name: 'htkv-http' });
    worker.on('message', (message: Message) => this.#onMessage(message));
    worker.once('error', (error) => {
      this.#listening.reject(error);
      warn(`an HTTP thread has died: ${(error as Error).message}`);
    });
    worker.once('exit', () => void this.#replace());
    this.#worker = worker;
  }

  #onMessage(message: Message): void {
    if (message === 'ready') {
      this.#listening.resolve();
      return;
    }
    this.#latest = message;
    this.#endReporting();
  }

  async #replace(): Promise<void> {
    const { counts, data } = this.#start;
    this.#worker = undefined;
    counts.releaseThread(data.thread);
    this.#past.push(...this.#latest);
    this.#latest = [];
    this.#endReporting();
    this.#listening.reject(new Error('an HTTP thread exited during startup'));
    await delay(REPLACE_MS, undefined, { ref: false });
    if (!this.#isStopping) this.#begin();
  }

  #endReporting(): void {
    this.#reporting?.resolve();
    this.#reporting = undefined;
  }
}
