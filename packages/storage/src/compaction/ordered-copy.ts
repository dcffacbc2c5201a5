/**
 * Copies live records to the end of the log in key order, whichever segments they are in: user keys, then system keys. It removes
 * nothing. The originals become garbage, as in an evacuation that is not finished, so a crash or a rollback needs no repair.
 *
 * Groups of keys whose records are adjacent already are skipped, so a repeated copy writes next to nothing. The caller holds the
 * writer lock.
 */
import { CodedError } from '@htkv/base';

import { PAGE_LOG2_MAX } from '../format/geometry.ts';
import { decodeRecordHeader, expiryAt, flagsAt, itemBytes, RecordFlag } from '../format/record.ts';
import { SEGMENT_HEADER_BYTES } from '../format/segment-header.ts';
import { NO_CANDIDATE } from '../index/hash/table-cells.ts';
import { EVERY_KEY, rangeAfter, rangeUpTo, type KeyRange } from '../index/ordered/key-tree/key-range.ts';
import type { PackedKeys } from '../index/ordered/key-tree/packed-keys.ts';
import type { LogContext } from '../log/log-context.ts';
import { GROUP, GroupLookup, hasKey } from '../read/group-lookup.ts';
import { GroupReader } from '../read/group-reader.ts';
import { noteFeatures } from './feature-bits.ts';
import { RecordCopier, type CopyCounts, type CopySource } from './record-copier.ts';

const KEYS_PER_STEP = 4 * GROUP;
/** A step ends after the group with which it has copied this much. */
const STEP_BYTES = 256 * 1024;
/** Records are adjacent if no more than this is between them, as with a commit trailer. */
const GAP_BYTES_MAX = 256;
/** A group is in order despite this many gaps: the ends of pages and segments make some. */
const GAPS_MAX = 2;

export class OrderedCopy implements CopySource {
  readonly counts: CopyCounts = { recordsRelocated: 0, bytesRelocated: 0 };
  readonly #context: LogContext;
  readonly #lookup: GroupLookup;
  readonly #reader: GroupReader;
  readonly #copier: RecordCopier;
  /** The keys that are left in the current key space. */
  #rest: KeyRange | undefined = EVERY_KEY;

  constructor(context: LogContext) {
    this.#context = context;
    this.#lookup = new GroupLookup(context);
    // Any record fits a page.
    this.#reader = new GroupReader(context, 1 << PAGE_LOG2_MAX);
    this.#copier = new RecordCopier(context, this.counts, GROUP);
  }

  get isDone(): boolean {
    return this.#rest === undefined;
  }

  get image(): CopySource['image'] {
    return this.#reader.image;
  }

  /** Private memory stays as it is. */
  requirePresent(): void {
    // Nothing to check.
  }

  /** Copies the next few groups. Throws what listing keys and appending throw. */
  step(): void {
    const { ordered } = this.#context.index;
    if (this.#rest === undefined) return;
    const range = this.#rest.upper === undefined ? this.#upToLastKey(this.#rest) : this.#rest;
    const keys = ordered.list(range, false, KEYS_PER_STEP, Infinity);
    const bytesMax = this.counts.bytesRelocated + STEP_BYTES;
    let end = 0;
    while (end < keys.count && this.counts.bytesRelocated < bytesMax) {
      const first = end;
      end = Math.min(keys.count, first + GROUP);
      this.#reorder(keys, first, end - first, range.system);
    }
    if (end > 0) this.#rest = rangeAfter(range, keys.keyAt(end - 1), false);
    else this.#rest = range.system === undefined ? { ...EVERY_KEY, system: true } : undefined;
  }

  /** Ends a range at its present last key, so that a writer of ascending keys cannot keep the copy running. */
  #upToLastKey(range: KeyRange): KeyRange {
    const last = this.#context.index.ordered.list(range, true, 1, Infinity);
    return last.count === 0 ? range : rangeUpTo(range, last.keyAt(0), false);
  }

