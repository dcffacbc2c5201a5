/**
 * Keys that the hash table has evicted to stay within its memory budget. They are found through the footers
 * of the sealed segments that hold their newest records, and return to the table when they are looked up.
 *
 * Keys are evicted by whole segments, the oldest first. A state in shared memory records for each segment
 * whether keys whose newest record is in it may be missing in the table:
 *
 * ```
 * present -- evicted to keep the table small --> missing -- compaction begins --> returning
 *    '------------- compaction begins ---------> held <-- all its keys are back ----'
 * ```
 *
 * Only rebuilds remove cells, and only those of segments that are `missing`. States change under the writer
 * lock, and a version counter changes before the first cell is removed and before a segment is no
 * longer searched. So a reader that finds the counter unchanged has searched every segment that could hold
 * the key. Compaction copies a segment's records once all its keys are back; the segment is not searched from
 * then on, so what compaction drops stays dropped. A checkpoint names such a segment, and recovery holds it again.
 *
 * Keys with an expiry time are not evicted, because expired keys are found through the table.
 */
import { CodedError } from '@htkv/base';
import { equalBytes } from '@htkv/base/internal';

import { UNIT_LOG2 } from '../../format/geometry.ts';
import { SegmentState } from '../../format/manifest.ts';
import type { SegmentContext } from '../../segment/segment-context.ts';
import type { Segment } from '../../segment/segment.ts';
import { fence } from '../../threads/memory-order.ts';
import { Word } from '../../threads/shared-memory.ts';
import { Field } from '../../threads/store-fields.ts';
import type { CellKeeper } from '../hash/index-memory.ts';
import type { LogReader } from '../reader/log-reader.ts';
import { FooterCache, type AskedSegment, type FooterStats } from './footer-cache.ts';

/**
 * State of a segment. `present`: all its keys are in the table. `missing`: some are not. `returning`: they
 * are being put back. `held`: all are in the table, and none may be evicted.
 */
const ColdState = { present: 0, missing: 1, returning: 2, held: 3 } as const;

/** Two words per cell, in two tables: the current one and the one it is rebuilt into. */
const BYTES_PER_CELL = 16;

type IsInIndex = (key: Uint8Array, system: true | undefined) => boolean;

export class ColdKeys implements CellKeeper {
  readonly budget: number;
  readonly capacityLog2Goal: number;
  readonly #context: SegmentContext;
  /** A reader of its own: other readers must stay on their records. */
  readonly #reader: LogReader;
  readonly #states: Int32Array;
  readonly #words: Int32Array;
  readonly #footers: FooterCache;
  /** Segments that may hold keys missing in the table, newest first, at version `#searchedAt`. */
  #searched: readonly AskedSegment[] = [];
  #searchedAt = -1;

  /** Half of `budget`, in bytes, is for the table, and half for the footers that this thread caches. */
  constructor(budget: number, context: SegmentContext, reader: LogReader) {
    this.#reader = reader;
    this.budget = budget;
    this.#context = context;
    this.#states = context.shared.coldStates;
    this.#words = context.shared.words;
    this.capacityLog2Goal = Math.floor(Math.log2(budget / 2 / BYTES_PER_CELL));
    this.#footers = new FooterCache(budget / 2, context.ring);
  }

  get stats(): FooterStats {
    return this.#footers.stats;
  }

  /** Drops references to the log's memory, after the ring has dropped its own. */
  release(): void {
    this.#reader.release();
  }

  /** Runs a step under the writer lock. */
  withLock<Result>(step: () => Result): Result {
    return this.#context.session.run(step);
  }

