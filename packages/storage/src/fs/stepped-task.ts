/**
 * The driver of background work. A task is a generator that yields after about a millisecond of work. It hands its syncs
 * to {@link StepSyncs}, so the same code serves a caller that blocks and one that lets the event loop run meanwhile.
 */
import { syncDirectory, syncDirectoryAsync, syncFile, syncFileAsync } from './checked-io.ts';
import type { File, Files } from './file-system.ts';

/** Yields `'commit'` before a step that makes the log durable, so that the caller can let the commit thread do that first. */
export type Task<Result = void> = Generator<'commit' | undefined, Result, undefined>;

/**
 * Runs a task step by step. After the task has ended, failed or was stopped, the next step begins it again.
 */
export class SteppedTask {
  readonly syncs: StepSyncs = new StepSyncs();
  /** Whether the next step makes the log durable. */
  commitsNext = false;
  readonly #begin: (syncs: StepSyncs) => Task;
  #steps: Task | undefined;

  constructor(begin: (syncs: StepSyncs) => Task) {
    this.#begin = begin;
  }

  /** Does the next step; false if the task has ended. */
  step(): boolean {
    const steps = this.#steps ?? this.#begin(this.syncs);
    this.#steps = undefined;
    this.commitsNext = false;
    const { done, value } = steps.next();
    if (done === true) return false;
    this.#steps = steps;
    this.commitsNext = value === 'commit';
    return true;
  }

  /**
   * Runs `step`, a call of {@link step}, with its syncs in the background. If there are any, it returns a promise, which
   * the next step has to wait for. A failed sync stops the task.
   */
  inBackground(step: () => boolean): boolean | Promise<boolean> {
    const result = this.syncs.run(step);
    if (typeof result === 'boolean') return result;
    return result.catch((error: unknown) => {
      this.stop();
      throw error;
    });
  }

  /** Ends the task at its current `yield`, which runs its `finally` blocks. */
  stop(): void {
    this.#steps?.return();
    this.#steps = undefined;
    this.commitsNext = false;
  }
}

/**
 * The syncs of a task. Either each step blocks on its own syncs, or the caller awaits them before the next
 * step.
 */
export class StepSyncs {
  /** Whether syncs may continue after the step. */
  canWait = false;
  #running: Promise<unknown>[] = [];

  get isRunning(): boolean {
    return this.#running.length > 0;
  }

  /** Runs a step that leaves its syncs to the background. Returns a promise if there are any, which rejects if one fails. */
  run<Result>(step: () => Result): Result | Promise<Result> {
    this.canWait = true;
    try {
      const result = step();
      return this.isRunning ? Promise.all(this.#running).then(() => result) : result;
    } catch (error) {
      // The failure that ended the step is the one to report.
      for (const sync of this.#running) sync.catch(() => undefined);
      throw error;
    } finally {
      this.canWait = false;
      this.#running = [];
    }
  }

  /** Adds a sync that the step has begun; `undefined` stands for one that is already done. */
  add(sync: Promise<unknown> | undefined): void {
    if (sync !== undefined) this.#running.push(sync);
  }

  file(file: File): void {
    if (this.canWait) this.add(syncFileAsync(file));
    else syncFile(file);
  }

  directory(fileSystem: Files, directory: string): void {
    if (this.canWait) this.add(syncDirectoryAsync(fileSystem, directory));
    else syncDirectory(fileSystem, directory);
  }
}
