/**
 * Builds the index during recovery: from records in log order, or from the cells of a checkpoint and the
 * records after it. It keeps counts of its own, which are published once at the end.
 *
 * A record names the address that it replaces, so its cell is found by hash and that address, without reading
 * a key. Keys are only compared if a cell has the same 32-bit hash and another address.
 *
 * **Up to the end of a checkpoint**, records only update outdated cells, since the cells were copied one
 * after the other while writes continued. The records of each key form a chain, from each to the one that it
 * replaces. The cell points at one of them, or was copied before the key existed. A chain whose cell was not
 * found yet is tracked by the address of its newest record; if its cell is never found, the key is new. So no
 * keys are compared or read.
 */
import { assert } from '@htkv/base';

import { UNIT_BYTES } from '../format/geometry.ts';
import type { LogImage } from '../format/page-walk.ts';
import {
  decodeRecordHeader,
  expiryAt,
  flagsAt,
  isDeleteAt,
  keyHashAt,
  previousAt,
  RecordFlag,
  recordKey,
  unitsAt,
} from '../format/record.ts';
import type { DamagedRecords, HasHash } from '../index/damaged-records.ts';
import { ExpiryTimes, keptExpiry } from '../index/expiry/expiry-times.ts';
import type { RecoveredCounts } from '../index/expiry/key-counts.ts';
import { Mark, type IndexLoader } from '../index/hash/index-loader.ts';
import type { IndexContext } from '../index/index-context.ts';
import type { LogReader } from '../index/reader/log-reader.ts';
import type { SegmentTable } from '../segment/segment-table.ts';
import { OldestTombstones } from './oldest-tombstones.ts';

/** The counts stated in a checkpoint. */
export interface ExpectedCheckpoint extends RecoveredCounts {
  readonly cellCount: number;
  readonly isPartial: number;
  readonly heldSegmentId: number;
}

/** Instead of a cell's word: there is no cell. */
const NOWHERE = -1;
const WORD = 2 ** 32;

/** Number of records prefetched at a time. */
const GROUP = 32;

export class IndexBuilder {
  readonly #loader: IndexLoader;
  readonly #isLimited: boolean;
  readonly #reader: LogReader;
  readonly #damaged: DamagedRecords;
  readonly #segments: SegmentTable;
  /** Units of records that are not the newest of their keys, by slot. */
  readonly #garbage: Int32Array;
  #deletedKeys = 0;
  #keysWithExpiry = 0;
  #systemKeys = 0;
  /** Expiry times by address; undefined if some are only known from the records. */
  #expiryTimes: ExpiryTimes | undefined = new ExpiryTimes();
  /** Mark of the keys loaded from a checkpoint. */
  #loadedMark = 0;
  /** Number of keys of a partial checkpoint that have no cell; undefined if all keys have one. */
  #keysWithoutCell: number | undefined;
  #checkpointKeys = 0;
  #heldSegmentId = 0;
  /** Set after the end of a partial checkpoint, unless all keys of the oldest segment have a cell. */
  #oldestTombstones: OldestTombstones | undefined;
  /** Hash and mark of the chains whose cell was not found yet, by the address of their newest record. */
  readonly #unmatched = new Map<number, number>();
  /** Pairs of address and key hash of replaced records from before the end of the checkpoint; see {@link countUnread}. */
  readonly #unread: number[] = [];
  /** The same for keys without a cell, which have no expiry time; and whether they have no other mark either. */
  readonly #unreadCold: number[] = [];
  #areColdPlain = true;
  /** Sink for prefetch reads, so that the JIT does not remove them. */
  readonly #prefetched = new Int32Array(1);

  constructor(loader: IndexLoader, context: IndexContext) {
    this.#isLimited = context.memoryTerms.account.limitBytes !== Infinity;
    this.#loader = loader;
    this.#reader = context.reader;
    this.#damaged = context.index.damaged;
    this.#segments = context.segments;
    this.#garbage = context.shared.garbage;
  }

