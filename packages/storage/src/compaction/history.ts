/**
 * The newest part of the log, which compaction leaves to readers that follow it, unless it is forced. Removing a segment
 * ends the history before it too, so history is always an end of the log. A segment's writes are older than the next
 * segment, whose header has its time: nothing else has to survive a restart.
 */
import type { Segment } from '../segment/segment.ts';

/** Times are milliseconds since the epoch. */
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

type DatedSegment = Pick<Segment, 'bytes' | 'createdAt' | 'firstSequence'>;

/**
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
  for (const { bytes, createdAt, firstSequence } of log.toReversed()) {
    if (bytesLeft === 0) break;
    fromSequence = Math.max(firstSequence, compactedSequence + 1);
    bytesLeft = Math.max(0, bytesLeft - bytes);
    // A time in the future is from before a reset of the clock, and would keep the older segments until it has come.
    if (createdAt <= since || createdAt > now) break;
  }
  return { now, since, fromSequence, bytes: bytesMax - bytesLeft, bytesLeft };
}

export interface HistoryTerms {
  readonly now: number;
  readonly historyMs: number;
  readonly bytesMax: number;
  readonly compactedSequence: number;
}

/** Whether removing the segment would remove history. One that holds nothing but copies has none. */
export function holdsHistory({ writeCount, lastSequence }: Segment, { fromSequence }: History): boolean {
  return writeCount > 0 && lastSequence >= fromSequence;
}
