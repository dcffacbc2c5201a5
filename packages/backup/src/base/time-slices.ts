/**
 * Shares the event loop between a long job and the program. A slice is short while the program's turns are. Beside long
 * turns it grows with them, or the job would fall ever further behind a program that writes at full speed.
 */

const SLICE_MS_MIN = 2;
const SLICE_MS_MAX = 12;
/** Of the time that the program took after the last slice. */
const SHARE = 0.5;

export class TimeSlices {
  readonly #now: () => number;
  readonly #soon: (task: () => void) => void;
  #sliceMs = SLICE_MS_MIN;
  #begunAt = 0;

  constructor(now: () => number, soon: (task: () => void) => void) {
    this.#now = now;
    this.#soon = soon;
  }

  get isOver(): boolean {
    return this.#now() - this.#begunAt >= this.#sliceMs;
  }

  /** Begins a slice, after the job has waited for something else. */
  begin(): void {
    this.#begunAt = this.#now();
  }

  /** Lets the program run, and begins the next slice. */
  async next(): Promise<void> {
    const endedAt = this.#now();
    await new Promise<void>((resolve) => this.#soon(resolve));
    this.begin();
    this.#sliceMs = Math.min(SLICE_MS_MAX, Math.max(SLICE_MS_MIN, SHARE * (this.#begunAt - endedAt)));
  }
}
