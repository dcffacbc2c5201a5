/**
 * Finds the expiry times of all keys by scanning the log page by page, which takes a fifth of the time of
 * reading the record of each key. Writes may happen between pages: their changes are recorded in
 * `ExpiryChanges`, and applied to the result.
 */
import { CodedError } from '@htkv/base';

import { isShortage } from '../../base/failure.ts';
import { COMMIT_TRAILER_BYTES } from '../../format/commit-trailer.ts';
import { UNIT_BYTES } from '../../format/geometry.ts';
import { PageWalk } from '../../format/page-walk.ts';
import { expiryAt, isRecordHeader, keyHashAt, RecordType, systemAt } from '../../format/record.ts';
import { SEGMENT_HEADER_BYTES } from '../../format/segment-header.ts';
import { PageReader } from '../../segment/page-reader.ts';
import type { Segment } from '../../segment/segment.ts';
import { endOf, type WalkContext } from '../walk/log-walk.ts';
import { ExpiryTimes, keptExpiry } from './expiry-times.ts';

/** Bytes of a segment between two offsets in one of its pages. */
interface Part {
  readonly segment: Segment;
  readonly start: number;
  readonly end: number;
}

export class ExpirySearch {
  /** Expiry times of the newest records found so far. */
  readonly found: ExpiryTimes = new ExpiryTimes();
  readonly #context: WalkContext;
  readonly #left: Part[];
  readonly #page: PageReader;

  /** Plans a scan of the log as it is now. The caller holds the writer lock. */
  constructor(context: WalkContext) {
    this.#context = context;
    this.#page = new PageReader(context.ring);
    this.#left = context.segments.inLog.flatMap((segment) => this.#partsOf(segment));
  }

  /** Scans a page; false if it was the last. The caller holds the writer lock. */
  step(): boolean {
    const part = this.#left.pop();
    if (part === undefined) return false;
    const { segment, start } = part;
    // The live records of a removed segment were copied since, and those changes were recorded.
    if (!segment.isPresent || segment.isObsolete) return true;
    try {
      this.#page.load(segment, start);
      if (!this.#visit(part)) this.#visitDamaged(part);
    } catch (error) {
      if (isShortage(error)) {
        this.#left.push(part);
        throw error;
      }
      // The keys of the page count as live, and a reader that needs one reports the error.
      if (!(error instanceof CodedError)) throw error;
    }
    return this.#left.length > 0;
  }

  #partsOf(segment: Segment): Part[] {
    const { ring, control } = this.#context;
    const segmentEnd = endOf(segment, control);
    const parts: Part[] = [];
    for (let start = 0; start < segmentEnd; start += ring.pageBytes) {
      const end = Math.min(segmentEnd, start + ring.pageBytes);
      parts.push({ segment, start: Math.max(start, SEGMENT_HEADER_BYTES), end });
    }
    return parts;
  }

  /** Adds the expiry times of a page; false if damage may have hidden some. */
  #visit({ start, end }: Part): boolean {
    const { image, shift } = this.#page;
    const walk = new PageWalk(image.view, start - shift, end - shift);
    while (walk.next()) {
      const isTrailer = walk.type === RecordType.commit && walk.bytes === COMMIT_TRAILER_BYTES;
      if (isRecordHeader(image.view, walk.at)) this.#add(walk.at);
      else if (!isTrailer && (!walk.isFiller || walk.isDamagedPad)) return false;
    }
    return walk.isComplete;
  }

  /** Tries each unit of a damaged page: the hash index confirms where a record begins. */
  #visitDamaged({ start, end }: Part): void {
    const { image, shift } = this.#page;
    for (let at = start - shift; at < end - shift; at += UNIT_BYTES)
      if (isRecordHeader(image.view, at)) this.#add(at);
  }

  #add(from: number): void {
    const { table, ring } = this.#context;
    const { image, slot, shift } = this.#page;
    const at = from >>> 2;
    const expiresAt = expiryAt(image.words, at);
    if (expiresAt === undefined) return;
    // After damage, the record may not be aligned.
    const address = ring.addresses.addressAround(slot, from + shift);
    // The expiry time of a damaged record may be wrong, so its key counts as live.
    if (table.holds(keyHashAt(image.words, at), address) && this.#page.isValid(from))
      this.found.set(address, keptExpiry(expiresAt, systemAt(image.words, at)));
  }
}
