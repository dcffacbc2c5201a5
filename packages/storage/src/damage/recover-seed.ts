/**
 * Recovers the seed of a segment whose header is damaged. The checksum of any undamaged item can be solved for it; a second
 * item that is valid with the result confirms it.
 */
import { crc32 } from '../base/crc32.ts';
import { COMMIT_TRAILER_BYTES, commitTrailerLayout, decodeCommitTrailer } from '../format/commit-trailer.ts';
import { seedOfItem } from '../format/damaged-item.ts';
import { fileHeaderLayout } from '../format/file-header.ts';
import { UNIT_BYTES } from '../format/geometry.ts';
import type { LogImage } from '../format/page-walk.ts';
import { isRecordHeader, isValidRecord, itemBytes, itemType, RecordType } from '../format/record.ts';
import { SEGMENT_HEADER_BYTES } from '../format/segment-header.ts';

/** Of each kind of item: a wrong seed costs a pass over the segment. */
const ATTEMPTS_MAX = 8;

/** Undefined if too little of the segment is left. O(segment). */
export function recoverSeed(image: LogImage, segmentId: number): number | undefined {
  const { bytes, view } = image;
  const { salt } = fileHeaderLayout.fields;
  const stated = crc32(bytes.subarray(salt.offset, salt.offset + salt.bytes), segmentId >>> 0);
  if (hasValidItem(image, stated, 0)) return stated;
  // Trailers come first: they state their own offset, whereas a value may contain records of another store.
  for (const isItem of [isOwnTrailer, isRecordHeader]) {
    let attempts = 0;
    for (const at of unitsOf(bytes)) {
      if (!isItem(view, at)) continue;
      const seed = seedOfItem(bytes.subarray(at, at + itemBytes(view, at)), at);
      if (hasValidItem(image, seed, at)) return seed;
      attempts += 1;
      if (attempts === ATTEMPTS_MAX) break;
    }
  }
  return undefined;
}

function isOwnTrailer(view: DataView, at: number): boolean {
  if (itemType(view, at) !== RecordType.commit || itemBytes(view, at) !== COMMIT_TRAILER_BYTES) return false;
  if (at + COMMIT_TRAILER_BYTES > view.byteLength) return false;
  const { groupStart, groupBytes } = commitTrailerLayout.fields;
  return view.getUint32(at + groupStart.offset, true) + view.getUint32(at + groupBytes.offset, true) === at;
}

function hasValidItem({ bytes, view }: LogImage, seed: number, except: number): boolean {
  for (const at of unitsOf(bytes)) {
    if (at === except) continue;
    if (isValidRecord(bytes, view, at, seed, at)) return true;
    if (isOwnTrailer(view, at) && decodeCommitTrailer(bytes, at, at, seed) !== undefined) return true;
  }
  return false;
}

function* unitsOf(segment: Uint8Array): Generator<number, void, undefined> {
  for (let at = SEGMENT_HEADER_BYTES; at + UNIT_BYTES <= segment.length; at += UNIT_BYTES) yield at;
}
