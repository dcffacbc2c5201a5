/**
 * Checks the groups of a segment page by page: every record by its checksum, every group by its trailer, and
 * every trailer by the chain. After damage, it continues with the next valid record or trailer, so that each
 * finding is one contiguous damaged run.
 */
import { crc32Range } from '../base/crc32.ts';
import { COMMIT_TRAILER_BYTES, decodeCommitTrailer, type CommitTrailer } from '../format/commit-trailer.ts';
import { UNIT_BYTES } from '../format/geometry.ts';
import { PageWalk } from '../format/page-walk.ts';
import { decodeRecordHead, isValidRecord, itemType, RecordType, type RecordHead } from '../format/record.ts';
import { SEGMENT_HEADER_BYTES } from '../format/segment-header.ts';

/** A run of bytes of a segment that are not as written. */
export interface BadRun {
  readonly offset: number;
  readonly end: number;
  readonly expected: string;
  readonly actual: string;
}

/** A valid record: `bytes` has it from `at` on, borrowed for the call. */
export interface CheckedRecord {
  readonly head: RecordHead;
  /** Its place in the segment. */
  readonly offset: number;
  readonly bytes: Uint8Array;
  readonly view: DataView;
  readonly at: number;
}

/** Receives the results of a page check, in log order. */
export interface PageSink {
  onBadRun(run: BadRun): void;
  onRecord(record: CheckedRecord): void;
}

export class PageCheck {
  readonly #seed: number;
  readonly #sink: PageSink;
  /**
   * The chain value after the last group, and the same continued over the current group as far as it was
   * checked.
   */
  #chain: number;
  #running: number;
  /** Trailers found so far, and whether anything was not as written. */
  groups = 0;
  isDamaged = false;
  #groupStart = SEGMENT_HEADER_BYTES;
  #groupRecords = 0;
  /** Whether damage in the current group was reported, or its beginning is unknown. */
  #isGroupBad = false;

  constructor(seed: number, chain: number, sink: PageSink) {
    this.#seed = seed;
    this.#chain = chain;
    this.#running = chain;
    this.#sink = sink;
  }

  /** The chain value after the last group. */
  get chain(): number {
    return this.#chain;
  }

  /**
   * Checks `bytes`, a page or the part of one that belongs to the log, which starts at `start` of the
   * segment. Must be called for all pages in order.
   */
  check(bytes: Uint8Array, start: number): void {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    let from = start === 0 ? SEGMENT_HEADER_BYTES : 0;
    const walk = new PageWalk(view, from, bytes.length);
    while (walk.next() || !walk.isComplete) {
      const { at } = walk;
      const trailer = this.#trailerAt(bytes, view, at, start);
      if (trailer !== undefined) {
        this.#running = crc32Range(bytes, from, at, this.#running);
        this.#endGroup(trailer, start + at);
        from = at + COMMIT_TRAILER_BYTES;
      } else if (walk.bytes === 0 || !(walk.isFiller || this.#isRecord(bytes, view, at, start))) {
        walk.seek(this.#nextGood(bytes, view, at + UNIT_BYTES, start));
        this.#isGroupBad = true;
        const [expected, actual] = ['a record that matches its checksum', 'other bytes'];
        this.#found({ offset: start + at, end: start + walk.at, expected, actual });
      }
    }
    this.#running = crc32Range(bytes, from, bytes.length, this.#running);
  }

  /** Skips pages that could not be read. */
  skip(end: number): void {
    this.isDamaged = true;
    this.#isGroupBad = true;
    this.#groupStart = end;
  }

  #found(run: BadRun): void {
    this.isDamaged = true;
    this.#sink.onBadRun(run);
  }

  #endGroup(trailer: CommitTrailer, offset: number): void {
    const isGood =
      trailer.chain === this.#running &&
      trailer.previousChain === this.#chain &&
      trailer.groupStart === this.#groupStart &&
      trailer.recordCount === this.#groupRecords;
    if (!isGood && !this.#isGroupBad) {
      this.#found({
        offset: this.#groupStart,
        end: offset,
        expected: 'a group that matches its trailer',
        actual: 'another checksum',
      });
    }
    this.groups += 1;
    this.#chain = trailer.chain;
    this.#running = trailer.chain;
    this.#groupStart = offset + COMMIT_TRAILER_BYTES;
    this.#groupRecords = 0;
    this.#isGroupBad = false;
  }

  #trailerAt(bytes: Uint8Array, view: DataView, at: number, start: number): CommitTrailer | undefined {
    if (at + COMMIT_TRAILER_BYTES > bytes.length || itemType(view, at) !== RecordType.commit)
      return undefined;
    return decodeCommitTrailer(bytes, at, start + at, this.#seed);
  }

  #isRecord(bytes: Uint8Array, view: DataView, at: number, start: number): boolean {
    if (!isValidRecord(bytes, view, at, this.#seed, start + at)) return false;
    const head = decodeRecordHead(view, at)!;
    this.#groupRecords += 1;
    this.#sink.onRecord({ head, offset: start + at, bytes, view, at });
    return true;
  }

  /** Offset of the next valid record or trailer, or the end of the page, where an item always begins. */
  #nextGood(bytes: Uint8Array, view: DataView, from: number, start: number): number {
    for (let at = from; at + UNIT_BYTES <= bytes.length; at += UNIT_BYTES) {
      if (this.#trailerAt(bytes, view, at, start) !== undefined) return at;
      if (isValidRecord(bytes, view, at, this.#seed, start + at)) return at;
    }
    return bytes.length;
  }
}
