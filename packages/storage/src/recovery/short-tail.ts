/**
 * Each opening after an unclean stop begins a new segment, so a program that never calls `close()` leaves a short one for every
 * run. Once there are enough, recovery rewrites them together with the unproven groups. Unlike compaction, that keeps every write
 * with its sequence, so watches and continuous backups resume where they were.
 */
import { isMissingFile } from '../base/failure.ts';
import type { Manifest } from '../format/manifest.ts';
import { openFile, pathOf } from '../fs/checked-io.ts';
import type { SegmentContext } from '../segment/segment-context.ts';

/** The fewest segments that are merged. */
export const MERGED_SEGMENTS_MIN = 16;
/** A segment is short up to this size, and this share of a full one. */
const SHORT_BYTES = 1024 * 1024;
const SHORT_SHARE = 1 / 8;
/** Bounds the memory and the time of one opening. */
const MERGED_BYTES_MAX = MERGED_SEGMENTS_MIN * SHORT_BYTES;

/** The ids of the short segments at the end of a log that was not closed; none if they are too few. */
export function shortTail(context: SegmentContext, manifest: Manifest | undefined): number[] {
  if (manifest === undefined || manifest.clean) return [];
  const bytesMax = Math.min(SHORT_BYTES, SHORT_SHARE * context.identity.maxSegmentSize);
  const ids: number[] = [];
  let total = 0;
  for (const { segmentId, bytes } of manifest.segments.toReversed()) {
    total += bytes;
    if (bytes > bytesMax || total > MERGED_BYTES_MAX) break;
    ids.push(segmentId);
  }
  // The manifest does not know how far the last segment has grown.
  return ids.length >= MERGED_SEGMENTS_MIN && fileBytesOf(context, ids[0]!) <= bytesMax ? ids : [];
}

function fileBytesOf(context: SegmentContext, segmentId: number): number {
  try {
    const file = openFile(context.fileSystem, pathOf(context, 'segment', segmentId), 'read');
    try {
      return file.size();
    } finally {
      file.close();
    }
  } catch (error) {
    // Recovery reports it as damage.
    if (isMissingFile(error)) return Infinity;
    throw error;
  }
}
