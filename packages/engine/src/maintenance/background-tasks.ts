/**
 * The engine's background tasks. A task runs in steps and sleeps in between; its timer does not keep the
 * process alive.
 *
 * One rule for every error that a step throws:
 *
 * | error | result |
 * |---|---|
 * | expected: the writer lock is held, the device is full, a snapshot is being installed, the store was closed | the task tries again later |
 * | a failed assertion | reported, the task ends, and the store refuses writes until it is opened again |
 * | any other | reported in `stats().background`, and the task tries again later |
 */
import { errorCode } from '@htkv/state';
import type { LogStore } from '@htkv/storage/internal';
import { backOff } from '@htkv/store/internal';

import type { Environment } from '../base/environment.ts';

/** The wait after a step that failed, which doubles with each further failure in a row. */
const RETRY_MS = 1_000;
const RETRY_MS_MAX = 60_000;

const EXPECTED: ReadonlySet<string | undefined> = new Set([
  'STORAGE_BUSY',
  'STORAGE_NO_SPACE',
  'STORAGE_INCOMPLETE',
  'STORAGE_ENDED',
  'ENGINE_CLOSED',
]);

/** Errors of background tasks since the engine was opened. No call throws them. */
export interface BackgroundStats {
  readonly failures: number;
  readonly lastFailure: BackgroundFailure | undefined;
}

export interface BackgroundFailure {
  /** The task that failed, such as `'compaction'`. */
  readonly task: string;
  readonly code: string | undefined;
  readonly message: string;
  /** Milliseconds since the epoch. */
  readonly at: number;
}

/**
 * Runs one step of a task. Returns the milliseconds until the next one, `'retry'` to wait as after a failure,
 * or undefined to stop until the task is started again.
 */
export type Step = () => Rest | Promise<Rest>;
export type Rest = number | 'retry' | undefined;

export interface BackgroundTask {
  /**
   * Schedules the next step after `delayMs` (0: with `setImmediate`), unless the task is already scheduled or
   * running.
   */
  start(delayMs: number): void;
}

export class BackgroundTasks {
  /** Gets each error that is reported. */
  onFailure: ((error: unknown) => void) | undefined;
  readonly #store: Pick<LogStore, 'hasEnded' | 'poison' | 'endWriting'>;
  readonly #environment: Environment;
  readonly #cancels = new Set<() => void>();
  #isStopped = false;
  #failures = 0;
  #lastFailure: BackgroundFailure | undefined;

  constructor(store: Pick<LogStore, 'hasEnded' | 'poison' | 'endWriting'>, environment: Environment) {
    this.#store = store;
    this.#environment = environment;
  }

  get stats(): BackgroundStats {
    return { failures: this.#failures, lastFailure: this.#lastFailure };
  }

  get isRunning(): boolean {
    return !this.#isStopped && !this.#store.hasEnded;
  }

  /** Whether tasks may write: false once the store is closed or a failure has ended writing. */
  get canWrite(): boolean {
    return this.isRunning && this.#store.poison === undefined;
  }

  /** Registers a task; it first runs when it is started. */
  add(name: string, step: Step): BackgroundTask {
    let isUnderWay = false;
    let retryMs = RETRY_MS;
    const start = (delayMs: number): void => {
      if (isUnderWay || !this.isRunning) return;
      isUnderWay = true;
      this.#after(delayMs, () => void run());
    };
    const run = async (): Promise<void> => {
      let rest: Rest;
      try {
        const result = step();
        // Awaiting a plain value would let other code run before the next step is scheduled.
        rest = result instanceof Promise ? await result : result;
      } catch (error) {
        if (this.#report(name, error) === 'fatal') return;
        rest = 'retry';
      }
      isUnderWay = false;
      if (rest === undefined) return;
      start(rest === 'retry' ? retryMs : rest);
      retryMs = rest === 'retry' ? backOff(retryMs, RETRY_MS_MAX) : RETRY_MS;
    };
    return { start };
  }

  /** Stops all tasks: no further step begins. */
  stop(): void {
    this.#isStopped = true;
    for (const cancel of this.#cancels) cancel();
    this.#cancels.clear();
  }

  #after(delayMs: number, run: () => void): void {
    const runUnlessStopped = (): void => {
      if (this.isRunning) run();
    };
    if (delayMs === 0) return this.#environment.soon(runUnlessStopped);
    const cancel = this.#environment.whenever(delayMs, () => {
      this.#cancels.delete(cancel);
      runUnlessStopped();
    });
    this.#cancels.add(cancel);
  }

  #report(task: string, error: unknown): 'fatal' | 'passing' {
    const code = errorCode(error);
    if (EXPECTED.has(code)) return 'passing';
    const message = error instanceof Error ? error.message : String(error);
    this.#failures += 1;
    this.onFailure?.(error);
    this.#lastFailure = { task, code, message, at: this.#environment.systemTime() };
    if (code !== 'INVARIANT_VIOLATED') return 'passing';
    this.#store.endWriting(error);
    return 'fatal';
  }
}
