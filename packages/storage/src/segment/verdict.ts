/**
 * Decides what an invalid byte means. Damage below a position that was proven durable is corruption, and the
 * store is refused; damage above every proof is left by a crash, and is dropped. Guessing here would lose
 * data silently.
 *
 * Proofs are: the manifest's entry for the segment; the durable positions stated in trailers before and
 * behind the damage; and a footer, which is written only behind durable bytes. The sections before a footer
 * prove nothing: they are written together with it, and a crash can leave them incomplete.
 */
import { corrupt } from '../base/failure.ts';
import { decodeSegmentFooter, SEGMENT_FOOTER_BYTES } from '../format/segment-footer.ts';
import { findTrailers, type CommittedGroup, type ScanEnd } from './group-scanner.ts';
import type { Segment } from './segment.ts';

/** How far the log extends in a segment, and how much of that is proven durable. */
export interface TailVerdict {
  /** Everything before it is proven durable. Invariant: the end of a group, or of the header. */
  readonly provenBytes: number;
  /** Bytes behind the last valid group, which are dropped: a write that the crash cut short. */
  readonly tornBytes: number;
}

/**
 * Judges the segment that was active when the store stopped. `groups` and `end` are the result of scanning
 * `bytes`; the first `manifestBytes` are proven by the manifest. Throws `STORAGE_CORRUPT`.
 */
export function judgeTail(
  segment: Pick<Segment, 'path' | 'seed' | 'segmentId'>,
  bytes: Uint8Array,
  manifestBytes: number,
  groups: readonly CommittedGroup[],
  end: ScanEnd,
): TailVerdict {
  let provenBytes = manifestBytes;
  const trailers = [...groups.map((group) => group.trailer), ...findTrailers(bytes, segment.seed, end.end)];
  for (const trailer of trailers) {
    if (trailer.durableSegmentId === segment.segmentId) {
      provenBytes = Math.max(provenBytes, trailer.durableBytes);
    }
  }
  const footer = decodeSegmentFooter(bytes.subarray(-SEGMENT_FOOTER_BYTES), segment.seed);
  if (footer !== undefined) provenBytes = Math.max(provenBytes, footer.bodyBytes);
  if (end.end < provenBytes) throw corrupt(segment.path, end.end, end.expected, end.actual);
  // A valid footer is not a torn write. But it does not seal the segment either: the page cache may contain a
  // footer that is not on disk.
  const isFooterWhole = footer !== undefined && footer.bodyBytes === end.end;
  return { provenBytes, tornBytes: isFooterWhole ? 0 : bytes.length - end.end };
}
