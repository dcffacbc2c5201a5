/**
 * Shares the event loop between long work and the program. All long work of a thread has one allowance: a slice in each turn of
 * the loop, which grows with the program's own turns and with urgency. See `docs/internals/long-work.md`.
 */
import { realTime } from './real-time.ts';

/** Work with the same `soon` shares an allowance. */
export interface SliceClock {
  readonly monotonicTime: () => number;
  readonly soon: (task: () => void) => void;
}

interface Waiter {
  readonly since: number;
  readonly urgency: number;
  readonly resume: () => void;
}

const SLICE_MS_MIN = 2;
const SLICE_MS_MAX = 32;
/** Of the program's turn, so that the work gets about a third of the thread, although it also waits for I/O. */
const TURN_SHARE = 3 / 5;
/** The most urgent work gets slices so many times as long. */
const URGENT_FACTOR = 4;
/** Work that was waiting for I/O sees only a part of a turn, so a long turn is forgotten gradually. */
const TURN_DECAY = 3 / 4;
/** One long turn may be a garbage collection, so the estimate at most doubles, and grows by this much more. */
const TURN_GROWTH_MS = 8;
/** A loop reads the clock once for so many items. */
export const ITEMS_PER_CHECK = 64;
/** The body of a loop may hold the thread for two such periods. While it is quick, the clock is read for only some of its runs. */
const BODY_MS = 8;
const QUICK_MS = 0.1;
const QUICK_BODIES = 8;

const REAL_CLOCK: SliceClock = { monotonicTime: realTime.now, soon: realTime.soon };
const allowances = new WeakMap<SliceClock['soon'], Allowance>();

/** The slices of one job. */
export class Slices {
  readonly #allowance: Allowance;
  #freeUntil: number;
  #checkedAt: number;
  #mustWait = false;
  #items = 0;
  #uncheckedBodies = 0;
  #bodyAt = -Infinity;
  /** When it last asked to be told of a turn of the event loop, and whether that is still to come. */
  #askedAt: number;
  #isTurnDue = false;

  /** For a call that is usually short, and then never waits: its first slice begins at once, and is its own. */
  constructor(clock: SliceClock = REAL_CLOCK) {
    let allowance = allowances.get(clock.soon);
    if (allowance === undefined) {
      allowance = new Allowance(clock.soon === realTime.soon ? REAL_CLOCK : clock);
      allowances.set(clock.soon, allowance);
    }
    this.#allowance = allowance;
    this.#checkedAt = this.#askedAt = allowance.now();
    this.#freeUntil = this.#checkedAt + SLICE_MS_MIN;
  }

  /** For work that is known to be long. It waits for its first slice too. */
  static ofLongWork(clock?: SliceClock): Slices {
    const slices = new this(clock);
    slices.#freeUntil = -Infinity;
    slices.#mustWait = true;
    return slices;
  }

  /** Whether it is time for a {@link pause}. A simulated clock that stands still gives a slice one step. */
  get isOver(): boolean {
    const allowance = this.#allowance;
    const before = this.#checkedAt;
    const now = (this.#checkedAt = allowance.now());
    if (now < this.#freeUntil) return false;
    // The slice may have been given to another layer of the same job.
    return this.#mustWait || now >= allowance.endsAt || now === before;
  }

  /** {@link isOver} after an item of a loop. */
  isOverAfterItem(): boolean {
    return (this.#items += 1) % ITEMS_PER_CHECK === 0 ? this.isOver : this.isOverAfterBody();
  }

  /** {@link isOver} within a step, if the program's loop body has held the thread for long. One that awaits I/O needs no pause. */
  isOverAfterBody(): boolean {
    if ((this.#uncheckedBodies -= 1) > 0) return false;
    const now = this.#allowance.now();
    this.#uncheckedBodies = now - this.#bodyAt < QUICK_MS ? QUICK_BODIES : 0;
    this.#bodyAt = now;
    if (now - this.#askedAt < BODY_MS) return false;
    if (this.#isTurnDue) return this.isOver;
    this.#askedAt = now;
    this.#isTurnDue = true;
    this.#allowance.soon(() => void (this.#isTurnDue = false));
    return false;
  }

  /** Lets the event loop run, and resolves in the job's next slice. `urgency` is from 0 to 1. */
  pause(urgency = 0): Promise<void> {
    const allowance = this.#allowance;
    return new Promise((resolve) => {
      const resume = (): void => {
        this.#mustWait = false;
        this.#checkedAt = allowance.now();
        resolve();
      };
      allowance.add({ since: this.#checkedAt, urgency, resume });
    });
  }

  /** Pauses if the slice is over. */
  afterStep(): Promise<void> | undefined {
    return this.isOver ? this.pause() : undefined;
  }
}

class Allowance {
  readonly now: () => number;
  readonly soon: SliceClock['soon'];
  endsAt = -Infinity;
  /** The serial number of the current slice. */
  #slice = 0;
  /** In the order of their arrival, so a job that has used up a slice comes last in the next. */
  readonly #waiters = new Set<Waiter>();
  #turnMs = 0;

  constructor({ monotonicTime, soon }: SliceClock) {
    this.now = monotonicTime;
    this.soon = soon;
  }

  add(waiter: Waiter): void {
    this.#waiters.add(waiter);
    this.#resumeOneSoon();
  }

  /**
   * Each waiter has a task, so the job before has run as far as it can when the next is resumed. The first task of a turn is the
   * only one that finds the slice in which it was queued.
   */
  #resumeOneSoon(): void {
    const queuedIn = this.#slice;
    this.soon(() => {
      if (queuedIn === this.#slice) this.#beginSlice();
      else if (this.now() >= this.endsAt) return this.#resumeOneSoon();
      const [first] = this.#waiters;
      this.#waiters.delete(first!);
      first!.resume();
    });
  }

  #beginSlice(): void {
    const now = this.now();
    let [since, urgency] = [now, 0];
    for (const waiter of this.#waiters) {
      since = Math.min(since, waiter.since);
      urgency = Math.max(urgency, Math.min(1, waiter.urgency));
    }
    // The loop does not sleep while a task is queued, so the program has used that time.
    const turnMsMax = Math.min(2 * this.#turnMs + TURN_GROWTH_MS, SLICE_MS_MAX / TURN_SHARE);
    const turnMs = Math.min(now - Math.max(since, this.endsAt), turnMsMax);
    this.#turnMs = Math.max(turnMs, this.#turnMs * TURN_DECAY);
    const usualMs = Math.max(SLICE_MS_MIN, this.#turnMs * TURN_SHARE);
    this.endsAt = now + Math.min(SLICE_MS_MAX, usualMs * (1 + (URGENT_FACTOR - 1) * urgency));
    this.#slice += 1;
  }
}