  /** The version counter, to validate with {@link isAt}. Any thread may read it. */
  get version(): number {
    return Atomics.load(this.#words, Word.coldVersion);
  }

  /** Whether the segments to search are still those of that version. Any thread may call it. */
  isAt(version: number): boolean {
    fence();
    return this.version === version;
  }

  /** Whether any key may be missing in the table. */
  get isAnyMissing(): boolean {
    return this.#states.some((state) => isSearched(state));
  }

  /**
   * False if no key with that hash is missing in the table. True also if finding out needs the writer lock.
   * Any thread may call it.
   */
  mayHold(keyHash: number, version: number): boolean {
    if (this.#searchedAt !== version) this.#updateSearched(version);
    for (const { footer } of this.#searched) if (footer === undefined || footer.mayHold(keyHash)) return true;
    return false;
  }

  /**
   * Address of the newest record of a key that is missing in the table, 0 if it has none. The caller holds
   * the writer lock. Throws `STORAGE_CORRUPT` and `STORAGE_IO`.
   */
  resolve(keyHash: number, key: Uint8Array): number {
    this.#updateSearched(this.version);
    return this.#resolveBefore(this.#searched.length, keyHash, key);
  }

  /**
   * Whether `matches` is true for the newest record of a key with that hash that is missing in the table.
   * Puts no key back. The caller holds the writer lock. Throws `STORAGE_CORRUPT` and `STORAGE_IO`.
   */
  hasNewest(keyHash: number, matches: (address: number) => boolean, isInIndex: IsInIndex): boolean {
    const reader = this.#reader;
    return this.candidates(keyHash).some((address) => {
      if (!matches(address)) return false;
      reader.open(address);
      const { system } = reader;
      const key = reader.copyKey();
      return !isInIndex(key, system) && this.resolve(keyHash, key) === address;
    });
  }

  /** Addresses that the footers have for a hash, from the newest segment on. The caller holds the writer lock. */
  candidates(keyHash: number): number[] {
    this.#updateSearched(this.version);
    return this.#searched.flatMap((asked) => this.#footers.addressesOf(asked, keyHash));
  }

  /** The {@link candidates} that were written after the one at `address`; undefined if that is not one of them. */
  candidatesAfter(keyHash: number, address: number): number[] | undefined {
    const slot = this.#context.ring.addresses.slotOf(address);
    if (!isSearched(this.#states[slot]!)) return undefined;
    this.#updateSearched(this.version);
    const later: number[] = [];
    for (const asked of this.#searched) {
      const found = this.#footers.addressesOf(asked, keyHash);
      if (asked.segment.slot === slot)
        return found.includes(address) ? [...later, ...found.filter((each) => each > address)] : undefined;
      later.push(...found);
    }
    return undefined;
  }

  /**
   * Visits some offsets in a segment at which the newest record of an evicted key may begin. Returns `first` for
   * the next call; undefined at the end. The caller holds the writer lock.
   */
  visitOffsets({ slot }: Segment, first: number, visit: (offset: number) => void): number | undefined {
    this.#updateSearched(this.version);
    const asked = this.#searched.find(({ segment }) => segment.slot === slot);
    return asked && this.#footers.visitOffsets(asked, first, visit);
  }

  /**
   * Address of the newest record of a key in the first `count` of the searched segments; 0 if they have none.
   */
  #resolveBefore(count: number, keyHash: number, key: Uint8Array): number {
    for (let index = 0; index < count; index += 1) {
      const address = this.#footers.find(this.#searched[index]!, keyHash, key, (at) => this.#isOf(at, key));
      if (address !== 0) return address;
    }
    return 0;
  }

  /**
   * Addresses of the newest records of all keys missing in the table; `isInIndex` returns whether the table
   * has a key. The caller holds the writer lock throughout. Throws if a segment cannot be read. O(records of
   * the segments), each with a few reads.
   */
  *addresses(isInIndex: IsInIndex): Generator<number, void, undefined> {
    this.#updateSearched(this.version);
    const reader = this.#reader;
    for (const [index, { segment }] of this.#searched.entries()) {
      const { units, count } = this.#footers.entriesOf(segment);
      for (let entry = 0; entry < count; entry += 1) {
        const address = this.#context.ring.addresses.addressOf(segment.slot, units[entry]! << UNIT_LOG2);
        reader.open(address);
        const { keyHash, system } = reader;
        const key = reader.copyKey();
        if (isInIndex(key, system) || this.#resolveBefore(index, keyHash, key) !== 0) continue;
        // Entries of this segment may share the hash; only the newest record of the key counts.
        if (this.#resolveBefore(index + 1, keyHash, key) === address) yield address;
      }
    }
  }

  makeRoom(keys: number, wanted: number): number {
    const { segments, shared } = this.#context;
    let left = keys;
    let isChanged = false;
    for (const segment of segments.inLog) {
      if (left <= wanted) break;
      if (!this.#canLeave(segment)) continue;
      const garbageBytes = shared.garbage[segment.slot]! * 2 ** UNIT_LOG2;
      const live = segment.recordCount * Math.max(0, 1 - garbageBytes / segment.bytes);
      Atomics.store(this.#states, segment.slot, ColdState.missing);
      isChanged = true;
      left -= live;
    }
    if (isChanged) this.#raiseVersion();
    return Math.max(0, left);
  }

  /**
   * For recovery: marks the sealed segments up to the one with id `segmentId`, whose keys may be missing in
   * the table unless they are held.
   */
  expectMissing(segmentId: number): void {
    for (const segment of this.#context.segments.inLog) {
      const isHeld = this.#states[segment.slot] === ColdState.held;
      if (segment.state === SegmentState.sealed && !isHeld && segment.segmentId <= segmentId)
        Atomics.store(this.#states, segment.slot, ColdState.missing);
    }
    this.#raiseVersion();
  }

  /**
   * Selects keys to evict until about `wanted` are left, for recovery, which knows the number of keys per
   * slot. Returns the slots whose keys are evicted.
   */
  leavingSlots(keys: number, wanted: number, keysBySlot: Int32Array): ReadonlySet<number> {
    const leaving = new Set<number>();
    let left = keys;
    for (const segment of this.#context.segments.inLog) {
      if (left <= wanted) break;
      if (!this.isMissingIn(segment.slot) && !this.#canLeave(segment)) continue;
      Atomics.store(this.#states, segment.slot, ColdState.missing);
      leaving.add(segment.slot);
      left -= keysBySlot[segment.slot]!;
    }
    this.#raiseVersion();
    return leaving;
  }

  isLeaving(address: number): boolean {
    if (!this.isMissingIn(this.#context.ring.addresses.slotOf(address))) return false;
    if (this.#context.control.get(Field.keysWithExpiry) === 0) return true;
    const reader = this.#reader;
    try {
      reader.open(address);
      return reader.expiresAt === undefined;
    } catch (error) {
      if (!(error instanceof CodedError)) throw error;
      return false;
    }
  }

  /** Whether keys with their newest records in `slot` are evicted. */
  isMissingIn(slot: number): boolean {
    return this.#states[slot] === ColdState.missing;
  }

  /**
   * Stops evicting keys that have their newest records in `segment`. Returns whether all of them are in the
   * table. The caller holds the writer lock.
   */
  hold({ slot }: Segment): boolean {
    const state = this.#states[slot];
    if (state === ColdState.missing) Atomics.store(this.#states, slot, ColdState.returning);
    else if (state === ColdState.present) Atomics.store(this.#states, slot, ColdState.held);
    return this.#states[slot] === ColdState.held;
  }

  /**
   * Records that all keys of `segment` are back in the table after {@link hold}. The caller holds the writer
   * lock.
   */
  endReturning({ slot }: Segment): void {
    // Raised before the state changes: a reader that missed a key now back in the table, and then skips the
    // segment, has to look again.
    this.#raiseVersion();
    Atomics.store(this.#states, slot, ColdState.held);
    // Raised again afterwards: a reader that still searched the segment could find what compaction drops.
    this.#raiseVersion();
  }

  /** Changes the version: a thread that died may have changed states without doing so. */
  repair(): void {
    this.#raiseVersion();
  }

  #raiseVersion(): void {
    Atomics.add(this.#words, Word.coldVersion, 1);
  }

  #canLeave(segment: Segment): boolean {
    return (
      this.#states[segment.slot] === ColdState.present &&
      segment.state === SegmentState.sealed &&
      segment.recordCount > 0 &&
      this.#footers.canFind(segment)
    );
  }

  /** Determines which segments to search. */
  #updateSearched(version: number): void {
    if (this.#searchedAt === version) return;
    const found: Segment[] = [];
    for (let slot = 0; slot < this.#states.length; slot += 1) {
      if (!isSearched(this.#states[slot]!)) continue;
      const segment = this.#context.segments.find(slot);
      if (segment !== undefined) found.push(segment);
    }
    this.#searched = this.#footers.only(found.sort((one, other) => other.segmentId - one.segmentId));
    this.#searchedAt = version;
  }

  #isOf(address: number, key: Uint8Array): boolean {
    const reader = this.#reader;
    reader.open(address);
    return equalBytes(reader.copyKey(), key);
  }
}

function isSearched(state: number): boolean {
  return state === ColdState.missing || state === ColdState.returning;
}
