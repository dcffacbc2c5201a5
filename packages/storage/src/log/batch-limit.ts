/**
 * Limits the size of a batch: it lies in one segment, and all its pages stay in memory until it is written.
 */
import { CodedError } from '@htkv/base';

import { COMMIT_TRAILER_BYTES } from '../format/commit-trailer.ts';
import { SLOT_BYTES } from '../format/geometry.ts';
import { SEGMENT_FOOTER_BYTES } from '../format/segment-footer.ts';
import { SEGMENT_HEADER_BYTES } from '../format/segment-header.ts';
import { endBehind } from './log-tail.ts';
import type { PageRing } from '../segment/page-ring.ts';

/** Bytes that a segment keeps free for its end: trailer, the padding before it, and footer. */
export const ENDING_BYTES: number = 2 * COMMIT_TRAILER_BYTES + SEGMENT_FOOTER_BYTES;

/** Frames beyond a batch's size: it begins inside a page, and its trailer may begin another. */
const SPARE_FRAMES = 2;

/**
 * The frames that one batch needs for records of the given sizes. Throws `STORAGE_BATCH_TOO_LARGE` if they cannot be
 * one batch.
 */
export function framesForBatch(sizes: readonly number[], ring: PageRing): number {
  const bytes = endBehind(SEGMENT_HEADER_BYTES, sizes, ring) + ENDING_BYTES;
  const limit = Math.min(SLOT_BYTES, (ring.framesMax - SPARE_FRAMES) * ring.pageBytes);
  if (bytes <= limit) return Math.ceil(bytes / ring.pageBytes) + SPARE_FRAMES;
  throw new CodedError(
    'STORAGE_BATCH_TOO_LARGE',
    `the writes of one batch take ${bytes} bytes of the log, and at most ${limit} fit its memory`,
    { details: { limit, bytes } },
  );
}
