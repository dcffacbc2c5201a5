/** Checks a single page of a segment by the checksums of its records. */
import { PageWalk } from '../format/page-walk.ts';
import { decodeCommitTrailer } from '../format/commit-trailer.ts';
import { checkRecord, isRecordHead, RecordType } from '../format/record.ts';
import { SEGMENT_HEADER_BYTES } from '../format/segment-header.ts';

/** Whether all of `page` is as written; it starts at byte `start` of a segment with that seed. */
export function isPageSound(page: Uint8Array, start: number, seed: number): boolean {
  const view = new DataView(page.buffer, page.byteOffset, page.byteLength);
  const walk = new PageWalk(view, start === 0 ? SEGMENT_HEADER_BYTES : 0, page.length);
  while (walk.next()) if (!isItemSound(page, view, walk, start, seed)) return false;
  return walk.at === page.length;
}

function isItemSound(page: Uint8Array, view: DataView, item: PageWalk, start: number, seed: number): boolean {
  const { at: offset, bytes: length } = item;
  switch (item.type) {
    case RecordType.set:
    case RecordType.delete:
      return isRecordHead(view, offset) && checkRecord(page, view, length, seed, start + offset, offset);
    case RecordType.commit:
      return decodeCommitTrailer(page, offset, start + offset, seed) !== undefined;
    case RecordType.pad:
      return !item.isDamagedPad;
    default:
      return false;
  }
}