  #reorder(keys: PackedKeys, first: number, count: number, system: true | undefined): void {
    const { addresses } = this.#lookup;
    this.#lookup.find(keys, first, count, system);
    for (let member = 0; member < count; member += 1) {
      if (addresses[member] === NO_CANDIDATE)
        addresses[member] = this.#find(keys.keyAt(first + member), system);
    }
    if (this.#read(keys, first, 0, count)) {
      if (this.#countGaps(count) > GAPS_MAX) this.#copy(0, count);
      return;
    }
    // The records are too long to be read together, or one is damaged, or two keys have the same hash.
    for (let member = 0; member < count; member += 1) {
      addresses[member] = this.#find(keys.keyAt(first + member), system);
      if (this.#read(keys, first, member, member + 1)) this.#copy(member, member + 1);
    }
  }

  /** The address of a key; 0 if its record cannot be read. It then stays where it is, and compaction reports it. */
  #find(key: Uint8Array, system: true | undefined): number {
    try {
      return this.#context.index.find(key, system);
    } catch (error) {
      if (error instanceof CodedError) return 0;
      throw error;
    }
  }

  /**
   * Reads the members from `start` up to `end` from their files, since only there all records have their checksums. Those that are
   * not written yet are left out. Returns whether each of the others was verified and has its key.
   */
  #read(keys: PackedKeys, first: number, start: number, end: number): boolean {
    const { segments } = this.#context;
    const { addresses } = this.#lookup;
    const reader = this.#reader;
    reader.clear();
    for (let member = start; member < end; member += 1) {
      const address = addresses[member]!;
      const segment = address === 0 ? undefined : segments.at(segments.addresses.slotOf(address));
      if (segment?.isCommitted(segments.addresses.offsetOf(address)) === true) reader.add(member, address);
      else addresses[member] = 0;
    }
    reader.read(1, false);
    for (let member = start; member < end; member += 1) {
      const at = reader.positions[member]!;
      if (addresses[member] !== 0 && (at < 0 || !hasKey(reader.image.words, at, keys, first + member)))
        return false;
    }
    return true;
  }

  #countGaps(count: number): number {
    const space = this.#context.ring.addresses;
    let gaps = 0;
    let expected: number | undefined;
    for (let member = 0; member < count; member += 1) {
      if (!this.#isMovable(member)) continue;
      // Addresses in bytes, as if the slots were one file.
      const start = this.#lookup.addresses[member]! * (1 << space.alignmentLog2);
      if (expected !== undefined && (start < expected || start > expected + GAP_BYTES_MAX)) gaps += 1;
      expected = start + itemBytes(this.image.view, 4 * this.#reader.positions[member]!);
    }
    return gaps;
  }

  /** A separate value takes a read of its own wherever its record is. */
  #isMovable(member: number): boolean {
    const at = this.#reader.positions[member]!;
    return at >= 0 && (flagsAt(this.image.words, at) & RecordFlag.separated) === 0;
  }

  #copy(start: number, end: number): void {
    const { control, guard, log } = this.#context;
    const { words, view } = this.image;
    const copier = this.#copier;
    guard.append(() => {
      // Copies that shared a segment with originals would be copied again when those are removed.
      if (this.counts.recordsRelocated === 0 && log.tail > SEGMENT_HEADER_BYTES) log.sealSoon(false);
      copier.clear();
      for (let member = start; member < end; member += 1) {
        if (!this.#isMovable(member)) continue;
        const at = this.#reader.positions[member]!;
        const address = this.#lookup.addresses[member]!;
        const bytes = itemBytes(view, 4 * at);
        noteFeatures(control, flagsAt(words, at));
        if (expiryAt(words, at) === undefined)
          copier.add(4 * at, bytes, this.#lookup.hashes[member]!, address);
        else copier.copyWith(this, 4 * at, bytes, address, decodeRecordHeader(view, 4 * at)!);
      }
      copier.copyAdded(this);
    });
  }
}
