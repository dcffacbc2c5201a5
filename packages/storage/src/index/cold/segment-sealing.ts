/**
 * Adds sections and footers to segments that were closed without them: for a large segment that takes a tenth
 * of a second, which no write should wait for. Until then the manifest marks the segment as closed without
 * footer, and anything past its groups is ignored, such as the half-written end left by a thread that died.
 *
 * Only the thread that opened the store does this. It reads the segment while holding the writer lock, since
 * pages may be evicted, and writes the file without it.
 */
import { isShortage, wrapFailure } from '../../base/failure.ts';
import type { Steps } from '../../base/steps.ts';
import { COMMIT_TRAILER_BYTES, decodeCommitTrailer } from '../../format/commit-trailer.ts';
import { UNIT_BYTES } from '../../format/geometry.ts';
import { SegmentState } from '../../format/manifest.ts';
import { writeFile } from '../../fs/checked-io.ts';
import type { File } from '../../fs/file-system.ts';
import { SteppedTask, type Task } from '../../fs/stepped-task.ts';
import type { SegmentContext } from '../../segment/segment-context.ts';
import type { Segment } from '../../segment/segment.ts';
import { encodeIndexAndFooter, sectionsOf, type EncodedSections } from './index-and-footer.ts';

/** Bytes written and synced per step. */
const BYTES_PER_STEP = 512 * 1024;

/** Sections and footer, to write after the groups of a segment, at `offset` of its file. */
interface SealBytes {
  readonly bytes: Uint8Array;
  readonly offset: number;
}

export class SegmentSealing {
  readonly #context: SegmentContext;

  readonly #task = new SteppedTask(() => this.#sealAll());
  /** The segment that is being sealed. */
  #segmentId = 0;
  /** Ids of segments that could not be sealed. Only lookups through the segment's file need the footer. */
  readonly #left = new Set<number>();
  /** Whether any segment was sealed. */
  hasSealed = false;

  constructor(context: SegmentContext) {
    this.#context = context;
  }

  /** Runs the next step. Returns false if no segment is left to seal. Throws `STORAGE_BUSY`. */
  step(): boolean {
    return this.#task.step();
  }

  /** Runs the next step with background syncs. If it returns a promise, await it before the next step. */
  stepSoon(): boolean | Promise<boolean> {
    const step = this.#task.inBackground(() => this.step());
    if (typeof step === 'boolean') return step;
    return step.catch(() => {
      // The segment stays without a footer, after its sync has failed.
      this.#left.add(this.#segmentId);
      return true;
    });
  }

  *#sealAll(): Task {
    for (;;) {
      const segment = this.#context.session.run(() => this.#next());
      if (segment === undefined) return;
      this.#segmentId = segment.segmentId;
      if (yield* this.#seal(segment)) this.hasSealed = true;
      else this.#left.add(segment.segmentId);
      yield;
    }
  }

  /** The next segment to seal. Those that are mostly garbage are left to compaction. */
  #next(): Segment | undefined {
    const { shared, segments, identity, poison } = this.#context;
    if (poison.isSet) return undefined;
    return segments.inLog.find(({ slot, state, segmentId, bytes, durableBytes, recordCount }) => {
      const garbageBytes = shared.garbage[slot]! * UNIT_BYTES;
      return (
        state === SegmentState.cut &&
        durableBytes === bytes &&
        recordCount > 0 &&
        garbageBytes < identity.compaction.garbageRatio * bytes &&
        !this.#left.has(segmentId)
      );
    });
  }

  *#seal(segment: Segment): Steps<boolean> {
    const { ring, identity } = this.#context;
    const sections = sectionsOf(segment, ring, identity);
    let made = this.#whileThere(segment, () => sections.next());
    while (made !== undefined && made.done !== true) {
      yield;
      made = this.#whileThere(segment, () => sections.next());
    }
    if (made === undefined) return false;
    const { value } = made;
    const ending = this.#whileThere(segment, () => sealBytesOf(segment, value));
    if (ending === undefined) return false;
    for (let done = 0; done < ending.bytes.length; done += BYTES_PER_STEP) {
      yield;
      if (!this.#write(segment.path, ending, done)) return false;
    }
    // The last part has to be durable.
    yield;
    this.#whileThere(segment, () => segment.end(SegmentState.sealed));
    return true;
  }

  /**
   * Writes the next part of the sections and footer, of which `done` bytes are written. Returns false if that
   * fails: another thread may have removed the segment, or the device is full.
   */
  #write(path: string, { bytes, offset }: SealBytes, done: number): boolean {
    let file: File | undefined;
    try {
      file = this.#context.fileSystem.open(path, 'write');
      // A failed attempt may have left more than will be written now.
      if (done === 0) file.truncate(offset);
      writeFile(file, bytes.subarray(done, done + BYTES_PER_STEP), offset + done);
      this.#task.syncs.file(file);
      return true;
    } catch (error) {
      if (isShortage(error)) throw wrapFailure(path, 'open', error);
      // The segment stays without a footer, but the space may be needed.
      if (file !== undefined) truncateQuietly(file, offset);
      return false;
    } finally {
      file?.close();
    }
  }

  /** Runs a step under the writer lock, if the segment is still part of the log. */
  #whileThere<Result>(segment: Segment, step: () => Result): Result | undefined {
    return this.#context.session.run(() => (segment.isPresent && !segment.isObsolete ? step() : undefined));
  }
}

/**
 * Encodes the sections and footer of a segment. Undefined if the last trailer cannot be read back; a reader
 * of the segment will report the error.
 */
function sealBytesOf(segment: Segment, sections: EncodedSections): SealBytes | undefined {
  const { bytes: offset, seed, file } = segment;
  const trailer = new Uint8Array(COMMIT_TRAILER_BYTES);
  const at = offset - trailer.length;
  try {
    file.read(trailer, at);
  } catch {
    return undefined;
  }
  const last = decodeCommitTrailer(trailer, 0, at, seed);
  return last === undefined
    ? undefined
    : { bytes: encodeIndexAndFooter(segment, last.highestVersion, sections), offset };
}

function truncateQuietly(file: File, bytes: number): void {
  try {
    file.truncate(bytes);
  } catch {
    // Anything past the groups is ignored.
  }
}