  get counts(): RecoveredCounts {
    return {
      keys: this.#loader.used + (this.#keysWithoutCell ?? 0),
      deletedKeys: this.#deletedKeys,
      keysWithExpiry: this.#keysWithExpiry,
      systemKeys: this.#systemKeys,
    };
  }

  get expiryTimes(): ExpiryTimes | undefined {
    return this.#expiryTimes;
  }

  /** Starts over with an empty index. */
  clear(): void {
    this.#loader.clear();
    this.#garbage.fill(0);
    this.#unmatched.clear();
    this.#unread.length = 0;
    this.#unreadCold.length = 0;
    this.#deletedKeys = 0;
    this.#keysWithExpiry = 0;
    this.#systemKeys = 0;
    this.#expiryTimes = new ExpiryTimes();
    this.#loadedMark = 0;
    this.#keysWithoutCell = undefined;
    this.#oldestTombstones = undefined;
  }

  /**
   * Makes space for `records`, with up to `keys` more keys. They may be overwrites, so under a memory limit the table grows only
   * when it is full.
   */
  expectMore(keys: number, records: number): void {
    if (this.#isLimited) this.#loader.expectNotes(records);
    else this.#loader.expect(this.#loader.used + keys);
  }

  /** Sets the counts of a checkpoint for all keys up to its end; called before its cells are added. */
  expectCheckpoint(expected: ExpectedCheckpoint): void {
    const { keys, deletedKeys, keysWithExpiry, cellCount, isPartial } = expected;
    this.#loader.expect(Math.min(keys, cellCount));
    this.#checkpointKeys = keys;
    this.#heldSegmentId = expected.heldSegmentId;
    this.#keysWithoutCell = isPartial === 1 ? 0 : undefined;
    this.#deletedKeys = deletedKeys;
    this.#keysWithExpiry = keysWithExpiry;
    this.#systemKeys = expected.systemKeys;
    this.#areColdPlain = deletedKeys + this.#systemKeys === 0;
    this.#loadedMark = this.#areColdPlain && keysWithExpiry === 0 ? 0 : Mark.isUnknown;
    if (keysWithExpiry > 0) this.#expiryTimes = undefined;
  }

  /** Sets the garbage that a checkpoint states for the segment in `slot`. */
  expectGarbage(slot: number, units: number): void {
    this.#garbage[slot] = units;
  }

  /**
   * Adds cells of a checkpoint, whose keys have no cells yet: the first `count` pairs of hash and address.
   */
  addCells(pairs: Int32Array, count: number): void {
    this.#loader.insertAll(pairs, count, this.#loadedMark);
  }

  /**
   * Makes the records at `offsets` of the segment in `slot` the newest of their keys. Called in log order.
   */
  take(slot: number, image: LogImage, offsets: readonly number[]): void {
    const { words } = image;
    const loader = this.#loader;
    const { addresses } = this.#segments;
    const canFill = this.#oldestTombstones === undefined;
    for (let index = 0; index < offsets.length; index += 1) {
      if (index % GROUP === 0) this.#lookAhead(words, offsets, index);
      // The loader replaces its table when that has to grow.
      const { cells } = loader;
      const offset = offsets[index]!;
      const at = offset >>> 2;
      const hash = keyHashAt(words, at);
      const address = addresses.addressOf(slot, offset) | 0;
      let word = loader.start(hash);
      while (cells[word] !== 0 && cells[word] !== hash) word = loader.after(word);
      const isNew = cells[word] === 0 && previousAt(words, at) === 0 && markOf(words, at) === 0;
      if (isNew && canFill && loader.fill(word, hash, address, unitsAt(words, at))) continue;
      this.#takeOne(image, offset, address);
    }
  }

  /**
   * Makes one record the newest of its key: one that may replace another record, is a delete or has an expiry
   * time.
   */
  #takeOne(image: LogImage, offset: number, address: number): void {
    const { words } = image;
    const loader = this.#loader;
    const { cells } = loader;
    const at = offset >>> 2;
    const hash = keyHashAt(words, at);
    const previous = previousAt(words, at) | 0;
    const mark = markOf(words, at);
    let isShared = false;
    let cell = NOWHERE;
    for (let word = loader.start(hash); cells[word] !== 0; word = loader.after(word)) {
      if (cells[word] !== hash) continue;
      if (cells[word + 1] === previous) {
        cell = word;
        break;
      }
      isShared = true;
    }
    if (cell === NOWHERE && isShared) cell = this.#cellOfKey(image, offset, hash);
    const units = unitsAt(words, at);
    if (cell === NOWHERE) {
      const replaced = previous >>> 0 || (this.#oldestTombstones?.find(hash, keyAt(image, offset)) ?? 0);
      if (replaced !== 0 && this.#keysWithoutCell !== undefined) {
        this.#keysWithoutCell -= 1;
        this.#unreadCold.push(replaced | 0, hash);
      }
      loader.insert(hash, address, mark, units);
    } else {
      const replaced = cells[cell + 1]! >>> 0;
      if (loader.unitsAt(cell) === 0) this.#unread.push(replaced | 0, hash);
      else this.#countReplaced(replaced, loader.unitsAt(cell) * UNIT_BYTES, loader.markAt(cell));
      loader.replace(cell, address, mark, units);
    }
    if (mark !== 0) this.#countNewest(words, at, address >>> 0, mark);
  }

  /** Prefetches the cells of the next records' keys, so that the cache misses overlap. */
  #lookAhead(words: Int32Array, offsets: readonly number[], from: number): void {
    const end = Math.min(from + GROUP, offsets.length);
    let prefetched = 0;
    for (let index = from; index < end; index += 1) {
      prefetched ^= this.#loader.prefetch(keyHashAt(words, offsets[index]! >>> 2));
    }
    this.#prefetched[0] = prefetched;
  }

