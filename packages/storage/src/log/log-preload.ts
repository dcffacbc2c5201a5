/**
 * Preloads the newest pages of the log that are still on disk after opening, as far as frames are free, so
 * that a reopened store soon reads as fast as before, and opening does not wait for it. Then it reads the
 * expiry times of the keys, which checkpoints do not contain.
 *
 * Checksums are not checked again for records in memory, so a page that fails its check stays on disk, and a
 * read of a damaged record reports it. Pages are read without the writer lock and loaded with it.
 */
import { SegmentState, type ManifestEntry } from '../format/manifest.ts';
import type { IndexContext } from '../index/index-context.ts';
import { PageReader } from '../segment/page-reader.ts';
import type { PageRing } from '../segment/page-ring.ts';
import type { Segment } from '../segment/segment.ts';

/**
 * A page of a segment that is still on disk, or the written part of its last page; its bytes do not change
 * any more.
 */
interface LeftPage {
  readonly segment: Segment;
  readonly start: number;
  readonly end: number;
}

export class LogPreload {
  readonly #context: IndexContext;

  readonly #pages: PageReader;
  /** Pages still to be read, in reverse log order; undefined before the first step. */
  #left: LeftPage[] | undefined;

  constructor(context: IndexContext) {
    this.#context = context;

    this.#pages = new PageReader(context.ring);
  }

  /** Reads up to about `bytes` more; false when nothing is left to do. Throws `STORAGE_BUSY`. */
  step(bytes: number): boolean {
    this.#left ??= this.#context.session.run(() => this.#plan()).reverse();
    for (let done = 0; done < bytes; done += this.#context.ring.pageBytes) {
      const page = this.#left.pop();
      if (page === undefined)
        return this.#context.session.run(() => this.#context.index.counts.learnExpiryTimes());
      const image = this.#read(page);
      if (image !== undefined && !this.#context.session.run(() => this.#enter(page, image))) this.#left = [];
    }
    return true;
  }

  /** The pages that would be in memory if the log had just been written, and are not. */
  #plan(): LeftPage[] {
    const { ring, segments } = this.#context;
    const { pageBytes } = ring;
    const { inLog } = segments;
    const logBytes = inLog.reduce((sum, segment) => sum + segment.durableBytes, 0);
    const left: LeftPage[] = [];
    let before = ring.frames * pageBytes - logBytes;
    for (const segment of inLog) {
      const { durableBytes } = segment;
      const firstKept = Math.max(0, -before);
      before += durableBytes;
      for (let start = firstKept - (firstKept % pageBytes); start < durableBytes; start += pageBytes) {
        const isThere = ring.find(ring.addresses.addressAround(segment.slot, start)) >= 0;
        if (!isThere) left.push({ segment, start, end: Math.min(durableBytes, start + pageBytes) });
      }
    }
    return left;
  }

  #read({ segment, start, end }: LeftPage): Uint8Array | undefined {
    try {
      return this.#pages.readVerified(segment, start, end);
    } catch {
      // A reader that needs the data reports the error; or compaction has just removed the segment.
      return undefined;
    }
  }

  /** Returns false if too few frames are free for this or any other page. */
  #enter({ segment, start }: LeftPage, image: Uint8Array): boolean {
    const { ring } = this.#context;
    // Frames are reused in order, so some stay free: the next writes must not have to evict these pages
    // first.
    if (ring.freeFrames <= Math.max(2, ring.frames >>> 3)) return false;
    const address = ring.addresses.addressAround(segment.slot, start);
    if (segment.isPresent && !segment.isCondemned && ring.find(address) < 0) ring.fill(address, image);
    return true;
  }
}

/**
 * Keeps the newest pages of the log in memory during recovery, as far as they were read and verified anyway.
 * Of the pages before the part that recovery reads, only the last page of the log is read for this, and
 * verified, since checksums are not checked again for records in memory. If it is damaged, it stays on disk,
 * where only its damaged records are lost, and the log continues in a new segment. The other pages are left
 * to {@link LogPreload}. Fills frames as long as the segments still to be read leave some free.
 */
export class PagePreload {
  readonly #ring: PageRing;
  /** Bytes of the segments that are still to come. */
  #bytesToCome: number;
  readonly #pages: PageReader;
  /** Bytes read only for this purpose. */
  bytesRead = 0;

  constructor(ring: PageRing, segments: readonly ManifestEntry[]) {
    this.#ring = ring;
    this.#pages = new PageReader(ring);
    this.#bytesToCome = segments.reduce((sum, segment) => sum + segment.bytes, 0);
  }

  /**
   * Takes the next segment of the log. Recovery has read and verified `bytes` from byte `from` on; only the
   * part that belongs to the log is kept. Throws `STORAGE_IO` for the last page of the log.
   */
  take(segment: Segment, entry: ManifestEntry, bytes: Uint8Array, from: number): void {
    this.#bytesToCome -= entry.bytes;
    const { pageBytes, frames } = this.#ring;
    if (this.#bytesToCome >= frames * pageBytes) return;
    const firstKept = Math.max(0, segment.bytes + this.#bytesToCome - frames * pageBytes);
    for (let start = firstKept - (firstKept % pageBytes); start < segment.bytes; start += pageBytes) {
      const end = Math.min(segment.bytes, start + pageBytes);
      const isContinued = end === segment.bytes && segment.state === SegmentState.active;
      if (start < from && !isContinued) continue;
      if (start < from) this.bytesRead += end - start;
      const page = start < from ? this.#pages.readVerified(segment, start, end) : bytes.subarray(start, end);
      if (page === undefined) continue;
      this.#ring.evict(1, () => true);
      this.#ring.fill(this.#ring.addresses.addressAround(segment.slot, start), page);
    }
  }
}
