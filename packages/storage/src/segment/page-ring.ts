/**
 * The pages of the log that are in memory: a ring of frames, each the image of one page of a file, and a
 * table that maps every page number of the address space to its frame.
 *
 * Pages are loaded in log order, except those that are preloaded after opening, and evicted in the order in
 * which they were loaded. A page is evicted only once it is written, and its frame is zeroed before its next
 * use, so bytes that were never written read as zero.
 *
 * The last frames are lent to the read cache: they are never touched, so the system gives them no memory, and ring and
 * cache together stay within the memory budget. Only a batch that needs all frames takes them back.
 *
 * One thread at a time loads and evicts pages. Readers take no lock; they validate an eviction counter (as
 * with a seqlock): note {@link evictions}, look up the frame, copy what they need, and ask {@link isAt}
 * whether the page stayed. An evicted page's table entry is cleared before its frame is touched. The entry
 * alone would not do: a page number can be reused for another segment, and be loaded into the same frame.
 */
import { assert } from '@htkv/base';

import { SLOT_BYTES } from '../format/geometry.ts';
import type { AddressSpace } from '../format/address.ts';
import { loadAcquire, fence } from '../threads/memory-order.ts';
import { Word, type ControlMemory } from '../threads/shared-memory.ts';

const TOUCHED_AHEAD_BYTES = 8 * 1024 * 1024;
/** The smallest page size of common systems. */
const SYSTEM_PAGE_WORDS = 1024;
/** In `#order`: the frame held a page of a file that is no longer part of the log. */
const FORGOTTEN = -1;

export class PageRing {
  /** The frames as bytes, as words, and for all other access. */
  bytes: Uint8Array;
  words: Int32Array;
  view: DataView;
  readonly addresses: AddressSpace;
  readonly pageBytes: number;
  /** All frames, lent ones included. */
  readonly framesMax: number;
  readonly #pageWords: number;
  readonly #alignmentLog2: number;
  readonly #pageShift: number;
  readonly #inPageMask: number;
  /** For each page number 0, or one more than the frame that holds it. */
  #table: Int32Array;
  /** Page number by frame. */
  readonly #order: Int32Array;
  /** Pages ever loaded and evicted, modulo 2^32. Invariant: loaded - evicted <= frames. */
  readonly #counts: Int32Array;
  /** First frame that {@link touchAhead} has not touched yet. */
  #touchedAhead = 0;

  constructor(
    ring: ArrayBuffer | SharedArrayBuffer,
    table: Int32Array,
    pageLog2: number,
    control: Pick<ControlMemory, 'words' | 'pageOrder' | 'addresses'>,
  ) {
    this.addresses = control.addresses;
    this.#alignmentLog2 = control.addresses.alignmentLog2;
    this.#pageShift = pageLog2 - this.#alignmentLog2;
    this.#inPageMask = (1 << this.#pageShift) - 1;
    this.pageBytes = 1 << pageLog2;
    this.#pageWords = this.pageBytes >>> 2;
    this.framesMax = ring.byteLength / this.pageBytes;
    this.bytes = new Uint8Array(ring);
    this.words = new Int32Array(ring);
    this.view = new DataView(ring);
    this.#table = table;
    this.#order = control.pageOrder;
    this.#counts = control.words;
  }

  /** Drops its memory after the store was closed; no page is read any more. */
  release(): void {
    const nothing = new ArrayBuffer(0);
    this.bytes = new Uint8Array(nothing);
    this.words = new Int32Array(nothing);
    this.view = new DataView(nothing);
    this.#table = new Int32Array(nothing);
  }

  /** Frames that can hold pages. */
  get frames(): number {
    return this.framesMax - this.#counts[Word.framesLent]!;
  }

