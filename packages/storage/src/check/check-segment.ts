/**
 * Checks the part of a segment that belongs to the log: header and groups; if it is sealed, sections and footer up to the
 * end of the file; and the separate values of its records.
 */
import { equalBytes } from '@htkv/base/internal';

import { crc32Range } from '../base/crc32.ts';
import type { Steps } from '../base/steps.ts';
import type { AddressSpace } from '../format/address.ts';
import { COMMIT_TRAILER_BYTES, decodeCommitTrailer, type CommitTrailer } from '../format/commit-trailer.ts';
import { UNIT_BYTES } from '../format/geometry.ts';
import { SegmentState, type ManifestEntry } from '../format/manifest.ts';
import { PageWalk } from '../format/page-walk.ts';
import {
  decodeRecordHeader,
  isValidRecord,
  itemType,
  recordPointer,
  RecordType,
  type RecordHead,
  type ValuePointer,
} from '../format/record.ts';
import { SEGMENT_FOOTER_BYTES } from '../format/segment-footer.ts';
import {
  chainStart,
  decodeSegmentHeader,
  SEGMENT_HEADER_BYTES,
  segmentSeed,
} from '../format/segment-header.ts';
import { VALUE_HEADER_BYTES, type ValueWrite } from '../format/value-header.ts';
import { pathOf } from '../fs/checked-io.ts';
import { validateFooter, validateSections } from '../index/cold/index-and-footer.ts';
import { CheckedFile, type CheckContext, type Damage } from '../segment/checked-file.ts';
import type { SegmentContext } from '../segment/segment-context.ts';
import type { SegmentTable } from '../segment/segment-table.ts';
import { validateValueHeader } from '../segment/value-files.ts';

/** What was known of a segment at one moment; anything written since is not checked. */
export type SegmentExtentSeen = Pick<ManifestEntry, 'segmentId' | 'slot' | 'state' | 'bytes' | 'chain'>;

export interface SegmentCheckContext extends CheckContext {
  readonly addresses: AddressSpace;
  readonly pageBytes: number;
  readonly onRecord: (record: CheckedRecord) => void;
  /** The start of the first page to check, for a check that is resumed. */
  readonly firstPageAt?: number;
}

/** A separate value, as its record describes it. */
export interface SeparatedValueSeen {
  readonly pointer: ValuePointer;
  readonly valueBytes: number;
  readonly keyHash: number;
  readonly sequence: number;
  readonly address: number;
}

/** The separate value of a record in the segment at `slot`; undefined if it has none. */
export function separatedValueOf(
  { head: header, offset, view, at }: CheckedRecord,
  slot: number,
  addresses: AddressSpace,
): SeparatedValueSeen | undefined {
  if (!header.separated) return undefined;
  const { valueBytes, keyHash, sequence } = header;
  const address = addresses.addressOf(slot, offset);
  return { pointer: recordPointer(view, at, header), valueBytes, keyHash, sequence, address };
}

/** The segments of a store that is in use. */
export function extentsOf({ inOrder }: SegmentTable): SegmentExtentSeen[] {
  return inOrder.map(({ segmentId, slot, state, bytes, chain }) => ({
    segmentId,
    slot,
    state,
    bytes,
    chain,
  }));
}

/** Checks a segment. Yields the number of bytes checked, page by page; returns the number of groups. */
export function* checkSegment(
  checkContext: SegmentCheckContext,
  seen: SegmentExtentSeen,
): Generator<number, number, undefined> {
  const path = pathOf(checkContext, 'segment', seen.segmentId);
  let isOpen = false;
  const file = CheckedFile.open(checkContext.fileSystem, path, (damage) => {
    // Without the file, none of its records can be read.
    checkContext.found(
      isOpen ? damage : { ...damage, ...addressesOf(checkContext, seen, SEGMENT_HEADER_BYTES, seen.bytes) },
    );
  });
  if (file === undefined) return 0;
  isOpen = true;
  try {
    const header = file.read(new Uint8Array(SEGMENT_HEADER_BYTES), 0);
    const seed = header && seedOf(header, checkContext.storeId, seen, file);
    if (seed === undefined) return 0;
    const groups = yield* checkGroups(
      checkContext,
      seen,
      file,
      new PageCheck(seed, chainStart(header!), {
        onBadRun: ({ offset, end, expected, actual }) =>
          checkContext.found({
            path,
            offset,
            expected,
            actual,
            ...addressesOf(checkContext, seen, offset, end),
          }),
        onRecord: checkContext.onRecord,
      }),
    );
    const footer =
      seen.state === SegmentState.sealed ? validateFooter(file, seed, seen.bytes, seen.chain) : undefined;
    if (footer === undefined) return groups;
    yield* validateSections(file, seed, footer);
    yield SEGMENT_FOOTER_BYTES;
    return groups;
  } finally {
    file.close();
  }
}

