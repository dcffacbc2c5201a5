/**
 * Decides whether a lone awaited write is synced on the calling thread. Handing a sync to another thread and back costs about as
 * much as a sync on a fast disk. But the event loop waits for an inline sync, so that is done only while syncs have been quick.
 */
import type { Environment } from '../base/environment.ts';

/** Syncs are inline while their moving average is below this. Those in the background count with their hand-off. */
const QUICK_MS = 0.75;
/** The average begins here, so that a few quick syncs come first. */
const FIRST_MS = 2 * QUICK_MS;
const WEIGHT = 1 / 8;
/** A single inline sync that takes so long shows a disk that stalls. It is not trusted again for a while. */
const SLOW_MS = 10;
const DISTRUST_MS = 60_000;

export class InlineSyncs {
  isAllowed: boolean;
  readonly #now: () => number;
  #averageMs = FIRST_MS;
  #trustedFrom = -Infinity;

  constructor(environment: Pick<Environment, 'monotonicTime'>, isAllowed: boolean) {
    this.#now = () => environment.monotonicTime();
    this.isAllowed = isAllowed;
  }

  /** Runs `commit` if the disk has been quick, and returns whether it has. */
  tryCommit(commit: () => void): boolean {
    if (this.#averageMs >= QUICK_MS) return false;
    const beganAt = this.#now();
    if (beganAt < this.#trustedFrom) return false;
    try {
      commit();
    } finally {
      if (this.noteSync(beganAt) >= SLOW_MS) this.#trustedFrom = this.#now() + DISTRUST_MS;
    }
    return true;
  }

  /** Records a durable commit that began at `beganAt`, in monotonic time, and has just ended. Returns how long it took. */
  noteSync(beganAt: number): number {
    const tookMs = this.#now() - beganAt;
    this.#averageMs += (Math.min(tookMs, SLOW_MS) - this.#averageMs) * WEIGHT;
    return tookMs;
  }
}
