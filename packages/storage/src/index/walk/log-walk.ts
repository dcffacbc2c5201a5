/**
 * Walks forward over the log and finds the records that are the newest of their keys: this is how the ordered
 * index is built, and how it learns of what any thread has written since.
 *
 * Pages in memory are read item by item. Pages that were evicted are read whole from their files, one after
 * the other. There the hash index determines which records to look at, so damage to a length or a type hides
 * none, and each is verified by checksum. Of a damaged record only the key is used, if the hash index confirms it.
 * One whose key is lost could belong to any range: it ends the walk, unless the store tolerates damage.
 */
import type { CodedError } from '@htkv/base';

import { corrupt, withToleranceAdvice } from '../../base/failure.ts';
import { nameRecord } from '../../format/damaged-item.ts';
import { UNIT_BYTES } from '../../format/geometry.ts';
import type { LogImage } from '../../format/page-walk.ts';
import { SEGMENT_HEADER_BYTES } from '../../format/segment-header.ts';
import { PageReader } from '../../segment/page-reader.ts';
import type { SegmentContext } from '../../segment/segment-context.ts';
import type { Segment } from '../../segment/segment.ts';
import type { ControlBlock } from '../../threads/control-block.ts';
import { Field } from '../../threads/store-fields.ts';
import type { HashIndex } from '../hash/hash-index.ts';
import { LookupKey } from '../hash/lookup-key.ts';
import { endBlindWrites } from '../cache/page-digests.ts';
import { LiveMarks, type EvictedKeys } from './live-marks.ts';
import { RecordGroup } from './record-group.ts';

/** A position in the log: a segment, and an offset in it in bytes. */
export interface LogLocation {
  readonly segmentId: number;
  readonly offset: number;
}

const FAR_BYTES = 2 ** 18;
/** Segments whose live records are marked together; each takes half a megabyte for that. */
const SEGMENTS_MARKED = 32;
const NO_MARKS: ReadonlyMap<number, LiveMarks> = new Map();

/**
 * Receives a record that is the newest of its key: it begins at byte `from` of `image`, which is borrowed.
 */
export type VisitRecord = (image: LogImage, from: number, address: number) => void;

/** Receives the key of a damaged record that is the newest of its key; borrowed. */
export type VisitDamaged = (key: LookupKey) => void;

/** The log and the hash index, which determines which of its records are live. */
export interface WalkContext extends SegmentContext {
  readonly table: HashIndex;
  /** Takes the place of the table if that evicts keys. */
  readonly evicted?: EvictedKeys | undefined;
}

export class LogWalk {
  readonly #context: WalkContext;
  readonly #page: PageReader;
  /**
   * The live records of the segments in which the walk has come to an evicted page, or soon will, by segment
   * id.
   */
  #marks: ReadonlyMap<number, LiveMarks> = NO_MARKS;
  /** The sum of the counters that invalidate the marks, when they were set. */
  #markedAt = 0;
  readonly #group: RecordGroup;
  #damagedKey: LookupKey | undefined;
  /** Gets the first record of each segment that is omitted. */
  onOmitted: ((error: CodedError) => void) | undefined;
  #omittedIn = '';

  constructor(context: WalkContext) {
    this.#context = context;
    this.#group = new RecordGroup(context.evicted ?? context.table, context.ring.addresses);
    this.#page = new PageReader(context.ring);
  }

  /** End of the log. The caller holds the writer lock. */
  get end(): LogLocation {
    const { segments, control } = this.#context;
    const { last } = segments;
    if (last === undefined) return { segmentId: 0, offset: 0 };
    return { segmentId: last.segmentId, offset: endOf(last, control) };
  }

  /** Whether nothing was appended after `location`. The caller holds the writer lock. */
  isEnd(location: LogLocation): boolean {
    const { segmentId, offset } = this.end;
    return location.segmentId === segmentId && location.offset === offset;
  }

  /** End of what is written in the last segment: nothing before it is ever rolled back. */
  get writtenEnd(): LogLocation {
    const { last } = this.#context.segments;
    if (last === undefined) return { segmentId: 0, offset: 0 };
    return { segmentId: last.segmentId, offset: last.bytes };
  }

  /**
   * Whether there is more than a quarter of a megabyte of log after `location`. The caller holds the writer
   * lock.
   */
  isFarBehind(location: LogLocation): boolean {
    const { segments, control } = this.#context;
    let bytes = 0;
    for (let index = segments.inOrder.length - 1; index >= 0 && bytes <= FAR_BYTES; index -= 1) {
      const segment = segments.inOrder[index]!;
      if (segment.segmentId < location.segmentId) return false;
      bytes += endOf(segment, control) - (segment.segmentId === location.segmentId ? location.offset : 0);
    }
    return bytes > FAR_BYTES;
  }