function* checkGroups(
  { pageBytes, firstPageAt = 0 }: SegmentCheckContext,
  seen: SegmentExtentSeen,
  file: CheckedFile,
  check: PageCheck,
): Generator<number, number, undefined> {
  const buffer = new Uint8Array(Math.min(pageBytes, seen.bytes));
  if (firstPageAt > 0) check.skip(firstPageAt);
  for (let start = firstPageAt; start < seen.bytes; start += pageBytes) {
    const end = Math.min(seen.bytes, start + pageBytes);
    const page = file.read(buffer.subarray(0, end - start), start);
    if (page === undefined) check.skip(end);
    else check.check(page, start);
    yield end - start;
  }
  if (!check.isDamaged && check.chain !== seen.chain) {
    file.damaged(seen.bytes, 'the checksum recorded for the segment', 'another checksum');
  }
  return check.groups;
}

/** The seed of the segment's checksums; undefined, and reported, if the header is not that of the segment. */
function seedOf(
  bytes: Uint8Array,
  storeId: Uint8Array,
  seen: SegmentExtentSeen,
  file: CheckedFile,
): number | undefined {
  const header = file.decoded(() => decodeSegmentHeader(bytes))?.header;
  if (header === undefined) return undefined;
  const { segmentId, slot, identity } = header;
  const isOwn = segmentId === seen.segmentId && slot === seen.slot && equalBytes(identity.storeId, storeId);
  if (isOwn) return segmentSeed(header);
  file.damaged(0, 'the segment that the manifest lists', 'another one');
  return undefined;
}

/** The addresses of the records that begin between two offsets. */
function addressesOf(
  { addresses }: SegmentCheckContext,
  { slot }: SegmentExtentSeen,
  offset: number,
  end: number,
): { from: number; end: number } {
  if (end <= offset) return { from: 0, end: 0 };
  const from = addresses.addressAround(slot, offset - 1) + 1;
  return { from, end: addresses.addressAround(slot, end - 1) + 1 };
}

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
  /** Its offset in the segment. */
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

/**
 * Checks the groups of a segment page by page: every record by its checksum, every group by its trailer, and
 * every trailer by the chain. After damage, it continues with the next valid record or trailer, so that each
 * finding is one contiguous damaged run.
 */
class PageCheck {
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
        expected: 'records that match their commit trailer',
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
    const header = decodeRecordHeader(view, at)!;
    this.#groupRecords += 1;
    this.#sink.onRecord({ head: header, offset: start + at, bytes, view, at });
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

/** Checks a separate value against the pointer in its record. Yields the number of bytes checked. */
export function* checkValue(
  checkContext: CheckContext,
  value: SeparatedValueSeen,
): Generator<number, void, undefined> {
  const { pointer, valueBytes, address } = value;
  const path = pathOf(checkContext, 'value', pointer.valueId);
  const found = (damage: Damage): void => checkContext.found({ ...damage, from: address, end: address + 1 });
  const file = CheckedFile.open(checkContext.fileSystem, path, found);
  if (file === undefined) return;
  try {
    if (!validateValueHeader(file, checkContext.storeId, pointer, valueBytes)) return;
    yield VALUE_HEADER_BYTES;
    const end = VALUE_HEADER_BYTES + valueBytes;
    const checksum = yield* file.checksum(VALUE_HEADER_BYTES, end, pointer.valueId >>> 0);
    if (checksum === undefined || checksum === pointer.checksum) return;
    file.damaged(VALUE_HEADER_BYTES, 'a value that matches its checksum', 'another checksum');
  } finally {
    file.close();
  }
}

/**
 * Finds the writes that separate values belong to in the log, for value files whose headers do not record
 * them. Each segment is read through a file handle of its own. O(log). Returns them by value id. Values that
 * the log does not refer to, or whose record cannot be read, are missing.
 */
export function* writesOfValues(context: SegmentContext): Steps<ReadonlyMap<number, ValueWrite>> {
  const writes = new Map<number, ValueWrite>();
  const { addresses, pageBytes } = context.ring;
  const onRecord = ({ head: header, view, at }: CheckedRecord): void => {
    const { keyHash, sequence } = header;
    if (header.separated) writes.set(recordPointer(view, at, header).valueId, { keyHash, sequence });
  };
  const checkContext = { ...context, addresses, pageBytes, found: () => undefined, onRecord };
  for (const segment of extentsOf(context.segments)) {
    const check = checkSegment(checkContext, segment);
    while (check.next().done !== true) yield;
  }
  return writes;
}
