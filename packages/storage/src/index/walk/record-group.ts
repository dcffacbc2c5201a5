/**
 * The next records of a page, taken and looked up together, so that their cache misses overlap. This is how
 * compaction and the ordered index walk over the log.
 */
import type { AddressSpace } from '../../format/address.ts';
import { UNIT_BYTES } from '../../format/geometry.ts';
import { PageWalk } from '../../format/page-walk.ts';
import { keyHashAt } from '../../format/record.ts';
import type { PageReader } from '../../segment/page-reader.ts';
import type { HashIndex } from '../hash/hash-index.ts';
import type { LiveMarks } from './live-marks.ts';

/** Maximum number of records in a group. */
const GROUP = 64;

/** With longer records, most of what is prefetched would be values. */
const PREFETCHED_BYTES_MAX = GROUP * 512;
const LINE_WORDS = 64 / 4;
/** Sink for prefetch reads, so that the JIT does not remove them. */
const PREFETCHED = new Int32Array(1);

export class RecordGroup {
  /** For each record: its first byte in the image, the hash of its key, and its address. */
  readonly froms: Int32Array = new Int32Array(GROUP);
  readonly hashes: Int32Array = new Int32Array(GROUP);
  readonly addresses: Int32Array = new Int32Array(GROUP);
  /** A copy of `froms` with -1 for records that are not the newest of their keys; see {@link findNewest}. */
  readonly newest: Int32Array = new Int32Array(GROUP);
  count = 0;
  readonly #table: Pick<HashIndex, 'holdAll'>;
  readonly #addressSpace: AddressSpace;

  constructor(table: Pick<HashIndex, 'holdAll'>, addressSpace: AddressSpace) {
    this.#addressSpace = addressSpace;
    this.#table = table;
  }

  /**
   * Takes the records from byte `offset` of the segment up to byte `end`, and returns where they end; if an
   * item has an impossible length, the complement of its offset.
   */
  take(page: PageReader, offset: number, end: number): number {
    const { shift } = page;
    const stop = Math.min(end - shift, page.end);
    const walk = new PageWalk(page.image.view, offset - shift, page.end);
    this.#prefetch(page.image.words, offset - shift, stop);
    this.count = 0;
    while (walk.at + walk.bytes < stop && this.count < GROUP) {
      if (!walk.next()) return ~(walk.at + shift);
      if (walk.isRecord) this.#add(page, walk.at);
    }
    return walk.at + walk.bytes + shift;
  }

  /**
   * Takes the marked records from byte `offset` up to byte `end`, and returns the offset of the next marked
   * one; if an item has an impossible length, the complement of its offset. Marks are followed instead of
   * record lengths.
   */
  takeMarked(page: PageReader, marks: LiveMarks, offset: number, end: number): number {
    const stop = Math.min(end, page.end + page.shift);
    const walk = new PageWalk(page.image.view, 0, page.end);
    let next = offset;
    this.count = 0;
    while (next < stop && this.count < GROUP) {
      walk.seek(next - page.shift);
      if (!walk.next()) return ~next;

      this.#add(page, walk.at);
      next = marks.next(next + UNIT_BYTES);
    }
    return next;
  }

  /** Determines {@link newest}. The caller holds the writer lock. */
  findNewest(): void {
    for (let record = 0; record < this.count; record += 1) this.newest[record] = this.froms[record]!;
    this.#table.holdAll(this.hashes, this.addresses, this.newest, this.count);
  }

  /**
   * Loads as many bytes from `from` on as the last group took. Each record's length determines where the next
   * one begins, so the walk would wait for one cache miss after the other.
   */
  #prefetch(words: Int32Array, from: number, stop: number): void {
    const bytes = this.count < GROUP ? 0 : this.froms[GROUP - 1]! - this.froms[0]!;
    if (bytes > PREFETCHED_BYTES_MAX) return;
    const end = Math.min(stop, from + bytes) >>> 2;
    let loaded = 0;
    for (let word = from >>> 2; word < end; word += LINE_WORDS) loaded ^= words[word]!;
    PREFETCHED[0] = loaded;
  }

  #add({ image, slot, shift }: PageReader, at: number): void {
    const hash = keyHashAt(image.words, at >>> 2);
    this.froms[this.count] = at;
    this.hashes[this.count] = hash;
    // Not verified yet: after a damaged length, `at` may not be aligned.
    this.addresses[this.count] = this.#addressSpace.addressAround(slot, at + shift);
    this.count += 1;
  }
}
