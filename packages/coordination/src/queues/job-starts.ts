/**
 * The last step before a handler: reads the data of a job, and whether the job was replaced or cancelled since its claim. Jobs that
 * start at about the same time share a read. One read is under way at a time, so jobs start in the order in which they ask.
 */
import type { KvStore } from '@htkv/store';

import { JOBS_PER_COMMIT } from './shared-finishes.ts';

/** The data of a job; undefined if that was deleted. */
export type Start = Uint8Array | undefined | 'superseded';

/** The keys of a claimed job in the store below the view, encoded once for its start and its finish. */
export interface JobKeys {
  readonly running: Uint8Array;
  readonly data: Uint8Array;
  readonly next: Uint8Array;
}

interface Request {
  readonly job: JobKeys;
  readonly resolve: (start: Start) => void;
  readonly reject: (error: unknown) => void;
}

export class JobStarts {
  readonly #whole: KvStore;
  readonly #waiting: Request[] = [];
  #isReading = false;

  constructor(whole: KvStore) {
    this.#whole = whole;
  }

  /** The job's claim must be stored, because until then a replica may still have an earlier job with its id. */
  read(job: JobKeys): Promise<Start> {
    if (!this.#isReading) void this.#readAll();
    return new Promise((resolve, reject) => this.#waiting.push({ job, resolve, reject }));
  }

  async #readAll(): Promise<void> {
    this.#isReading = true;
    await Promise.resolve();
    while (this.#waiting.length > 0) {
      const requests = this.#waiting.splice(0, JOBS_PER_COMMIT);
      try {
        await this.#answer(requests);
      } catch {
        // The error may concern only one of the jobs.
        for (const request of requests) await this.#answer([request]).catch(request.reject);
      }
    }
    this.#isReading = false;
  }

  async #answer(requests: readonly Request[]): Promise<void> {
    const keys: Uint8Array[] = [];
    for (const { job } of requests) keys.push(job.data, job.next);
    const values = await this.#whole.getMany(keys);
    requests.forEach(({ resolve }, index) =>
      resolve(values[2 * index + 1] === undefined ? values[2 * index] : 'superseded'),
    );
  }
}
