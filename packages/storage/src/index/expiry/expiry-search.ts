/**
 * Finds the expiry times of all keys by scanning the log page by page, which takes a fifth of the time of
 * reading the record of each key. Writes may happen between pages: their changes are noted elsewhere, and
 * applied to the result.
 */
import { PageWalk } from '../../format/page-walk.ts';
import { getUint64, RECORD_HEADER_BYTES, RecordFlag, recordLayout, RecordType } from '../../format/record.ts';
import { SEGMENT_HEADER_BYTES } from '../../format/segment-header.ts';
import { readBack } from '../../segment/read-back.ts';
import type { Segment } from '../../segment/segment.ts';
import { endOf, type WalkContext } from '../walk/log-walk.ts';
import { ExpiryTimes, keptExpiry } from './expiry-times.ts';

const KEY_HASH = recordLayout.fields.keyHash.offset;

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
  #page: Uint8Array | undefined;

  /** Plans a scan of the log as it is now. The caller holds the writer lock. */
  constructor(context: WalkContext) {
    this.#context = context;
    this.#left = context.segments.inLog.flatMap((segment) => this.#partsOf(segment));
  }

  /** Scans a page; false if it was the last. The caller holds the writer lock. */
  step(): boolean {
    const part = this.#left.pop();
    if (part === undefined) return false;
    const { segment, start, end } = part;
    // The live records of a removed segment were copied since, and those changes were noted.
    if (!segment.isPresent || segment.isCondemned) return true;
    const at = this.#context.ring.findOffset(segment.slot, start);
    if (at >= 0) this.#visit(this.#context.ring.view, at - start, part);
    else {
      const page = this.#read(part);
      if (page !== undefined) this.#visit(new DataView(page.buffer, 0, end - start), -start, part);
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

  /**
   * `shift` is the position in `view` at which the segment would start. Damage ends the page: its remaining
   * keys count as live.
   */
  #visit(view: DataView, shift: number, { segment, start, end }: Part): void {
    const { table } = this.#context;
    for (const walk = new PageWalk(view, shift + start, shift + end); walk.next();) {
      const { at, type, flags } = walk;
      if (type !== RecordType.set || (flags & RecordFlag.expires) === 0) continue;
      if (walk.bytes <= RECORD_HEADER_BYTES) return;
      // After a damaged length, `at` may not be aligned.
      const address = this.#context.ring.addresses.addressAround(segment.slot, at - shift);
      if (!table.holds(view.getInt32(at + KEY_HASH, true), address)) continue;
      const system = (flags & RecordFlag.system) === 0 ? undefined : true;
      this.found.set(address, keptExpiry(getUint64(view, at + RECORD_HEADER_BYTES), system));
    }
  }

  #read({ segment, start, end }: Part): Uint8Array | undefined {
    this.#page ??= new Uint8Array(this.#context.ring.pageBytes);
    return readBack(segment, this.#page.subarray(0, end - start), start);
  }
}
