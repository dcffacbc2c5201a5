/** A thread that answers requests beside the main one, as the main one sees it. If it dies, another one takes its place. */
import { setTimeout as delay } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';

import type { DurationFigures } from '../counts/request-durations.ts';
import type { SharedCounts } from '../counts/shared-counts.ts';
import type { Message, Order, ThreadData } from './http-thread.ts';

/** So that a thread which always dies does not take all the time of the processor. */
const REPLACE_MS = 1000;

export interface ThreadStart {
  /** The module that the thread runs; it calls `runServer`. */
  readonly program: URL;
  readonly data: ThreadData;
  readonly counts: SharedCounts;
  /** Is told when a thread dies. */
  readonly warn: (message: string) => void;
}

export class OtherThread {
  readonly #start: ThreadStart;
  readonly #listening = Promise.withResolvers<void>();
  /** Undefined while it is replaced. */
  #worker: Worker | undefined;
  #isStopping = false;
  /** What the threads before the present one have told, and what that one has told last. */
  readonly #past: DurationFigures = [];
  #latest: DurationFigures = [];
  /** Resolves when the thread has told its durations, or has died. */
  #telling: PromiseWithResolvers<void> | undefined;

  constructor(start: ThreadStart) {
    this.#start = start;
    this.#begin();
  }

  /** Resolves when it listens. Rejects if the first thread in this place dies before. */
  get listening(): Promise<void> {
    return this.#listening.promise;
  }

  /** Of all requests that were answered in this place. What a thread had not told when it died is missing. */
  async durations(): Promise<DurationFigures> {
    if (this.#worker !== undefined && this.#telling === undefined) {
      this.#telling = Promise.withResolvers();
      this.#worker.postMessage('tellDurations' satisfies Order);
    }
    await this.#telling?.promise;
    return [...this.#past, ...this.#latest];
  }

  /** Resolves when its requests are answered and it has ended. */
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
    worker.on('message', (message: Message) => this.#hear(message));
    worker.once('error', (error) => {
      this.#listening.reject(error);
      warn(`a thread that answers requests has died: ${(error as Error).message}`);
    });
    worker.once('exit', () => void this.#replace());
    this.#worker = worker;
  }

  #hear(message: Message): void {
    if (message === 'ready') {
      this.#listening.resolve();
      return;
    }
    this.#latest = message;
    this.#endTelling();
  }

  async #replace(): Promise<void> {
    const { counts, data } = this.#start;
    this.#worker = undefined;
    counts.releaseThread(data.thread);
    this.#past.push(...this.#latest);
    this.#latest = [];
    this.#endTelling();
    this.#listening.reject(new Error('a thread has ended before it could answer requests'));
    await delay(REPLACE_MS, undefined, { ref: false });
    if (!this.#isStopping) this.#begin();
  }

  #endTelling(): void {
    this.#telling?.resolve();
    this.#telling = undefined;
  }
}
