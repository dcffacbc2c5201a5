/** Named tasks that save periodically. A task first runs after one interval. */
import { errorCode } from '@htkv/state';
import { emitWarning, realTime } from '@htkv/store/internal';

export interface AutosaveState {
  /**
   * When the last snapshot was saved successfully, in milliseconds since the epoch; `undefined` before the
   * first.
   */
  readonly savedAt: number | undefined;
  /** The error of the last attempt, or `undefined` if it succeeded. */
  readonly failure: Error | undefined;
}

interface Task {
  readonly stopTimer: () => void;
  running: Promise<void>;
  isRunning: boolean;
  state: AutosaveState;
}

export class AutosaveTasks {
  readonly #tasks = new Map<string, Task>();
  #isClosed = false;

  get names(): string[] {
    return [...this.#tasks.keys()];
  }

  has(name: string): boolean {
    return this.#tasks.has(name);
  }

  stateOf(name: string): AutosaveState | undefined {
    const task = this.#tasks.get(name);
    return task && { ...task.state };
  }

  /** Starts a task, replacing one with the same name. It does not keep the process alive. */
  async start(name: string, intervalMs: number, save: () => Promise<void>): Promise<void> {
    // The storage may have closed while the file was checked.
    if (this.#isClosed) return;
    const stopped = this.stop(name);
    const stopTimer = realTime.every(intervalMs, () => this.#run(task, save));
    const state = { savedAt: undefined, failure: undefined };
    const task: Task = { stopTimer, running: Promise.resolve(), isRunning: false, state };
    this.#tasks.set(name, task);
    await stopped;
  }

  /** Resolves when a save that is under way has ended, with whether there was such a task. */
  async stop(name: string): Promise<boolean> {
    const task = this.#tasks.get(name);
    if (task === undefined) return false;
    task.stopTimer();
    this.#tasks.delete(name);
    await task.running;
    return true;
  }

  /** No task starts afterwards. */
  async stopAll(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(this.names.map((name) => this.stop(name)));
  }

  #run(task: Task, save: () => Promise<void>): void {
    if (task.isRunning) return;
    task.isRunning = true;
    task.running = save()
      .then(
        () => void (task.state = { savedAt: Date.now(), failure: undefined }),
        (failure: Error) => {
          const code = errorCode(failure);
          if (
            task.state.failure === undefined &&
            (code === 'NAMESPACES_SAVE_FAILED' || code === 'NAMESPACES_AUTOSAVE_FOREIGN')
          )
            emitWarning(code, `autosave failed and will be retried: ${failure.message}`);
          task.state = { ...task.state, failure };
        },
      )
      .finally(() => void (task.isRunning = false));
  }
}
