/**
 * Keeps the newest pages of the log in memory during recovery, as far as they were read and verified anyway.
 * Of the pages before the start of reading, only the last page of the log is read for this, and verified,
 * since checksums are not checked again for records in memory. If it is damaged, it stays on disk, where only
 * its damaged records are lost, and the log continues in a new segment. The other pages are loaded later
 * (`log/log-preload.ts`).
 */
import { SegmentState, type ManifestEntry } from '../format/manifest.ts';
import { PageReader } from '../segment/page-reader.ts';
import type { PageRing } from '../segment/page-ring.ts';
import type { Segment } from '../segment/segment.ts';

/** Fills frames as long as the segments still to be read leave some free. */
export class PagePreload {
  readonly #ring: PageRing;
  /** Bytes of the segments that are still to come. */
  #bytesBehind: number;
  readonly #pages: PageReader;
  /** Bytes read only for this purpose. */
  bytesRead = 0;

  constructor(ring: PageRing, segments: readonly ManifestEntry[]) {
    this.#ring = ring;
    this.#pages = new PageReader(ring);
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
      if (start < from) this.bytesRead += end - start;
      const page = start < from ? this.#pages.readVerified(segment, start, end) : bytes.subarray(start, end);
      if (page === undefined) continue;
      this.#ring.evict(1, () => true);
      this.#ring.fill(this.#ring.addresses.addressAround(segment.slot, start), page);
    }
  }
}
