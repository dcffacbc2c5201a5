/**
 * The first 128 bytes of a segment: file identity, segment id, and predecessor in the log. The `predecessor`
 * fields link the segments, so that recovery detects missing, foreign and reordered ones.
 */
import { assert } from '@htkv/base';

import { crc32 } from '../base/crc32.ts';
import { decodeHeader, encodeHeader, FileKind, type FileIdentity, type Reading } from './file-header.ts';
import { defineLayout, LayoutView, type Layout } from './layout.ts';

const HEADER = {
  fileHeader: 64,
  segmentId: 8,
  slot: 4,
  keyHashSeed: 4,
  predecessorId: 8,
  predecessorBytes: 4,
  predecessorChain: 4,
  firstSequence: 8,
  createdAt: 8,
  reserved: 12,
  checksum: 4,
} as const;
export const segmentHeaderLayout: Layout<keyof typeof HEADER> = defineLayout(128, HEADER);

export const SEGMENT_HEADER_BYTES: number = segmentHeaderLayout.totalBytes;

export interface SegmentHeader {
  readonly identity: FileIdentity;
  /** Ids grow by one with every segment created, and are never reused. */
  readonly segmentId: number;
  readonly slot: number;
  readonly keyHashSeed: number;
  /** The last segment when this one was created; 0 for the first. */
  readonly predecessorId: number;
  /** Length of the predecessor's part that belongs to the log. */
  readonly predecessorBytes: number;
  /** The predecessor's chain value after those bytes. */
  readonly predecessorChain: number;
  /** A lower bound for the sequences of the records first written to this segment. */
  readonly firstSequence: number;
  /** By the store's clock, in milliseconds since the epoch; only compaction uses it. */
  readonly createdAt: number;
}

/** Returns a new buffer of 128 bytes. */
export function encodeSegmentHeader(header: SegmentHeader): Uint8Array {
  return encodeHeader(FileKind.segment, segmentHeaderLayout, header.identity, header);
}

/** Decodes a segment header. Throws `STORAGE_FORMAT_UNSUPPORTED`. */
export function decodeSegmentHeader(bytes: Uint8Array): Reading<{ readonly header: SegmentHeader }> {
  return decodeHeader(FileKind.segment, segmentHeaderLayout, bytes);
}

/** The seed of all checksums in the segment, from its salt and id. */
export function segmentSeed(header: SegmentHeader): number {
  assert(header.identity.salt.length === 16, 'a salt has 16 bytes');
  return crc32(header.identity.salt, header.segmentId >>> 0);
}

/**
 * The chain value before the first group: the checksum of the header as stored at the start of `bytes`. It is
 * read, not computed, as a newer minor version may have more fields than {@link SegmentHeader}.
 */
export function chainStart(bytes: Uint8Array): number {
  return new LayoutView(segmentHeaderLayout, bytes).get('checksum');
}
