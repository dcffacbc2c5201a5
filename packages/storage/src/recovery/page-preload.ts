/**
 * Keeps the newest pages of the log in memory during recovery, as far as they were read and verified anyway.
 * Of the pages before the start of reading, only the last page of the log is read for this, and verified,
 * since checksums are not checked again for records in memory. If it is damaged, it stays on disk, where only
 * its damaged records are lost, and the log continues in a new segment. The other pages are loaded later
 * (`log/log-preload.ts`).
 */
import { SegmentState, type ManifestEntry } from '../format/manifest.ts';
import { wrapFailure } from '../base/failure.ts';
import type { PageRing } from '../segment/page-ring.ts';
import type { Segment } from '../segment/segment.ts';
import { isPageSound } from '../segment/sound-page.ts';

/** Fills frames as long as the segments still to be read leave some free. */
export class PagePreload {
  readonly #ring: PageRing;
  /** Bytes of the segments that are still to come. */
  #bytesBehind: number;
  #page: Uint8Array | undefined;
  /** Bytes read only for this purpose. */
  bytesRead = 0;

  constructor(ring: PageRing, segments: readonly ManifestEntry[]) {
    this.#ring = ring;
    this.#bytesBehind = segments.reduce((sum, segment) => sum + segment.bytes, 0);
  }

  /**
   * Takes the next segment of the log. Recovery has read and verified `bytes` from byte `from` on; only the
   * part that belongs to the log is kept. Throws `STORAGE_IO` for the last page of the log.
   */
  take(segment: Segment, entry: ManifestEntry, bytes: Uint8Array, from: number): void {
    this.#bytesBehind -= entry.bytes;
    const { pageBytes, frames } = this.#ring;
    if (this.#bytesBehind >= frames * pageBytes) return;
    const firstKept = Math.max(0, segment.bytes + this.#bytesBehind - frames * pageBytes);
    for (let start = firstKept - (firstKept % pageBytes); start < segment.bytes; start += pageBytes) {
      const end = Math.min(segment.bytes, start + pageBytes);
      const isContinued = end === segment.bytes && entry.state === SegmentState.active;
      if (start < from && !isContinued) continue;
      const page = start >= from ? bytes.subarray(start, end) : this.#readPage(segment, start, end);
      if (page === undefined) continue;
      this.#ring.evict(1, () => true);
      this.#ring.fill(this.#ring.addresses.addressAround(segment.slot, start), page);
    }
  }

  /** The page as it was written; undefined if it is damaged. */
  #readPage(segment: Segment, start: number, end: number): Uint8Array | undefined {
    const page = (this.#page ??= new Uint8Array(this.#ring.pageBytes)).subarray(0, end - start);
    let read: number;
    try {
      read = segment.file.read(page, start);
    } catch (error) {
      throw wrapFailure(segment.path, 'read', error);
    }
    this.bytesRead += read;
    return read === page.length && isPageSound(page, start, segment.seed) ? page : undefined;
  }
}