  /** Whether there is a cell with that hash and address. */
  holds(keyHash: number, address: number): boolean {
    const loader = this.#loader;
    const { cells } = loader;
    const hash = keyHash | 0;
    for (let word = loader.start(hash); cells[word] !== 0; word = loader.after(word)) {
      if (cells[word] === hash && cells[word + 1] === (address | 0)) return true;
    }
    return false;
  }

  /**
   * Updates outdated cells of a checkpoint from the records before its end. Called in log order, from its
   * begin on.
   */
  move(slot: number, { words }: LogImage, offsets: readonly number[]): void {
    const loader = this.#loader;
    const { cells } = loader;
    const unmatched = this.#unmatched;
    for (const offset of offsets) {
      const at = offset >>> 2;
      const hash = keyHashAt(words, at);
      const previous = previousAt(words, at) | 0;
      const address = this.#segments.addresses.addressOf(slot, offset) | 0;
      const mark = markOf(words, at);
      let cell = NOWHERE;
      for (let word = loader.start(hash); cells[word] !== 0; word = loader.after(word)) {
        if (cells[word] !== hash) continue;
        const found = cells[word + 1];
        if (found !== address && found !== previous) continue;
        cell = word;
        break;
      }
      unmatched.delete(previous);
      if (cell === NOWHERE) unmatched.set(address, (hash >>> 0) + mark * WORD);
      else loader.replace(cell, address, mark, unitsAt(words, at));
    }
  }

