/**
 * Decides which segment to compact next, which deletes may be removed, and when writers have to wait for
 * compaction. `compactor.ts` carries it out.
 */
import { SegmentState } from '../format/manifest.ts';
import { RECORD_HEADER_BYTES, RecordType, type RecordHead } from '../format/record.ts';
import { SEGMENT_HEADER_BYTES } from '../format/segment-header.ts';

export interface CompactionOptions {
  /** Share of a segment's bytes that has to be garbage before the segment is compacted: 0 to 1. */
  readonly garbageRatio: number;
  /** How long deletes are kept, so that an older write that arrives late does not undo them; milliseconds. */
  readonly tombstoneGraceMs: number;
}

/** A segment as the policy sees it. Sizes are in bytes. */
export interface CompactableSegment {
  readonly segmentId: number;
  readonly state: SegmentState;
  readonly bytes: number;
  readonly garbageBytes: number;
  readonly deleteCount: number;
}

/** Maximum number of bytes per step: about a millisecond of work. */
const STEP_BYTES = 512 * 1024;
/**
 * Limits for a step on a full device: a share of a segment, and a minimum. After a crash, the last step may
 * be rewritten, which needs space.
 */
const FULL_DEVICE_STEP_SHARE = 1 / 16;
const FULL_DEVICE_STEP_BYTES = 16 * 1024;
/** A forced pass skips segments with less garbage than this share. */
const FORCED_RATIO = 0.05;
/** On a full device every byte counts, as long as it is more than emptying a segment costs. */
const FULL_DEVICE_RATIO = 0.02;
/**
 * Writers wait for compaction if the log exceeds this multiple of the live data plus this number of segments.
 * Another segment may fill up before the next check.
 */
const SPACE_FACTOR = 2;
const SPACE_SEGMENTS = 2;
/** Approximate size of a sealed segment's sections per record, and size of its footer. */
const ENDING_BYTES_PER_RECORD = 8;
const FOOTER_BYTES = 128;

/**
 * The segment with the largest share of garbage; undefined if none has enough. `segments` is the log in
 * order. With `forgetsDeletes`, deletes in the oldest segment count as garbage, since the log has nothing
 * older that they could hide. Greedy, as in LFS (Rosenblum and Ousterhout, 1992). O(segments).
 */
export function chooseVictim<Segment extends CompactableSegment>(
  segments: readonly Segment[],
  leastRatio: number,
  forgetsDeletes: boolean,
): Segment | undefined {
  let victim: Segment | undefined;
  let highest = 0;
  segments.forEach((segment, index) => {
    if (segment.state === SegmentState.active) return;
    const ratio = garbageShare(segment, index === 0 && forgetsDeletes);
    if (ratio < leastRatio || ratio <= highest) return;
    victim = segment;
    highest = ratio;
  });
  return victim;
}

/** Bytes of a segment that a step reads, and may copy. */
export function stepBytesOf(maxSegmentSize: number, isDeviceFull: boolean): number {
  if (!isDeviceFull) return STEP_BYTES;
  return Math.min(STEP_BYTES, Math.max(FULL_DEVICE_STEP_BYTES, maxSegmentSize * FULL_DEVICE_STEP_SHARE));
}

/** The lowest share of garbage for which a pass compacts a segment. */
export function leastRatioOf(options: CompactionOptions, isForced: boolean, isDeviceFull: boolean): number {
  if (isDeviceFull) return FULL_DEVICE_RATIO;
  return isForced ? FORCED_RATIO : options.garbageRatio;
}

/**
 * By how many bytes the log exceeds its limit; negative if there is room left. Above 0, the next write waits
 * for compaction. `parts` are the segments of the log and the separate values. `otherBytes` is the rest:
 * obsolete segments, and the footers and sections of sealed ones.
 */
export function bytesOverBound(
  parts: readonly Pick<CompactableSegment, 'bytes' | 'garbageBytes'>[],
  otherBytes: number,
  segmentBytesMax: number,
): number {
  let total = otherBytes;
  let live = 0;
  for (const { bytes, garbageBytes } of parts) {
    total += bytes;
    live += bytes - garbageBytes;
  }
  return total - (SPACE_FACTOR * live + SPACE_SEGMENTS * segmentBytesMax);
}

/** What decides which records may be removed. */
export interface Forgetting {
  /** Milliseconds since the epoch. */
  readonly now: number;
  readonly tombstoneGraceMs: number;
  /** Whether the log has nothing older than this segment. */
  readonly isOldest: boolean;
  /** The lowest place in the commit order at which a reader still sees the store. */
  readonly keptFrom: number;
}

/** Whether the record's value can never be read again, although a delete may still be needed in its place. */
export function isPastGrace(
  { expiresAt }: RecordHead,
  { now, tombstoneGraceMs, keptFrom }: Forgetting,
): boolean {
  return expiresAt !== undefined && expiresAt + tombstoneGraceMs <= now && keptFrom === Infinity;
}

/**
 * When a record that no reader sees is old enough to be removed; undefined for a set that does not expire.
 */
export function forgettableAt(head: RecordHead, tombstoneGraceMs: number): number | undefined {
  if (head.type === RecordType.delete) return head.timestamp + tombstoneGraceMs;
  return head.expiresAt === undefined ? undefined : head.expiresAt + tombstoneGraceMs;
}

/** Share of a segment that is garbage; including its deletes if `forgetsDeletes`. */
export function garbageShare(segment: CompactableSegment, forgetsDeletes: boolean): number {
  const tombstones = forgetsDeletes ? segment.deleteCount * RECORD_HEADER_BYTES : 0;
  const body = segment.bytes - SEGMENT_HEADER_BYTES;
  return body <= 0 ? 1 : (segment.garbageBytes + tombstones) / body;
}

/** Approximate size of sections and footer of a sealed segment. */
export function endingBytesOf(recordCount: number): number {
  return recordCount * ENDING_BYTES_PER_RECORD + FOOTER_BYTES;
}
