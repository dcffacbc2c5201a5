/** The interface of a queue of jobs. */
import type { Encoding, Encodings } from '@htkv/store';
import type { AnyTransaction } from '@htkv/store/internal';

import type { JobContext } from './attempt.ts';
import type { QueueCounts } from './tally.ts';

/** All but `encoding` apply to the workers of this object, and are not stored: a program that only adds jobs needs none. */
export interface QueueOptions<Data> {
  /** How often a job is begun before it becomes a dead letter; 3 unless given. */
  readonly attempts?: number | undefined;
  /** The wait after the first failure; it doubles after each further one, up to an hour. 1 second unless given. */
  readonly backoffMs?: number | undefined;
  /** Milliseconds after which the job of a worker that has died goes to another; from 100. 30 seconds unless given. */
  readonly leaseMs?: number | undefined;
  /** How the data of jobs is stored; JSON unless given. */
  readonly encoding?: Encoding<Data> | keyof Encodings | undefined;
}

export interface AddOptions {
  /** Milliseconds before the job may run. */
  readonly delay?: number | undefined;
  /** While a job with this id is in the queue, also as a dead letter, another is not added. Generated unless given. */
  readonly id?: string | undefined;
  /** Replaces the job with this `id`, if there is one. A running job is replaced when its attempt ends, and is not retried. */
  readonly replace?: boolean | undefined;
}

export interface AddedJob {
  readonly id: string;
  /** False if the queue has a job with that id already, or if a handler replaces its own job after another caller has replaced or cancelled it; then nothing has changed. */
  readonly added: boolean;
}

export interface WorkOptions {
  /** How many jobs the worker runs at a time; 1 unless given. */
  readonly concurrency?: number | undefined;
  /** After so many milliseconds an attempt fails with `COORDINATION_JOB_TIMEOUT`, and its signal aborts. No limit unless given. */
  readonly timeoutMs?: number | undefined;
  /**
   * Called for each failed attempt, and without a job for each failure of the store, after which the worker tries again. Unless it is
   * given, failures of the store and of last attempts are process warnings.
   */
  readonly onError?: ((error: unknown, job?: JobContext) => void) | undefined;
}

export interface QueueWorker extends AsyncDisposable {
  /**
   * Takes no more jobs, and resolves when the running ones have ended. After `timeoutMs` it aborts their signals and hands them back
   * to the queue, without counting the attempt. May be called again, and rejects only for an invalid `timeoutMs`.
   */
  close(options: { readonly timeoutMs?: number | undefined }): Promise<void>;
  /** Waits for the running jobs, however long they take. */
  close(): Promise<void>;
}

export interface DeadJob<Data> {
  readonly id: string;
  /** Throws when it is read, if the data is damaged or cannot be decoded. */
  readonly data: Data;
  /** 0 if a full namespace had no space for this and the error. */
  readonly attempts: number;
  /** The message of the last attempt's error and of its causes, cut to 2,000 characters. */
  readonly error: string;
  /** The first `code` among them, as text, cut to 100 characters. */
  readonly code: string | undefined;
  /** Milliseconds since the epoch. */
  readonly failedAt: number;
}

export interface DeadJobsOptions {
  /** 100 unless given. */
  readonly limit?: number | undefined;
  /** The id of the last job of the previous page. */
  readonly after?: string | undefined;
}

/** Jobs that run at least once. Wrong arguments are a `TypeError` or `RangeError`; otherwise calls reject as those of the store do. */
export interface Queue<Data> {
  /** Resolves when the job has the store's durability. */
  add(data: Data, options?: AddOptions): Promise<AddedJob>;
  /** Deletes a job; false if there is none with this id. A running job finishes its attempt, and does not run again. */
  cancel(id: string): Promise<boolean>;
  /** Changes jobs if and only if a transaction of the same store commits. That waits for the calls, which need not be awaited. */
  in(transaction: AnyTransaction): Pick<Queue<Data>, 'add' | 'cancel'>;
  /** Starts a worker, which keeps the process alive until it or the store is closed. A job is done when `handler` resolves. */
  work(handler: (data: Data, job: JobContext) => unknown, options?: WorkOptions): QueueWorker;
  counts(): Promise<QueueCounts>;
  /** A page of the jobs that have used up their attempts, in the order of their ids. */
  deadJobs(options?: DeadJobsOptions): Promise<DeadJob<Data>[]>;
  /** Gives a dead job all its attempts again; false if there is none with this id. */
  retry(id: string): Promise<boolean>;
  /** Deletes a dead job; false if there is none with this id. */
  discard(id: string): Promise<boolean>;
}
