/** What the engines of a thread have in common: they commit on the same event loop, and a caller's next write may go to any of them. */
import type { Environment } from '../base/environment.ts';

/** The share of the time for which stores without a commit thread may block the event loop. */
const BLOCKED_SHARE = 1 / 10;

const loops = new WeakMap<Environment['monotonicTime'], EventLoop>();

/** Its times are those of one clock, so an engine with another clock, as on a simulated machine, gets another. */
export function eventLoopOf({ monotonicTime }: Environment): EventLoop {
  if (!loops.has(monotonicTime)) loops.set(monotonicTime, new EventLoop());
  return loops.get(monotonicTime)!;
}

export class EventLoop {
  /** A turn is a scheduled commit for waiters, and the follow-up commits after it. */
  turn = 0;
  turnCommits = 0;
  turnBeganAt = 0;
  /** Whether the next write is that of the only caller that the last commit has resolved. */
  followsOne = false;
  /** When the syncs so far will have taken no more than their share of the time. */
  #repaidAt = -Infinity;

  beginTurn(now: number): void {
    this.turn += 1;
    this.turnCommits = 0;
    this.turnBeganAt = now;
  }

  /** Counts a sync that a commit thread would have kept off the event loop. */
  noteBlocked(beganAt: number, tookMs: number): void {
    this.#repaidAt = Math.max(this.#repaidAt, beganAt) + tookMs / BLOCKED_SHARE;
  }

  /** How much longer than their share these syncs have taken. */
  excessMs(now: number): number {
    return (this.#repaidAt - now) * BLOCKED_SHARE;
  }
}
