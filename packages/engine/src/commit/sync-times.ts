/**
 * Tracks how long syncs take, for the commit policy. Handing a sync to another thread and back costs about as much as a sync on
 * a fast disk. But a sync on the calling thread blocks the event loop, so that is allowed only while syncs are quick.
 */
import type { CommitPlan, CommitState } from './commit-policy.ts';

/** Syncs are quick while their moving average is below this. Those on the commit thread count with their hand-off. */
const QUICK_MS = 0.75;
/** The average begins here, so that a few quick syncs come first. */
const FIRST_MS = 2 * QUICK_MS;
const WEIGHT = 1 / 8;
/** A commit that takes this long shows a disk that stalls. */
const SLOW_MS = 10;
/** How long syncs stay off the calling thread after a slow inline one. */
const DISTRUST_MS = 60_000;

export class SyncTimes {
  /** The option `inlineSync`. */
  isAllowed: boolean;
  readonly #now: () => number;
  #averageMs = FIRST_MS;
  #wasSlow = false;
  #trustedFrom = -Infinity;

  /** `now` is a monotonic clock. */
  constructor(now: () => number, isAllowed: boolean) {
    this.#now = now;
    this.isAllowed = isAllowed;
  }

  get mayBlock(): CommitState['mayBlock'] {
    if (!this.isAllowed || this.#wasSlow || this.#now() < this.#trustedFrom) return 'never';
    return this.#averageMs < QUICK_MS ? 'always' : 'untilThreadRuns';
  }

  /** Records a small durable commit that began at `beganAt` and has just ended. */
  record(route: CommitPlan['route'], beganAt: number, isLoneWrite: boolean): void {
    const now = this.#now();
    const tookMs = now - beganAt;
    this.#wasSlow = tookMs >= SLOW_MS;
    if (isLoneWrite) this.#averageMs += (Math.min(tookMs, SLOW_MS) - this.#averageMs) * WEIGHT;
    if (this.#wasSlow && route === 'inline') this.#trustedFrom = now + DISTRUST_MS;
  }
}
