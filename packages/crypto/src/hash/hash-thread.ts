/**
 * A worker thread that computes hashes, one job at a time.
 *
 * It only keeps the process alive while it has a job. Once it has ended, for whatever reason, it cannot be used
 * again.
 */

import { Worker } from 'node:worker_threads';
import { assert, CodedError } from '@htkv/base';
import type { HashJob, HashResult } from './hash-job.ts';

/**
 * The program of the thread: its source file, or in the published package the code itself, so that every bundler
 * includes it.
 */
const program: URL | string = new URL('./hash-worker.ts', import.meta.url);

/**
 * Options of the process, such as --input-type or --import, also in NODE_OPTIONS, may keep a thread from starting, so
 * published code starts without them. Sources may need them to run at all.
 */
const WORKER_OPTIONS = { execArgv: [], ...(typeof program === 'string' && { eval: true, env: {} }) };

interface Pending {
  readonly resolve: (result: HashResult) => void;
  readonly reject: (error: Error) => void;
}

export class HashThread {
  readonly #worker: Worker;
  #pending: Pending | undefined;
  #isGone = false;

  constructor() {
    this.#worker = new Worker(program, {
      ...WORKER_OPTIONS,
      name: 'htkv-hash',
    });
    this.#worker.unref();
    this.#worker.on('message', (result: HashResult) => this.#take()?.resolve(result));
    this.#worker.on('error', (error) => this.#handleExit(error));
    this.#worker.on('exit', () => this.#handleExit(undefined));
  }

  get isGone(): boolean {
    return this.#isGone;
  }

  /** The thread must be idle. Rejects with `CRYPTO_HASHER_FAILED` if the thread ends. */
  async compute(job: HashJob): Promise<HashResult> {
    assert(this.#pending === undefined, 'a hash thread has one job at a time');
    if (this.#isGone) throw failed(undefined);
    return await new Promise((resolve, reject) => {
      this.#pending = { resolve, reject };
      this.#worker.ref();
      this.#worker.postMessage(job);
    });
  }

  /** Ends the thread and fails its job. */
  async terminate(): Promise<void> {
    await this.#worker.terminate();
  }

  #take(): Pending | undefined {
    const pending = this.#pending;
    this.#pending = undefined;
    this.#worker.unref();
    return pending;
  }

  #handleExit(cause: unknown): void {
    this.#isGone = true;
    this.#take()?.reject(failed(cause));
  }
}

function failed(cause: unknown): CodedError {
  return new CodedError(
    'CRYPTO_HASHER_FAILED',
    'the hashing thread exited before it returned a result; retry',
    { cause },
  );
}
