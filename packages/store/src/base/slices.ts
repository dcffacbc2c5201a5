/** Lets the event loop run between parts of a long job. */
import { realTime } from './real-time.ts';

const SLICE_MS = 5;

export class Slices {
  #begun = realTime.now();

  /** Whether it is time for a {@link pause}. */
  get isOver(): boolean {
    return realTime.now() - this.#begun >= SLICE_MS;
  }

  /** Lets the event loop run, and begins the next slice. */
  async pause(): Promise<void> {
    await realTime.nextTurn();
    this.#begun = realTime.now();
  }
}
