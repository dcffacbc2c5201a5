/**
 * Where sequences and versions continue in a store that was restored, or has left its cluster. The original may have got further,
 * and its fencing tokens and positions must not come to mean other writes.
 */

export interface Counters {
  readonly sequence: number;
  readonly version: number;
}

/** No write may follow the mark of a replica, so its restore leaves this as JSON in {@link RESTORED_REPLICA_FILE}. */
export interface RestoredReplica extends Counters {
  /** For the record of the continuous backup. */
  readonly note: unknown;
}

export const RESTORED_REPLICA_FILE = '.restored';

/** The margin if the clock cannot tell how far the original has got. */
const SKIP_MIN = 2 ** 32;
/** Faster than any store is written, so that a later restore of the same state starts higher. */
const SKIP_PER_MS = 2000;
const SKIP_SINCE = Date.UTC(2026, 0);

/** Counters above all that stores can have reached by `now`, if they had `used` at `time`. */
export function countersAfter(used: readonly Counters[], time: number, now: number): Counters {
  const growthSince = (start: number): number =>
    SKIP_PER_MS * Math.max(0, Math.floor(now - Math.max(start, SKIP_SINCE)));
  const after = (name: keyof Counters): number => {
    const last = Math.max(...used.map((each) => each[name]));
    const [reachable, byClock] = [last + growthSince(time), growthSince(0)];
    // A margin would put it ahead of the clock, and so above a later restore of an older state.
    if (now > time && reachable <= byClock) return byClock;
    return Math.min(Number.MAX_SAFE_INTEGER, Math.max(reachable + SKIP_MIN, byClock));
  };
  return { sequence: after('sequence'), version: after('version') };
}
