/** The scrubber: repeats the check that `verify` makes, in the background and at a limited rate. */
import type { LogStore, StoreCheck, VerifyReport } from '@htkv/storage';

import type { Environment } from '../base/environment.ts';
import type { BackgroundTask, BackgroundTasks } from './background-tasks.ts';

/** Progress and results of the scrubber. */
export interface ScrubStats {
  /** Completed passes over the whole store since it was opened. */
  readonly passes: number;
  /** Bytes that the running pass has checked; undefined between two passes. */
  readonly runningBytes: number | undefined;
  /** What the last pass found, and when it ended, in milliseconds since the epoch. */
  readonly lastPass: (VerifyReport & { readonly finishedAt: number }) | undefined;
}

export interface ScrubOptions {
  /** Time between two passes in milliseconds; 0 for no passes. */
  readonly scrubIntervalMs: number;
  readonly scrubBytesPerSecond: number;
}

export class Scrubber {
  readonly #store: LogStore;
  readonly #environment: Environment;
  readonly #options: ScrubOptions;
  readonly #task: BackgroundTask;
  #check: StoreCheck | undefined;
  #runningBytes = 0;
  #passes = 0;
  #lastPass: ScrubStats['lastPass'];

  constructor(store: LogStore, environment: Environment, tasks: BackgroundTasks, options: ScrubOptions) {
    this.#store = store;
    this.#environment = environment;
    this.#options = options;
    this.#task = tasks.add('scrub', () => this.#step());
  }

  get stats(): ScrubStats {
    const runningBytes = this.#check === undefined ? undefined : this.#runningBytes;
    return { passes: this.#passes, runningBytes, lastPass: this.#lastPass };
  }

  /** Schedules the first pass after one interval. */
  start(): void {
    if (this.#options.scrubIntervalMs > 0) this.#task.start(this.#options.scrubIntervalMs);
  }

  /** Closes the files of the running pass. Idempotent. */
  close(): void {
    this.#check?.stop();
    this.#check = undefined;
  }

  #step(): number {
    if (this.#check === undefined) {
      this.#check = this.#store.check();
      this.#runningBytes = 0;
    }
    const progress = this.#check.step();
    if (progress === undefined) {
      this.#finish(this.#check.report);
      return this.#options.scrubIntervalMs;
    }
    const bytes = progress.bytesChecked - this.#runningBytes;
    this.#runningBytes = progress.bytesChecked;
    // At least a millisecond, because without any the next step would keep the process alive.
    return Math.max(1, Math.ceil((bytes * 1000) / this.#options.scrubBytesPerSecond));
  }

  /** `report` is undefined if a step has failed. */
  #finish(report: VerifyReport | undefined): void {
    this.close();
    if (report === undefined) return;
    this.#passes += 1;
    this.#lastPass = { ...report, finishedAt: this.#environment.systemTime() };
  }
}
