/** What emptying a segment would free: known from its survey, or estimated until it has one. */
import { COMMIT_TRAILER_BYTES } from '../format/commit-trailer.ts';
import { RECORD_HEADER_BYTES } from '../format/record.ts';
import { SEGMENT_HEADER_BYTES } from '../format/segment-header.ts';
import { fateOf, type Horizon } from './retention.ts';
import type { SegmentSurvey } from './segment-survey.ts';

/** What is known of a segment without reading it. */
export interface SegmentCounts {
  readonly bytes: number;
  readonly recordCount: number;
  /** Bytes of the records that are no longer the newest of their keys. */
  readonly replacedBytes: number;
  /** At least as many as it has tombstones that are the newest of their keys. */
  readonly tombstonesMax: number;
  /** Its entries that are the newest of their keys, and can become tombstones. */
  readonly expired: number;
}

/** The body of a segment in three parts. Trailers and padding are shared out among them. */
export interface SegmentGarbage {
  /** Freed wherever the segment is in the log. */
  readonly garbageBytes: number;
  /** Freed only if it is the oldest segment, and the keys that are dropped then. */
  readonly tombstoneBytes: number;
  readonly tombstones: number;
  /** Copied in any case. */
  readonly liveBytes: number;
}

/** The tombstone of the longest key. */
const TOMBSTONE_BYTES_MAX = RECORD_HEADER_BYTES + 2 ** 16;

export function surveyedGarbage(
  counts: SegmentCounts,
  survey: SegmentSurvey,
  horizon: Horizon,
): SegmentGarbage {
  const due = survey.cohorts.filter((cohort) => fateOf(cohort, horizon) !== 'keep');
  const expired = due.reduce((sum, { isTombstone, count }) => sum + (isTombstone ? 0 : count), 0);
  let garbageBytes = counts.replacedBytes;
  let tombstoneBytes = 0;
  let tombstones = 0;
  for (const cohort of due) {
    // Records that were replaced since the survey are among `replacedBytes`.
    const left = cohort.isTombstone
      ? Math.min(1, counts.tombstonesMax)
      : Math.min(1, counts.expired / expired);
    garbageBytes += left * (cohort.bytes - cohort.tombstoneBytes);
    if (fateOf(cohort, horizon) !== 'drop') continue;
    tombstoneBytes += left * cohort.tombstoneBytes;
    tombstones += left * cohort.count;
  }
  const scale = survey.recordBytes === 0 ? 1 : (survey.bytes - SEGMENT_HEADER_BYTES) / survey.recordBytes;
  return partsOf(counts, scale * garbageBytes, scale * tombstoneBytes, tombstones);
}

/**
 * Takes every tombstone to be removable, and of the mean length of a record; with `isGenerous`, as long as it can be, so
 * that no key length puts off the survey.
 */
export function estimatedGarbage(counts: SegmentCounts, isGenerous: boolean): SegmentGarbage {
  const { bytes, recordCount, replacedBytes, tombstonesMax, expired } = counts;
  const meanBytes = bytes / Math.max(1, recordCount);
  const tombstoneBytes = tombstonesMax * (isGenerous ? TOMBSTONE_BYTES_MAX : meanBytes);
  return partsOf(counts, replacedBytes + expired * meanBytes, tombstoneBytes, tombstonesMax);
}

/** Replaced records alone. */
export function countedGarbage(counts: SegmentCounts): SegmentGarbage {
  return partsOf(counts, counts.replacedBytes, 0, 0);
}

/** Whether the trailers and padding of its replaced records could bring a segment's share of garbage up to `ratio`. */
export function mayHideGarbage(counts: SegmentCounts, ratio: number, pageBytes: number): boolean {
  const { bytes, recordCount, replacedBytes } = counts;
  const meanBytes = bytes / Math.max(1, recordCount);
  const overheadBytes = COMMIT_TRAILER_BYTES + meanBytes ** 2 / pageBytes;
  const recordBytes = recordCount * Math.max(RECORD_HEADER_BYTES, meanBytes - overheadBytes);
  return replacedBytes > 0 && replacedBytes >= ratio * recordBytes;
}

/** The sums may be estimates, so they are limited to the size of the segment. */
function partsOf(
  { bytes }: SegmentCounts,
  garbage: number,
  dropped: number,
  tombstones: number,
): SegmentGarbage {
  const body = bytes - SEGMENT_HEADER_BYTES;
  const garbageBytes = Math.min(body, garbage);
  const tombstoneBytes = Math.min(body - garbageBytes, dropped);
  return { garbageBytes, tombstoneBytes, tombstones, liveBytes: body - garbageBytes - tombstoneBytes };
}
