/**
 * The clock and the event loop of a simulation. Tasks run one at a time in the order of their times, and all promises settle
 * between two of them, so a run follows from its seed alone, and minutes take milliseconds.
 */
import { setImmediate } from 'node:timers/promises';

interface Task {
  readonly at: number;
  readonly run: () => void;
}

const EPOCH_MS = 1_800_000_000_000;
/** A turn of the event loop takes this long, so that a loop of them cannot stop the clock. */
const TURN_MS = 1 / 64;
/** A wait that takes longer is a hang. */
const PATIENCE_MS = 30 * 60_000;

export class VirtualTime {
  #now = 0;
  /** The last to run comes first. */
  readonly #tasks: Task[] = [];

  readonly monotonicTime = (): number => this.#now;
  readonly systemTime = (): number => EPOCH_MS + Math.floor(this.#now);
  readonly soon = (run: () => void): void => void this.later(TURN_MS, run);

  readonly later = (delayMs: number, run: () => void): (() => void) => {
    const task: Task = { at: this.#now + Math.max(TURN_MS, delayMs), run };
    this.#tasks.splice(this.#tasks.findLastIndex(({ at }) => at > task.at) + 1, 0, task);
    return () => {
      const index = this.#tasks.indexOf(task);
      if (index >= 0) this.#tasks.splice(index, 1);
    };
  };

  sleep(delayMs: number): Promise<void> {
    return new Promise((resolve) => void this.later(delayMs, resolve));
  }

  async until(isReached: () => boolean | Promise<boolean>): Promise<void> {
    while (!(await isReached())) await this.sleep(100);
  }

  /** Runs tasks until `body` has settled. */
  async run<Result>(body: () => Promise<Result>): Promise<Result> {
    let isSettled = false;
    const result = body().finally(() => (isSettled = true));
    result.catch(() => {});
    for (const limit = this.#now + PATIENCE_MS; ;) {
      await setImmediate();
      if (isSettled) return result;
      const task = this.#tasks.pop();
      // Ranges of an engine yield to the real event loop.
      if (task === undefined) continue;
      if (task.at > limit) throw new Error('expected the simulation to end within half an hour of its time');
      this.#now = task.at;
      task.run();
    }
  }
}