  /**
   * Called at the end of a checkpoint: chains without a cell belong to new keys, or to keys without a cell.
   */
  endMoving(): void {
    for (const [address, hashAndMark] of this.#unmatched) {
      this.#loader.insert(hashAndMark | 0, address, Math.floor(hashAndMark / WORD), 0);
    }
    this.#unmatched.clear();
    if (this.#keysWithoutCell === undefined) return;
    this.#keysWithoutCell = Math.max(0, this.#checkpointKeys - this.#loader.used);
    if (this.#segments.inOrder[0]?.segmentId !== this.#heldSegmentId)
      this.#oldestTombstones = OldestTombstones.open(this.#segments);
  }

  /**
   * Finds the cell of a record's key, if cells with its hash have other addresses than the one that it
   * replaces.
   */
  #cellOfKey(image: LogImage, offset: number, hash: number): number {
    const key = keyAt(image, offset);
    let unnamed = NOWHERE;
    const loader = this.#loader;
    const { cells } = loader;
    for (let word = loader.start(hash); cells[word] !== 0; word = loader.after(word)) {
      const hasKey = cells[word] === hash && this.#damaged.hasKey(cells[word + 1]! >>> 0, key, hash);
      if (hasKey === true) return word;
      if (hasKey === undefined) unnamed = word;
    }
    return unnamed;
  }

  /**
   * Called at the end of the log: counts the replaced records that the checkpoint gave no length and no mark for. An estimate
   * would hide garbage from compaction for good. They are read in the order of their addresses, so neighbours share a read.
   * False if the header of one is lost, and the keys have to be counted again. Throws `STORAGE_IO`.
   */
  countUnread(): boolean {
    const areKnown = this.#readReplaced(this.#unread.splice(0)) || this.#loadedMark === 0;
    return (this.#readReplaced(this.#unreadCold.splice(0)) || this.#areColdPlain) && areKnown;
  }

  /** Whether all marks could be read. */
  #readReplaced(pairs: readonly number[]): boolean {
    const reader = this.#reader;
    let areKnown = true;
    const addresses = new Uint32Array(pairs.length / 2).map((_, index) => pairs[2 * index]!);
    const hasHash: HasHash = (keyHash, address) => pairs[2 * addresses.indexOf(address) + 1] === keyHash;
    for (const address of addresses.toSorted()) {
      if (this.#damaged.open(address, hasHash)) {
        this.#countReplaced(address, reader.bytes, markOf(reader.words, reader.word));
        continue;
      }
      const { bytes, recordCount } = this.#segments.at(this.#segments.addresses.slotOf(address));
      this.#countReplaced(address, Math.floor(bytes / recordCount), 0);
      areKnown = false;
    }
    return areKnown;
  }

  /** Moves the record at `address` from the key counts to the garbage of its segment. */
  #countReplaced(address: number, bytes: number, mark: number): void {
    const { addresses } = this.#segments;
    this.#garbage[addresses.slotOf(address)]! += addresses.aligned(bytes) / UNIT_BYTES;
    if ((mark & Mark.isDelete) !== 0) this.#deletedKeys -= 1;
    if ((mark & Mark.isSystem) !== 0) this.#systemKeys -= 1;
    if ((mark & Mark.hasExpiry) !== 0) {
      this.#keysWithExpiry -= 1;
      this.#expiryTimes?.delete(address);
    }
  }

  /** Adds the record at word `at` to the key counts. */
  #countNewest(words: Int32Array, at: number, address: number, mark: number): void {
    if ((mark & Mark.isDelete) !== 0) this.#deletedKeys += 1;
    const system = (mark & Mark.isSystem) === 0 ? undefined : true;
    if (system === true) this.#systemKeys += 1;
    if ((mark & Mark.hasExpiry) !== 0) {
      this.#keysWithExpiry += 1;
      this.#expiryTimes?.set(address, keptExpiry(expiryAt(words, at)!, system));
    }
  }
}

/** Key of the record at `offset`; borrowed from the image. */
function keyAt({ bytes, view }: LogImage, offset: number): Uint8Array {
  const header = decodeRecordHeader(view, offset);
  assert(header !== undefined, 'a valid record has a header');
  return recordKey(bytes, offset, header);
}

/** Mark of the record at word `at`. A delete has no expiry time. */
function markOf(words: Int32Array, at: number): number {
  if (isDeleteAt(words, at)) return Mark.isDelete;
  const flags = flagsAt(words, at);
  const spaceMark = (flags & RecordFlag.system) === 0 ? 0 : Mark.isSystem;
  return spaceMark | ((flags & RecordFlag.expires) === 0 ? 0 : Mark.hasExpiry);
}
