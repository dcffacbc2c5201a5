/**
 * Decides which segments are worth compacting, and when writers have to wait for compaction. `compaction-planner.ts`
 * gathers the figures, and `compactor.ts` carries it out.
 */
import type { CompactionOptions } from '../base/store-identity.ts';
import type { SegmentGarbage } from './segment-inspection.ts';

/** The thresholds at which copying a segment pays off. */
export interface Terms {
  /** The least share of what it rewrites that has to be freed. */
  readonly ratio: number;
  /** The bytes of copies that a tombstone pays for with its cell of the index, times `ratio`. */
  readonly cellWorth: number;
}

/** The state of the store that the terms depend on. */
export interface Pressure {
  readonly isDeviceFull: boolean;
  readonly isShortOfSlots: boolean;
  readonly logBytes: number;
  /** Keys that the index can still take. */
  readonly freeCells: number;
}

/** A forced pass skips segments with less garbage than this share. */
const FORCED_RATIO = 0.05;
/** On a full device every byte counts, as long as it is more than emptying a segment costs. */
const FULL_DEVICE_RATIO = 0.02;
/**
 * The ratio when slots are short: less than the share of slots that only deletes can take, so that deletes
 * always free a segment.
 */
const FEW_SLOTS_RATIO = 0.01;
/**
 * Memory is dearer than disk: in the background, a cell of the index counts as this many bytes of garbage.
 */
const CELL_BYTES = 192;
/**
 * Writers wait for compaction if the log exceeds this multiple of the live data plus this number of segments.
 * Another segment may fill up before the next check.
 */
const SPACE_FACTOR = 2;
const SPACE_SEGMENTS = 2;
/** Approximate size of a sealed segment's sections per record, and size of its footer. */
const SECTION_BYTES_PER_RECORD = 8;
const FOOTER_BYTES = 128;

export function termsOf({ garbageRatio }: CompactionOptions, isForced: boolean, pressure: Pressure): Terms {
  let ratio = isForced ? FORCED_RATIO : garbageRatio;
  if (pressure.isDeviceFull) ratio = FULL_DEVICE_RATIO;
  if (pressure.isShortOfSlots) ratio = FEW_SLOTS_RATIO;
  const usual = ratio === garbageRatio ? (1 - ratio) * CELL_BYTES : 0;
  // Tombstones that hold as many cells as are free pay for the whole log.
  return { ratio, cellWorth: Math.max(usual, (ratio * pressure.logBytes) / Math.max(1, pressure.freeCells)) };
}

/** Whether a segment has enough garbage to be compacted by itself. */
export function isWorthEmptying(segment: SegmentGarbage, { ratio }: Terms): boolean {
  return garbageShare(segment) >= ratio;
}

/**
 * The segment with the largest share of garbage; undefined if none has enough. Greedy, as in LFS (Rosenblum and
 * Ousterhout, 1992). O(segments).
 */
export function chooseVictim<Segment extends SegmentGarbage>(
  segments: readonly Segment[],
  terms: Terms,
): Segment | undefined {
  let victim: Segment | undefined;
  for (const segment of segments) {
    if (victim === undefined || garbageShare(segment) > garbageShare(victim)) victim = segment;
  }
  return victim !== undefined && isWorthEmptying(victim, terms) ? victim : undefined;
}

/**
 * Tombstones are dropped only from the oldest segment, so lasting data before them has to move to the end of the log.
 * Returns the run of `oldest`, the first segments of the log, whose tombstones pay best for its copies; none if they pay
 * for no run. Each tombstone pays once, which bounds write amplification. O(segments).
 */
export function chooseOldest<Segment extends SegmentGarbage>(
  oldest: readonly Segment[],
  terms: Terms,
): readonly Segment[] {
  const { ratio, cellWorth } = terms;
  let balance = 0;
  let best = 0;
  let length = 0;
  for (const [index, segment] of oldest.entries()) {
    const { garbageBytes, tombstoneBytes, tombstones, liveBytes } = segment;
    balance += (1 - ratio) * tombstoneBytes + cellWorth * tombstones;
    // A segment that is compacted in any case costs nothing, and its garbage pays for no other.
    if (!isWorthEmptying(segment, terms)) balance += (1 - ratio) * garbageBytes - ratio * liveBytes;
    if (tombstones === 0 || balance < best) continue;
    best = balance;
    length = index + 1;
  }
  return oldest.slice(0, length);
}

/**
 * By how many bytes the log and the separate values exceed their limit; negative if there is space left. Above 0, the
 * next write waits for compaction. `historyBytes` is what readers of the log may be kept.
 */
export function bytesOverBound(
  totalBytes: number,
  liveBytes: number,
  segmentBytesMax: number,
  historyBytes: number,
): number {
  return totalBytes - (SPACE_FACTOR * liveBytes + SPACE_SEGMENTS * segmentBytesMax + historyBytes);
}

/** Approximate size of sections and footer of a sealed segment. */
export function footerBytesOf(recordCount: number): number {
  return recordCount * SECTION_BYTES_PER_RECORD + FOOTER_BYTES;
}

function garbageShare({ garbageBytes, tombstoneBytes, liveBytes }: SegmentGarbage): number {
  const body = garbageBytes + tombstoneBytes + liveBytes;
  return body === 0 ? 1 : garbageBytes / body;
}
