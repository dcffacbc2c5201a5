/**
 * What compaction has to keep: tombstones, expired entries, and history for the readers of the log.
 *
 * There is one rule for tombstones and expired entries. The planner counts garbage by it, and the
 * evacuation of a segment and the expiry sweep act by it, so a pass never begins for space that it may not free.
 */
import { RecordType, type RecordHead } from '../format/record.ts';
import type { OldestSnapshot } from '../threads/snapshot-pins.ts';
import type { Segment } from '../segment/segment.ts';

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

/**
 * The end of a key's life: a tombstone, or an entry with an expiry time. For a cohort, the latest values of
 * its records.
 */
export interface Ending {
  readonly isTombstone: boolean;
  /** When the key was deleted, or expires. */
  readonly endsAt: number;
  readonly sequence: number;
}

/**
 * `replace`: a tombstone can replace the entry. `drop`: the key can also leave the index, once the log has no
 * older segment, from which a crash would bring back an earlier value.
 */
export type Fate = 'keep' | 'replace' | 'drop';

/**
 * The horizon at `now`. An open snapshot reads at its own time. It cannot distinguish an entry that had
 * expired by then from a tombstone, and a replica that installs it needs the tombstones whose grace period
 * had not ended by then.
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

/** When a record ends; an entry without an expiry time never does. */
export function endingOf({ type, timestamp, expiresAt, sequence }: RecordHead): Ending {
  const isTombstone = type === RecordType.delete;
  return { isTombstone, endsAt: isTombstone ? timestamp : (expiresAt ?? Infinity), sequence };
}

/** The history that is kept for readers of the log. Times are milliseconds since the epoch. */
export interface History {
  readonly now: number;
  /** Writes up to this time are too old. */
  readonly since: number;
  /** The first write that is kept; infinite for none. */
  readonly fromSequence: number;
  /** What its segments take of the allowance, and what they leave for separate values. */
  readonly bytes: number;
  readonly bytesLeft: number;
}

type DatedSegment = Pick<Segment, 'bytes' | 'createdAt' | 'firstSequence' | 'lastSequence'>;

/**
 * The newest part of the log, which compaction leaves to readers that follow it, unless it is forced.
 * Removing a segment ends the history before it too, so history is always a suffix of the log. A segment's
 * writes are older than the next segment, whose header has its time: nothing else has to survive a restart.
 *
 * Keeps the writes of the last `historyMs` that are within the last `bytesMax` of the log, by whole segments. Those up
 * to `compactedSequence` are lost already. O(segments).
 */
export function historyOf(
  log: readonly DatedSegment[],
  { now, historyMs, bytesMax, compactedSequence }: HistoryTerms,
): History {
  const since = now - historyMs;
  let fromSequence = Infinity;
  let bytesLeft = bytesMax;
  for (let index = log.length - 1; index >= 0 && bytesLeft > 0; index -= 1) {
    const { bytes, createdAt, firstSequence } = log[index]!;
    fromSequence = Math.max(firstSequence, compactedSequence + 1);
    bytesLeft = Math.max(0, bytesLeft - bytes);
    // A time in the future is from before a reset of the clock, and would keep the older segments until it has come.
    if (createdAt <= since || createdAt > now) {
      // A segment that begins with copies which recovery has rewritten shares their sequence with an older one.
      for (const older of log.slice(0, index)) fromSequence = Math.max(fromSequence, older.lastSequence + 1);
      break;
    }
  }
  return { now, since, fromSequence, bytes: bytesMax - bytesLeft, bytesLeft };
}

/** The writes that a backup has yet to ship. They are kept at any age, also by a forced pass. */
export type HeldHistory = Omit<History, 'now' | 'since'>;

/**
 * The writes from `fromSequence` on; undefined if their segments exceed `bytesMax`. A backup that lacks one of them needs a
 * new snapshot, so a part is of no use, and a backup that never runs again holds nothing for ever. O(segments).
 */
export function heldHistoryOf(
  log: readonly Segment[],
  fromSequence: number,
  bytesMax: number,
): HeldHistory | undefined {
  let bytes = 0;
  for (const segment of log) if (holdsHistory(segment, { fromSequence })) bytes += segment.bytes;
  return bytes < bytesMax ? { fromSequence, bytes, bytesLeft: bytesMax - bytes } : undefined;
}

export interface HistoryTerms {
  readonly now: number;
  readonly historyMs: number;
  readonly bytesMax: number;
  readonly compactedSequence: number;
}

/** Whether removing the segment would remove history. One that holds nothing but copies has none. */
export function holdsHistory(
  { writeCount, lastSequence }: Segment,
  { fromSequence }: Pick<History, 'fromSequence'>,
): boolean {
  return writeCount > 0 && lastSequence >= fromSequence;
}
