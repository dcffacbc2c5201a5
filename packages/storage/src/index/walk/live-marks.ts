/**
 * Marks the live records of a segment, as a garbage collector does: the newest ones of their keys.
 *
 * The marks come from the hash index, not from the records. Segments worth compacting are mostly garbage, and
 * scanning all cells in order takes a fraction of the time of a lookup for every record. If a segment has no
 * marks, none of it is read.
 */
import { assert } from '@htkv/base';

import { UNIT_LOG2 } from '../../format/geometry.ts';
import type { AddressSpace } from '../../format/address.ts';
import type { Segment } from '../../segment/segment.ts';
import type { HashIndex } from '../hash/hash-index.ts';

/** Maximum number of cells scanned per step: less than a millisecond. */
const CELLS_PER_STEP = 1 << 16;
/** Work per step on a running rebuild of the table, in insertions. */
const GROWTH_PER_STEP = 1024;
/** Scanning this many cells takes no longer than looking up a few records. */
const FEW_CELLS = 1 << 14;
/** Looking up a record takes as long as scanning this number of cells. */
const CELLS_PER_RECORD = 16;

/** What a walk needs to know about keys that the hash table has evicted; see `cold/evicted-records.ts`. */
export interface EvictedKeys extends Pick<HashIndex, 'holdAll'> {
  readonly cold: {
    readonly version: number;
    visitOffsets(segment: Segment, first: number, visit: (offset: number) => void): number | undefined;
  };
  isNewest(hash: number, address: number): boolean | undefined;
}

export class LiveMarks {
  readonly #scan: MarkScan;
  /** Bytes of the segment that are marked. */
  readonly bytes: number;
  readonly #marks: Int32Array;
  /** The next block of the footer for {@link addEvicted}. */
  #footerBlock: number | undefined = 0;

  constructor(
    table: HashIndex,
    addresses: AddressSpace,
    segment: Segment,
    scan: MarkScan = new MarkScan(table, addresses),
  ) {
    this.#scan = scan;
    this.bytes = segment.bytes;
    this.#marks = scan.add(segment);
  }

  /** Marks of several segments, which take one scan together. */
  static of(table: HashIndex, addresses: AddressSpace, segments: readonly Segment[]): LiveMarks[] {
    const scan = new MarkScan(table, addresses);
    return segments.map((segment) => new LiveMarks(table, addresses, segment, scan));
  }

  /** Whether scanning the whole index is faster than looking up each record of the segment. */
  static areWorthIt(table: HashIndex, { recordCount }: Segment): boolean {
    return table.cellCount <= Math.max(FEW_CELLS, recordCount * CELLS_PER_RECORD);
  }

  /** Whether all marks are set. */
  get isComplete(): boolean {
    return this.#scan.isComplete;
  }

  /** Continues the scan; true once all marks are set. The caller holds the writer lock. */
  advance(): boolean {
    return this.#scan.advance();
  }

  /**
   * Continues to mark the records that may be the newest of evicted keys, after the scan is complete. Returns
   * true once all are marked.
   */
  addEvicted(cold: EvictedKeys['cold'], segment: Segment): boolean {
    if (this.#footerBlock === undefined) return true;
    this.#footerBlock = cold.visitOffsets(segment, this.#footerBlock, (offset) => {
      const unit = offset >>> UNIT_LOG2;
      this.#marks[unit >>> 5]! |= 1 << (unit & 31);
    });
    return this.#footerBlock === undefined;
  }

  /** Offset of the first marked record at or after `offset`; the end of the marked part if there is none. */
  next(offset: number): number {
    assert(this.#scan.isComplete, 'all marks are there before one is missed');
    const marks = this.#marks;
    const unit = offset >>> UNIT_LOG2;
    let word = unit >>> 5;
    let bits = word < marks.length ? marks[word]! & (-1 << (unit & 31)) : 0;
    while (bits === 0) {
      word += 1;
      if (word >= marks.length) return this.bytes;
      bits = marks[word]!;
    }
    return (word * 32 + 31 - Math.clz32(bits & -bits)) << UNIT_LOG2;
  }
}

/** Sets the marks of some segments. */
class MarkScan {
  readonly #table: HashIndex;
  readonly #addresses: AddressSpace;
  /** For each slot with a segment, one bit per unit of it. */
  readonly #marks: (Int32Array | undefined)[];
  /** Next cell to scan, and the number of rebuilds of the table when the scan began; -1 before that. */
  #from = 0;
  #rebuilds = -1;
  isComplete = false;

  constructor(table: HashIndex, addresses: AddressSpace) {
    this.#table = table;
    this.#addresses = addresses;
    this.#marks = Array.from({ length: addresses.slotCount });
  }

  /** Adds a segment before the scan begins, and returns its marks. */
  add({ slot, bytes }: Segment): Int32Array {
    const marks = new Int32Array(Math.ceil(bytes / 2 ** (UNIT_LOG2 + 5)));
    this.#marks[slot] = marks;
    return marks;
  }

  /**
   * Continues the scan; true once it is complete. The caller holds the writer lock. Writes may happen between
   * two calls, since none of their records is in the marked part of a segment. O(index).
   */
  advance(): boolean {
    assert(!this.isComplete, 'there is something to look at');
    const table = this.#table;
    // The table must not be moving cells, or some would be missed.
    if (!table.settle(GROWTH_PER_STEP)) return false;
    if (table.rebuilds !== this.#rebuilds) {
      this.#rebuilds = table.rebuilds;
      this.#from = 0;
      for (const marks of this.#marks) marks?.fill(0);
    }
    this.#from += table.markCells(this.#from, CELLS_PER_STEP, this.#marks, this.#addresses);
    this.isComplete = this.#from === table.cellCount;
    return this.isComplete;
  }
}
