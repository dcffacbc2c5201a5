/**
 * The one rule for what becomes of tombstones and expired entries. The planner counts garbage by it, and the
 * evacuation of a segment and the expiry sweep act by it, so a pass never begins for space that it may not free.
 */
import { RecordType, type RecordHead } from '../format/record.ts';
import type { OldestSnapshot } from '../threads/snapshot-pins.ts';

/** How far the past can be given up. Times are milliseconds since the epoch. */
export interface Horizon {
  /** Entries that expired up to this time become tombstones. */
  readonly expiredBy: number;
  /** Keys that were deleted or expired up to this time are dropped. */
  readonly endedBy: number;
  /** The sequence of the oldest open snapshot; infinite without one. */
  readonly keptFrom: number;
}

/** What a step of an evacuation derives its {@link Horizon} from. Programs reach this type through `Compactor`. */
export interface Forgetting {
  readonly now: number;
  readonly tombstoneGraceMs: number;
  /** Whether the log has no older segment. */
  readonly isOldest: boolean;
  /** The sequence of the oldest open snapshot; infinite without one. */
  readonly keptFrom: number;
  /** When that snapshot was taken; absent without one. */
  readonly readAt?: number | undefined;
}

/** A tombstone or an entry with an expiry time; or the latest values of several. */
export interface Ending {
  readonly isTombstone: boolean;
  /** When the key was deleted, or expires. */
  readonly endsAt: number;
  readonly sequence: number;
}

/**
 * `replace`: a tombstone can take the place of the entry. `drop`: the key can also leave the index, once the log has no
 * older segment, from which a crash would bring back an earlier value.
 */
export type Fate = 'keep' | 'replace' | 'drop';

/**
 * An open snapshot reads at its own time. It cannot tell an entry that had expired by then from a tombstone, and a
 * replica that is filled from it needs the tombstones whose grace period had not ended by then.
 */
export function horizonAt(now: number, graceMs: number, snapshot: OldestSnapshot | undefined): Horizon {
  const readAt = snapshot?.takenAt ?? Infinity;
  return {
    expiredBy: Math.min(now - graceMs, readAt),
    endedBy: Math.min(now, readAt) - graceMs,
    keptFrom: snapshot?.sequence ?? Infinity,
  };
}

export function fateOf({ isTombstone, endsAt, sequence }: Ending, horizon: Horizon): Fate {
  // An older snapshot reaches its version of the key through this record.
  if (endsAt <= horizon.endedBy && sequence <= horizon.keptFrom) return 'drop';
  return !isTombstone && endsAt <= horizon.expiredBy ? 'replace' : 'keep';
}

/** An entry without an expiry time never ends. */
export function endingOf({ type, timestamp, expiresAt, sequence }: RecordHead): Ending {
  const isTombstone = type === RecordType.delete;
  return { isTombstone, endsAt: isTombstone ? timestamp : (expiresAt ?? Infinity), sequence };
}
