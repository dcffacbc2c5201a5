/**
 * Finds the expiry times of all keys by scanning the log page by page, which takes a fifth of the time of
 * reading the record of each key. Writes may happen between pages: their changes are recorded in
 * `ExpiryChanges`, and applied to the result.
 */
import { PageWalk } from '../../format/page-walk.ts';
import {
  expiryAt,
  keyHashAt,
  RECORD_HEADER_BYTES,
  RecordFlag,
  RecordType,
  systemAt,
} from '../../format/record.ts';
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
    if (!segment.isPresent || segment.isCondemned) return true;
    if (this.#page.tryLoad(segment, start)) this.#visit(part);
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

  /** Adds the expiry times of a page. Damage ends the page: its remaining keys count as live. */
  #visit({ segment, start, end }: Part): void {
    const { table, ring } = this.#context;
    const { image, shift } = this.#page;
    const { view, words } = image;
    for (const walk = new PageWalk(view, start - shift, end - shift); walk.next();) {
      if (walk.type !== RecordType.set || (walk.flags & RecordFlag.expires) === 0) continue;
      if (walk.bytes <= RECORD_HEADER_BYTES) return;
      // After a damaged length, the record may not be aligned.
      const address = ring.addresses.addressAround(segment.slot, walk.at + shift);
      const at = walk.at >>> 2;
      if (table.holds(keyHashAt(words, at), address))
        this.found.set(address, keptExpiry(expiryAt(words, at)!, systemAt(words, at)));
    }
  }
}
