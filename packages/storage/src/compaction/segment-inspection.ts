/**
 * Reads a segment once to learn what the garbage counters cannot know: how large its tombstones and expiring entries
 * are, when they end, and how much of it is trailers and padding. An inspection only guides compaction, so it verifies nothing.
 */
import type { Steps } from '../base/steps.ts';
import type { AddressSpace } from '../format/address.ts';
import { COMMIT_TRAILER_BYTES } from '../format/commit-trailer.ts';
import {
  decodeRecordHeader,
  isPlainAt,
  itemBytes,
  RECORD_HEADER_BYTES,
  recordBytes as bytesOfRecord,
  type RecordHead,
} from '../format/record.ts';
import { SEGMENT_HEADER_BYTES } from '../format/segment-header.ts';
import { RecordGroup } from '../index/walk/record-group.ts';
import type { LogContext } from '../log/log-context.ts';
import { PageReader } from '../segment/page-reader.ts';
import type { Segment } from '../segment/segment.ts';
import { endingOf, fateOf, type Ending, type Horizon } from './retention.ts';

/** Records of one kind that end at about the same time. They count as removable when the last of them is. */
export interface Cohort extends Ending {
  readonly count: number;
  /** Separate values included. */
  readonly bytes: number;
  /** Their size as tombstones. */
  readonly tombstoneBytes: number;
}

export interface SegmentInspection {
  /** Length of the segment when it was read. */
  readonly bytes: number;
  /** The part of it that is records. */
  readonly recordBytes: number;
  /** The records among them that end, and were the newest of their keys. */
  readonly cohorts: readonly Cohort[];
}

type GrowingCohort = { -readonly [Name in keyof Cohort]: Cohort[Name] };

/** About a millisecond of work. */
const STEP_BYTES = 512 * 1024;
/** With this many cohorts for each doubling of the time to wait, none waits a tenth longer than it has to. */
const COHORTS_PER_DOUBLING = 8;

/**
 * Inspects a segment. Each step needs the writer lock. Records that ended up to `endedBy` share one cohort.
 * What cannot be read is left out: emptying the segment reports it.
 */
export function* inspectSegment(
  segment: Segment,
  { index, ring }: LogContext,
  endedBy: number,
): Steps<SegmentInspection | undefined> {
  const group = new RecordGroup(index.table, ring.addresses);
  const page = new PageReader(ring);
  const cohorts = new Map<number, GrowingCohort>();
  const { bytes } = segment;
  let unread = bytes - SEGMENT_HEADER_BYTES;
  let recordBytes = 0;
  for (let pauseAt = unread - STEP_BYTES; unread > 0;) {
    if (unread <= pauseAt) {
      yield;
      if (!segment.isPresent) return undefined;
      pauseAt = unread - STEP_BYTES;
    }
    const end = page.tryLoad(segment, bytes - unread) ? group.take(page, bytes - unread, bytes) : -1;
    if (end < 0) break;
    unread = bytes - end;
    const { words, view } = page.image;
    for (let record = 0; record < group.count; record += 1) {
      const from = group.froms[record]!;
      const length = ring.addresses.aligned(itemBytes(view, from));
      recordBytes += length;
      const header = isPlainAt(words, from >>> 2) ? undefined : decodeRecordHeader(view, from);
      if (header === undefined) continue;
      // The index may have evicted the key. A replaced record then counts twice, which only makes a pass come early.
      const isLive =
        index.cold !== undefined || index.isNewest(header.keyHash, group.addresses[record]! >>> 0);
      if (isLive) enrol(cohorts, header, length, endedBy, ring.addresses);
    }
  }
  return { bytes, recordBytes: recordBytes + unread, cohorts: [...cohorts.values()] };
}

function enrol(
  cohorts: Map<number, GrowingCohort>,
  header: RecordHead,
  bytes: number,
  endedBy: number,
  addresses: AddressSpace,
): void {
  const ending = endingOf(header);
  if (ending.endsAt === Infinity) return;
  const wait = Math.ceil(COHORTS_PER_DOUBLING * Math.log2(1 + Math.max(0, ending.endsAt - endedBy)));
  const name = 2 * wait + (ending.isTombstone ? 1 : 0);
  let cohort = cohorts.get(name);
  if (cohort === undefined)
    cohorts.set(name, (cohort = { ...ending, count: 0, bytes: 0, tombstoneBytes: 0 }));
  cohort.endsAt = Math.max(cohort.endsAt, ending.endsAt);
  cohort.sequence = Math.max(cohort.sequence, ending.sequence);
  cohort.count += 1;
  cohort.bytes += bytes + (header.separated ? header.valueBytes : 0);
  cohort.tombstoneBytes += addresses.aligned(bytesOfRecord(header.keyBytes, 0, false, false));
}

/** What is known of a segment without reading it. */
export interface SegmentCounts {
  readonly bytes: number;
  readonly recordCount: number;
  /** Bytes of the records that are no longer the newest of their keys. */
  readonly replacedBytes: number;
  /** An upper bound of its tombstones that are the newest of their keys. */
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

/** What emptying a segment would free, according to its inspection. */
export function inspectedGarbage(
  counts: SegmentCounts,
  inspection: SegmentInspection,
  horizon: Horizon,
): SegmentGarbage {
  const due = inspection.cohorts.filter((cohort) => fateOf(cohort, horizon) !== 'keep');
  const expired = due.reduce((sum, { isTombstone, count }) => sum + (isTombstone ? 0 : count), 0);
  let garbageBytes = counts.replacedBytes;
  let tombstoneBytes = 0;
  let tombstones = 0;
  for (const cohort of due) {
    // Records that were replaced since the inspection are among `replacedBytes`.
    const left = cohort.isTombstone
      ? Math.min(1, counts.tombstonesMax)
      : Math.min(1, counts.expired / expired);
    garbageBytes += left * (cohort.bytes - cohort.tombstoneBytes);
    if (fateOf(cohort, horizon) !== 'drop') continue;
    tombstoneBytes += left * cohort.tombstoneBytes;
    tombstones += left * cohort.count;
  }
  const scale =
    inspection.recordBytes === 0 ? 1 : (inspection.bytes - SEGMENT_HEADER_BYTES) / inspection.recordBytes;
  return partsOf(counts, scale * garbageBytes, scale * tombstoneBytes, tombstones);
}

/**
 * Estimates the garbage of a segment without an inspection. Takes every tombstone to be removable, and of the mean
 * length of a record; with `isGenerous`, as long as it can be, so that no key length puts off the inspection.
 */
export function estimatedGarbage(counts: SegmentCounts, isGenerous: boolean): SegmentGarbage {
  const { bytes, recordCount, replacedBytes, tombstonesMax, expired } = counts;
  const meanBytes = bytes / Math.max(1, recordCount);
  const tombstoneBytes = tombstonesMax * (isGenerous ? TOMBSTONE_BYTES_MAX : meanBytes);
  return partsOf(counts, replacedBytes + expired * meanBytes, tombstoneBytes, tombstonesMax);
}

/** The garbage of a segment, counting only replaced records. */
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