  /** Leaves the last `bytes` of the ring unused. The ring is empty, as its length decides which frame a page has. */
  lend(bytes: number): void {
    assert(this.freeFrames === this.frames, 'only an empty ring changes its length');
    Atomics.store(this.#counts, Word.framesLent, bytes / this.pageBytes);
  }

  /** Evicts all pages, which are written, and takes back the lent frames if there are fewer than `wanted` without. */
  clear(wanted: number): void {
    this.evict(this.frames, () => true);
    if (wanted > this.frames) this.lend(0);
  }

  /** Bytes of memory that frames have used so far. */
  get touchedBytes(): number {
    return this.#counts[Word.framesTouched]! * this.pageBytes;
  }

  /** Frames without a page. */
  get freeFrames(): number {
    return this.frames - ((this.#counts[Word.pagesEntered]! - this.#counts[Word.pagesLeft]!) | 0);
  }

  /** Byte offset in the ring of the record at `address`, or -1 if its page is not in memory. */
  find(address: number): number {
    const frame = this.#table[address >>> this.#pageShift]!;
    if (frame === 0) return -1;
    return (frame - 1) * this.pageBytes + ((address & this.#inPageMask) << this.#alignmentLog2);
  }

  /** As {@link find}, for any byte of the segment in `slot`: only records have addresses. */
  findOffset(slot: number, offset: number): number {
    const frame = this.#table[this.addresses.addressAround(slot, offset) >>> this.#pageShift]!;
    return frame === 0 ? -1 : (frame - 1) * this.pageBytes + (offset & (this.pageBytes - 1));
  }

  /** As {@link find}, in words. */
  findWord(address: number): number {
    const frame = this.#table[address >>> this.#pageShift]!;
    if (frame === 0) return -1;
    return (frame - 1) * this.#pageWords + ((address & this.#inPageMask) << (this.#alignmentLog2 - 2));
  }

  /** Pages ever evicted, modulo 2^32; an acquire load, so all later reads come after it. */
  get evictions(): number {
    return loadAcquire(this.#counts, Word.pagesLeft);
  }

  /**
   * Whether the record at `address` has been at byte `at` since {@link evictions} returned the given count, so
   * that everything read there until now is valid. May be false although it is valid, since any eviction
   * changes the count.
   */
  isAt(address: number, at: number, evictions: number): boolean {
    fence();
    if (Atomics.load(this.#counts, Word.pagesLeft) !== evictions) return false;
    const frame = Atomics.load(this.#table, address >>> this.#pageShift);
    return (frame - 1) * this.pageBytes + ((address & this.#inPageMask) << this.#alignmentLog2) === at;
  }

  /** As {@link find}, for a page that is being written and therefore in memory. */
  at(address: number): number {
    const offset = this.find(address);
    assert(offset >= 0, 'a page that is being written is in memory');
    return offset;
  }

  /** As {@link findOffset}, for a page that is being written. */
  atOffset(slot: number, offset: number): number {
    const at = this.findOffset(slot, offset);
    assert(at >= 0, 'a page that is being written is in memory');
    return at;
  }

  /**
   * Loads the page of `address`, all zeros, unless it is in memory. The caller has made sure of a free frame.
   */
  enter(address: number): void {
    this.#enter(address, undefined);
  }

  /** Loads the page of `address` with `bytes` at its start. The caller has made sure of a free frame. */
  fill(address: number, bytes: Uint8Array): void {
    const isThere = this.find(address) >= 0;
    if (isThere) this.bytes.set(bytes, this.at(address & ~this.#inPageMask));
    else this.#enter(address, bytes);
  }

  /**
   * Drops `count` pages, beginning with that of `address`, whenever they were loaded: their file is no longer
   * part of the log. Their frames become free in the usual order.
   */
  forget(address: number, count: number): void {
    const first = address >>> this.#pageShift;
    for (let page = first; page < first + count; page += 1) {
      const frame = this.#table[page]! - 1;
      if (frame < 0) continue;
      Atomics.store(this.#table, page, 0);
      this.#order[frame] = FORGOTTEN;
    }
  }

  /** As {@link forget}, for all pages of the segment in `slot`. */
  forgetSlot(slot: number): void {
    this.forget(this.addresses.addressAround(slot, 0), SLOT_BYTES / this.pageBytes);
  }

  /** Evicts the oldest pages until `wanted` frames are free, or until `isWritten` returns false for one. */
  evict(wanted: number, isWritten: (pageAddress: number) => boolean): void {
    while (this.freeFrames < wanted && this.freeFrames < this.frames) {
      const left = this.#counts[Word.pagesLeft]!;
      const page = this.#order[(left >>> 0) % this.frames]!;
      if (page !== FORGOTTEN) {
        if (!isWritten((page << this.#pageShift) >>> 0)) return;
        Atomics.store(this.#table, page, 0);
      }
      Atomics.store(this.#counts, Word.pagesLeft, (left + 1) | 0);
    }
  }

  /**
   * Makes the system allocate the memory of the next frames, so that a later write to them does not wait for
   * it. Changes no content; any thread may call it.
   */
  touchAhead(): void {
    const next = this.#counts[Word.framesTouched]!;
    const end = Math.min(this.frames, next + Math.ceil(TOUCHED_AHEAD_BYTES / this.pageBytes));
    const from = Math.max(next, this.#touchedAhead);
    for (let word = from * this.#pageWords; word < end * this.#pageWords; word += SYSTEM_PAGE_WORDS) {
      // An atomic write that keeps what another thread may be writing at this moment. `Atomics.add` of 0
      // would do too, but it reads first, and reading a page before writing to it costs the system two steps.
      Atomics.compareExchange(this.words, word, 0, 0);
    }
    this.#touchedAhead = Math.max(end, this.#touchedAhead);
  }

  /** Completes what a thread that died had begun: puts the page that was loaded last into the table. */
  repair(): void {
    const last = (this.#counts[Word.pagesEntered]! - 1) | 0;
    if (this.freeFrames === this.frames) return;
    const frame = (last >>> 0) % this.frames;
    const page = this.#order[frame]!;
    if (page !== FORGOTTEN) Atomics.store(this.#table, page, frame + 1);
  }

  #enter(address: number, bytes: Uint8Array | undefined): void {
    const page = address >>> this.#pageShift;
    if (this.#table[page] !== 0) return;
    assert(this.freeFrames > 0, 'a page enters a free frame');
    const entered = this.#counts[Word.pagesEntered]!;
    const frame = (entered >>> 0) % this.frames;
    if (frame < this.#counts[Word.framesTouched]!) {
      // Readers must see that the old page is evicted before anything in the frame changes.
      fence();
      this.words.fill(0, frame * this.#pageWords, (frame + 1) * this.#pageWords);
    } else {
      this.#counts[Word.framesTouched] = frame + 1;
    }
    // Filled before the table names it: readers find the whole page, and if this thread dies here, nothing
    // was loaded.
    if (bytes !== undefined) this.bytes.set(bytes, frame * this.pageBytes);
    this.#order[frame] = page;
    Atomics.store(this.#counts, Word.pagesEntered, (entered + 1) | 0);
    // A release store: readers that see the entry see the content of the frame.
    Atomics.store(this.#table, page, frame + 1);
  }
}
