/** Lets the event loop run between parts of a long job. */
import { setImmediate } from 'node:timers/promises';

const SLICE_MS = 5;

export class Slices {
  #begun = performance.now();

  /** Whether it is time for a {@link pause}. */
  get isOver(): boolean {
    return performance.now() - this.#begun >= SLICE_MS;
  }

  /** Lets the event loop run, and begins the next slice. */
  async pause(): Promise<void> {
    await setImmediate();
    this.#begun = performance.now();
  }
}
