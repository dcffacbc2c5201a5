/**
 * Keeps a resize from blocking the thread: how many keys are moved at a time depends on how long that takes
 * here.
 */

const KEYS_MIN = 8;
const KEYS_FIRST = 16;
const KEYS_MAX = 256;

/** The target duration of a step. Other work in the same turn of the event loop adds to it. */
const STEP_MS = 2;

export class Pace {
  /** How many keys to move in the next step. */
  keys: number = KEYS_FIRST;

  /** Adjusts {@link keys} after a step of `count` keys has taken `elapsedMs`. */
  note(count: number, elapsedMs: number): void {
    const fitting = elapsedMs === 0 ? KEYS_MAX : Math.floor((count * STEP_MS) / elapsedMs);
    this.keys = Math.min(KEYS_MAX, Math.max(KEYS_MIN, Math.min(fitting, 2 * this.keys)));
  }
}