  /**
   * Visits the newest records from `location` on, over at most about `records` records of the log, or prepares
   * that for half a millisecond, or until `isEnough` returns true. Returns the position that it has reached;
   * undefined if it came upon bytes that were never written. The caller holds the writer lock. Throws
   * `STORAGE_IO`, after some visits, and `STORAGE_CORRUPT` for a damaged record that `visitDamaged` does not get.
   */
  visit(
    location: LogLocation,
    records: number,
    visit: VisitRecord,
    isEnough?: () => boolean,
    visitDamaged?: VisitDamaged,
  ): LogLocation | undefined {
    let left = records;
    const { inOrder } = this.#context.segments;
    let index = inOrder.length;
    while (index > 0 && inOrder[index - 1]!.segmentId >= location.segmentId) index -= 1;
    for (; index < inOrder.length; index += 1) {
      const segment = inOrder[index]!;
      const { segmentId } = segment;
      // The live records of an obsolete segment were copied.
      if (segment.isObsolete) continue;
      let offset = segmentId === location.segmentId ? location.offset : SEGMENT_HEADER_BYTES;
      const end = endOf(segment, this.#context.control);
      while (offset < end) {
        if (left <= 0 || isEnough?.() === true) return { segmentId, offset };
        const next = this.#isInMemory(segment, offset)
          ? this.#takeGroup(segment, offset, end)
          : this.#takeMarked(segment, offset, visitDamaged);
        if (next < 0) return undefined;
        this.#visitNewest(visit);
        if (next === offset) return { segmentId, offset };
        left -= Math.max(1, this.#group.count);
        offset = next;
      }
    }
    this.#marks = NO_MARKS;
    return this.end;
  }

  #isInMemory(segment: Segment, offset: number): boolean {
    return this.#context.ring.findOffset(segment.slot, offset) >= 0;
  }

  /**
   * Takes the next records of a page in memory. Returns the offset after them, or a negative number at bytes
   * that were never written.
   */
  #takeGroup(segment: Segment, start: number, end: number): number {
    this.#page.load(segment, start);
    return this.#group.take(this.#page, start, end);
  }

  /**
   * Takes the next live records of an evicted page, and returns the offset of the live record after them;
   * `start` while it is not known which are live.
   */
  #takeMarked(segment: Segment, start: number, visitDamaged: VisitDamaged | undefined): number {
    let marks = this.#marks.get(segment.segmentId);
    const cold = this.#context.evicted?.cold;
    const version = this.#context.control.get(Field.damageReplaced) + (cold?.version ?? 0);
    if (marks === undefined || start >= marks.bytes || version !== this.#markedAt) {
      this.#markedAt = version;
      marks = this.#markFrom(segment);
      this.#page.forget();
    }
    const group = this.#group;
    group.count = 0;
    if (!marks.isComplete && !marks.advance()) return start;
    if (cold !== undefined && !marks.addEvicted(cold, segment)) return start;

    const offset = marks.next(start);
    if (offset >= marks.bytes || this.#isInMemory(segment, offset)) return offset;
    const page = this.#page;
    page.load(segment, offset);
    const next = group.takeMarked(page, marks, offset, marks.bytes);
    let valid = 0;
    while (valid < group.count && page.isValid(group.froms[valid]!)) valid += 1;
    if (valid === group.count && next >= 0) return next;
    const damaged = valid < group.count ? group.froms[valid]! : ~next - page.shift;
    group.count = valid;
    if (endBlindWrites(this.#context.control)) return damaged + page.shift;
    if (visitDamaged === undefined) throw page.damage(damaged);
    this.#passDamaged(damaged, visitDamaged);
    return marks.next(damaged + page.shift + UNIT_BYTES);
  }

  /** Visits the key of the damaged record at byte `from` of the page, or omits it. */
  #passDamaged(from: number, visitDamaged: VisitDamaged): void {
    const { identity, ring, table, evicted, control, segments } = this.#context;
    const page = this.#page;
    const key = (this.#damagedKey ??= new LookupKey(identity.keyHashSeed));
    const address = ring.addresses.addressOf(page.slot, from + page.shift);
    const isNamed = nameRecord(page.itemAt(from), key) !== undefined;
    const isNewest = isNamed
      ? table.holds(key.hash, address) || evicted?.isNewest(key.hash, address)
      : undefined;
    // A footer also lists records that a later segment replaces.
    if (isNewest === false) return;
    if (isNewest === true) visitDamaged(key);
    else if (identity.tolerateDamage !== true) throw withToleranceAdvice(page.damage(from));
    else {
      control.set(Field.hasOrderOmitted, 1);
      const { path } = segments.at(page.slot);
      if (path === this.#omittedIn) return;
      this.#omittedIn = path;
      const actual = 'records with unreadable keys, which range queries skip';
      this.onOmitted?.(corrupt(path, from + page.shift, 'records that match their checksums', actual));
    }
  }

  /** Begins to mark the live records of a segment, and of some that follow it: one scan of the hash index is enough. */
  #markFrom(segment: Segment): LiveMarks {
    const { segments, table } = this.#context;
    const marked = segments.inOrder
      .filter(({ segmentId, isObsolete }) => segmentId >= segment.segmentId && !isObsolete)
      .slice(0, SEGMENTS_MARKED);
    const marks = LiveMarks.of(table, this.#context.ring.addresses, marked);
    this.#marks = new Map(marked.map(({ segmentId }, index) => [segmentId, marks[index]!]));
    return marks[0]!;
  }

  #visitNewest(visit: VisitRecord): void {
    const { newest, addresses, count } = this.#group;
    this.#group.findNewest();
    for (let record = 0; record < count; record += 1) {
      if (newest[record]! >= 0) visit(this.#page.image, newest[record]!, addresses[record]!);
    }
  }
}

/** End of a segment's records. The caller holds the writer lock. */
export function endOf(segment: Segment, control: ControlBlock): number {
  const isActive = control.get(Field.active) === segment.slot + 1;
  return isActive ? control.get(Field.tail) : segment.bytes;
}
