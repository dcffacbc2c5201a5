/**
 * A position in the log that moves forward over durable data, up to a page at a time. Data in memory is
 * copied under the writer lock, which takes about ten microseconds; evicted pages are read from their file
 * without it.
 *
 * Durable data cannot be lost in a crash or rolled back on a full device. It ends with a complete group, and
 * so never inside a batch.
 */
import { counted } from '../base/counted.ts';
import { corrupt, wrapFailure } from '../base/failure.ts';
import type { LogImage } from '../format/page-walk.ts';
import { itemBytes } from '../format/record.ts';
import { SEGMENT_HEADER_BYTES } from '../format/segment-header.ts';
import type { IndexContext } from '../index/index-context.ts';
import type { LogLocation } from '../index/walk/log-walk.ts';
import type { Segment } from '../segment/segment.ts';
import { Field } from '../threads/store-fields.ts';

/** Approximate size of a slice. */
const SLICE_BYTES = 256 * 1024;

/** What the cursors of a thread share. */
export interface FeedContext extends IndexContext {
  /** A buffer for one page; valid until another cursor takes a slice. */
  readonly image: LogImage;
}

/** Position of a cursor. */
export interface CursorPlace extends LogLocation {
  /** The last write of the segments that were skipped as a whole. */
  readonly passedSequence: number;
}

/**
 * The data in the image: `bytes` of a segment from `offset` on. The last item may be incomplete, the first is
 * not.
 */
export interface LogSlice {
  readonly segment: Segment;
  readonly offset: number;
  readonly bytes: number;
  /** Whether the data was read from a file, and has to be verified. */
  readonly isCold: boolean;
}

export class LogCursor {
  readonly #context: FeedContext;
  #location: LogLocation;
  /** The last write of the segments that were skipped as a whole. */
  #passedSequence = 0;

  constructor(context: FeedContext, place: LogLocation) {
    this.#context = context;
    this.#location = place;
  }

  /** The end of the durable data. The caller holds the writer lock. */
  static end({ segments }: Pick<FeedContext, 'segments'>): LogLocation {
    const last = segments.unsynced ?? segments.last;
    if (last === undefined) return { segmentId: 0, offset: 0 };
    return { segmentId: last.segmentId, offset: last.durableBytes };
  }

  /**
   * Loads the next slice into the image; undefined at the end of the durable data, after a call of `onEnd`.
   * `requireHistory` is called under the writer lock, and throws if the log has lost what should come next.
   * The caller has seen everything up to sequence `since`. Throws `STORAGE_CORRUPT`, `STORAGE_IO`,
   * `STORAGE_BUSY`.
   */
  take(since: number, requireHistory: () => void, onEnd: (reached: number) => void): LogSlice | undefined {
    for (;;) {
      const slice = this.#context.session.run(() => {
        requireHistory();
        const found = this.#find(since);
        if (found === undefined) onEnd(this.#reached());
        return found;
      });
      if (slice?.isCold !== true) return slice;
      const read = this.#read(slice);
      if (read !== undefined) return read;
      // Compaction has removed the segment meanwhile; the next iteration finds out whether that matters.
    }
  }

  get place(): CursorPlace {
    return { ...this.#location, passedSequence: this.#passedSequence };
  }

  /** Moves to `place`; false if the cursor is already ahead of it. */
  moveForward({ segmentId, offset, passedSequence }: CursorPlace): boolean {
    const { segmentId: ownId, offset: ownOffset } = this.#location;
    if (segmentId < ownId || (segmentId === ownId && offset < ownOffset)) return false;
    this.#location = { segmentId, offset };
    this.#passedSequence = passedSequence;
    return true;
  }

  /** Moves past the first `bytes` bytes of a slice. */
  pass(slice: LogSlice, bytes: number): void {
    this.#location = { segmentId: slice.segment.segmentId, offset: slice.offset + bytes };
  }

  #find(since: number): FoundSlice | undefined {
    for (const segment of this.#context.segments.inLog) {
      const { segmentId } = segment;
      if (segmentId < this.#location.segmentId) continue;
      const isBegun = segmentId === this.#location.segmentId;
      const offset = isBegun ? this.#location.offset : SEGMENT_HEADER_BYTES;
      const end = segment.durableBytes;
      if (offset >= end) continue;
      // A complete segment without new writes is skipped.
      if (!isBegun && segment.lastSequence <= since && segment.durableBytes === segment.bytes) {
        this.#location = { segmentId, offset: end };
        this.#passedSequence = segment.lastSequence;
        continue;
      }
      return this.#slice(segment, offset, end);
    }
    return undefined;
  }

  #slice(segment: Segment, offset: number, end: number): FoundSlice {
    const { ring, image } = this.#context;
    const pageEnd = offset - (offset % ring.pageBytes) + ring.pageBytes;
    const bytesMax = Math.min(pageEnd, end) - offset;
    const at = ring.findOffset(segment.slot, offset);
    if (at < 0) return { segment, offset, bytes: Math.min(bytesMax, SLICE_BYTES), bytesMax, isCold: true };
    const bytes = Math.min(bytesMax, Math.max(SLICE_BYTES, itemBytes(ring.view, at)));
    image.bytes.set(ring.bytes.subarray(at, at + bytes), 0);
    return { segment, offset, bytes, bytesMax, isCold: false };
  }

  /** The last sequence before the end of the durable data, as far as it is certain. */
  #reached(): number {
    const { segments, control } = this.#context;
    const { last } = segments;
    const isCertain = last !== undefined && last.durableBytes === last.bytes;
    const reached = Math.max(this.#passedSequence, isCertain ? last.lastSequence : 0);
    // An empty segment begins after the sequences that were rolled back, but a crash may remove it, and they are then used again.
    return Math.min(reached, control.get(Field.durableSequence));
  }

  /** Fills the image from the file, including the whole first item; undefined if the segment was removed. */
  #read(slice: FoundSlice): LogSlice | undefined {
    const { image } = this.#context;
    const { segment, offset, bytes, bytesMax } = slice;
    const readUpTo = (count: number): void => {
      const read = segment.file.read(image.bytes.subarray(0, count), offset);
      if (read < count)
        throw corrupt(segment.path, offset, `${counted(count, 'bytes')} of the log`, 'the end of the file');
    };
    try {
      readUpTo(bytes);
      const whole = Math.min(bytesMax, Math.max(bytes, itemBytes(image.view, 0)));
      if (whole > bytes) readUpTo(whole);
      return segment.isPresent ? { ...slice, bytes: whole } : undefined;
    } catch (error) {
      if (!segment.isPresent) return undefined;
      throw wrapFailure(segment.path, 'read', error);
    }
  }
}

interface FoundSlice extends LogSlice {
  /** Length up to the end of the page or of the durable data. */
  readonly bytesMax: number;
}
