/**
 * The current page of a segment that is being emptied. It is read in the log's memory if it is there and
 * enough frames are free for the copies; otherwise it is copied, since appending the copies might evict it.
 * Data from memory needs no check, as readers use it too; data from the file is verified.
 */
import { assert } from '@htkv/base';

import { corrupt, wrapFailure } from '../base/failure.ts';
import { newImage, type LogImage } from '../format/page-walk.ts';
import { checkRecord } from '../format/record.ts';
import type { PageImage } from '../index/walk/record-group.ts';
import type { PageRing } from '../segment/page-ring.ts';
import type { Segment } from '../segment/segment.ts';

/**
 * More frames than copying the records of a page ever needs, if a segment has at least this number of pages:
 * three for the records, as any two adjacent pages hold at least one page of them, one for the next segment,
 * which then has room for all of them, and one for a trailer.
 */
const SPARE_FRAMES = 6;
const SEGMENT_PAGES_MIN = 4;

export class EvacuatedPage implements PageImage {
  /** The memory that holds the page, from byte `at` on. */
  image: LogImage;
  at = 0;
  /** Offset of the page in the segment; -1 before the first. */
  start = -1;
  readonly #segment: Segment;
  readonly #ring: PageRing;
  /** A buffer for a copy of the page, allocated on first use. */
  #copy: LogImage | undefined;
  readonly #isReadInPlace: boolean;
  #isFromMemory = false;

  constructor(segment: Segment, ring: PageRing, segmentBytesMax: number) {
    this.#segment = segment;
    this.#ring = ring;
    this.#isReadInPlace = segmentBytesMax >= SEGMENT_PAGES_MIN * ring.pageBytes;
    this.image = ring;
  }

  /**
   * Loads the page that contains byte `offset`, as far as it belongs to the log. It must be called again
   * before more than a page was copied from it. The caller holds the writer lock. Throws `STORAGE_CORRUPT` if
   * the file ends too early, and `STORAGE_IO`.
   */
  load(offset: number): void {
    const { pageBytes } = this.#ring;
    const start = offset - (offset % pageBytes);
    if (start === this.start && this.image !== this.#ring) return;
    const wanted = Math.min(pageBytes, this.#segment.bytes - start);
    assert(wanted > 0, 'there is more of the segment');
    const found = this.#ring.findOffset(this.#segment.slot, start);
    const frame = found - (found % pageBytes);
    this.#isFromMemory = found >= 0;
    if (found >= 0 && this.#isReadInPlace && this.#ring.freeFrames >= SPARE_FRAMES) {
      this.image = this.#ring;
      this.at = frame;
    } else {
      const { bytes } = (this.image = this.#copy ??= newImage(pageBytes));
      this.at = 0;
      if (found >= 0) bytes.set(this.#ring.bytes.subarray(frame, frame + wanted));
      else this.#read(bytes.subarray(0, wanted), start);
      bytes.fill(0, wanted);
    }
    this.start = start;
  }

  /** Whether the record of `bytes` bytes at `from` of the image is as written. */
  isSound(from: number, bytes: number): boolean {
    if (this.#isFromMemory) return true;
    const { image } = this;
    return checkRecord(image.bytes, image.view, bytes, this.#segment.seed, from + this.shift, from);
  }

  /** Asserts that the image still holds the page: reserving room for copies must not evict it. */
  requirePresent(): void {
    if (this.image !== this.#ring) return;
    const found = this.#ring.findOffset(this.#segment.slot, this.start);
    assert(found === this.at, 'a page that is copied from stays in memory');
  }

  /** Byte `from` of the image is byte `from + shift` of the segment. */
  get shift(): number {
    return this.start - this.at;
  }

  get slot(): number {
    return this.#segment.slot;
  }

  /** End of the page in the image. */
  get end(): number {
    return this.at + this.#ring.pageBytes;
  }

  /** The error for a record at byte `from` of the image whose lengths are inconsistent. */
  contradiction(from: number): Error {
    return this.damage(from, 'lengths that contradict each other');
  }

  /** As {@link contradiction}, with a description of what was found instead of a valid record. */
  damage(from: number, actual: string): Error {
    const offset = from + this.shift;
    return corrupt(this.#segment.path, offset, 'a record that matches its checksum', actual);
  }

  #read(target: Uint8Array, start: number): void {
    const { path } = this.#segment;
    // No page is loaded until the read has succeeded.
    this.start = -1;
    try {
      const read = this.#segment.file.read(target, start);
      if (read < target.length) throw corrupt(path, start + read, 'a record', 'the end of the file');
    } catch (error) {
      throw wrapFailure(path, 'read', error);
    }
  }
}
