/**
 * Collects the entries for the index of a sealed segment: hash and position of the newest record of each key
 * in it. Pages are read from memory; evicted ones are read from the file, one at a time, and verified by
 * checksum.
 *
 * A record is not the newest of its key if a later record of the segment points to it as its predecessor, so
 * no keys need to be compared or even read.
 */
import { ENTRIES_PER_STEP, inParts, type Steps } from '../../base/steps.ts';
import { UNIT_LOG2 } from '../../format/geometry.ts';
import { PageWalk } from '../../format/page-walk.ts';
import { keyHashAt, previousAt } from '../../format/record.ts';
import { SEGMENT_HEADER_BYTES } from '../../format/segment-header.ts';
import type { IndexEntries } from '../../format/sparse-index.ts';
import { PageReader } from '../../segment/page-reader.ts';
import type { PageRing } from '../../segment/page-ring.ts';
import type { Segment } from '../../segment/segment.ts';

/** Approximate number of pages per step. */
const PAGES_PER_STEP = 2;

/**
 * Entries of a segment whose groups are all written, in log order; `undefined` if part of it cannot be read
 * back as written. O(segment). Each step needs the writer lock.
 */
export function* collectEntries(segment: Segment, ring: PageRing): Steps<IndexEntries | undefined> {
  const collector = new NewestRecords(segment, ring);
  const { pageBytes } = ring;
  for (let page = 0; page * pageBytes < segment.bytes; page += 1) {
    const start = page * pageBytes;
    if (!collector.visitPage(start, Math.min(segment.bytes, start + pageBytes))) return undefined;
    if (page % PAGES_PER_STEP === 0) yield;
  }
  return yield* collector.newest();
}

class NewestRecords {
  readonly #segment: Segment;
  readonly #ring: PageRing;
  readonly #hashes: Uint32Array;
  readonly #units: Uint32Array;
  #count = 0;
  /** One bit per unit: whether the record there was replaced by a later one of the segment. */
  readonly #replaced: Uint32Array;
  readonly #page: PageReader;

  constructor(segment: Segment, ring: PageRing) {
    this.#segment = segment;
    this.#ring = ring;
    this.#page = new PageReader(ring);
    this.#hashes = new Uint32Array(segment.recordCount);
    this.#units = new Uint32Array(segment.recordCount);
    this.#replaced = new Uint32Array(((segment.bytes >>> UNIT_LOG2) >>> 5) + 1);
  }

  /** Adds the records between two offsets of one page; false if they are not as written. */
  visitPage(start: number, end: number): boolean {
    const page = this.#page;
    if (!page.tryLoad(this.#segment, start)) return false;
    const { slot } = this.#segment;
    const { shift } = page;
    const { view, words } = page.image;
    const walk = new PageWalk(view, Math.max(start, SEGMENT_HEADER_BYTES) - shift, end - shift);
    while (walk.nextRecord()) {
      const { at } = walk;
      const offset = at + shift;
      if (!page.isValid(at) || this.#count === this.#hashes.length) return false;
      this.#hashes[this.#count] = keyHashAt(words, at >>> 2);
      this.#units[this.#count] = offset >>> UNIT_LOG2;
      this.#count += 1;
      const previous = previousAt(words, at >>> 2);
      if (previous !== 0 && this.#ring.addresses.slotOf(previous) === slot)
        this.#replace(this.#ring.addresses.offsetOf(previous), offset);
    }
    return walk.isComplete;
  }

  #replace(offset: number, by: number): void {
    if (offset >= by) return;
    const unit = offset >>> UNIT_LOG2;
    this.#replaced[unit >>> 5]! |= 1 << (unit & 31);
  }

  /** The records that were not replaced; undefined unless every record of the segment was seen. */
  *newest(): Steps<IndexEntries | undefined> {
    if (this.#count !== this.#segment.recordCount) return undefined;
    let count = 0;
    yield* inParts(this.#count, ENTRIES_PER_STEP, (first, end) => {
      count = this.#keepNewest(first, end, count);
    });
    return { hashes: this.#hashes, units: this.#units, count };
  }

  /**
   * Moves the entries from `first` up to `end` that were not replaced to after the `kept` ones. Returns the
   * new number kept.
   */
  #keepNewest(first: number, end: number, kept: number): number {
    let count = kept;
    for (let entry = first; entry < end; entry += 1) {
      const unit = this.#units[entry]!;
      if ((this.#replaced[unit >>> 5]! & (1 << (unit & 31))) !== 0) continue;
      this.#hashes[count] = this.#hashes[entry]!;
      this.#units[count] = unit;
      count += 1;
    }
    return count;
  }
}

/** Up to this number of entries, an insertion sort is faster. */
const INSERTION_MAX = 64;

const DIGIT_LOG2 = 11;
const DIGITS = 1 << DIGIT_LOG2;
const SHIFTS = [0, DIGIT_LOG2, 2 * DIGIT_LOG2];

/**
 * Sorts the entries of a segment's index by hash: a radix sort with digits of eleven bits, lowest first. It
 * is stable.
 *
 * Either sorts in place or returns new arrays. O(entries).
 */
export function* sortedByHash(entries: IndexEntries): Steps<IndexEntries> {
  const { count } = entries;
  if (count <= INSERTION_MAX) {
    insertionSort(entries);
    return entries;
  }
  const spare = (): IndexEntries => ({
    hashes: new Uint32Array(count),
    units: new Uint32Array(count),
    count,
  });
  let [from, to] = [entries, spare()];
  for (const shift of SHIFTS) {
    yield;
    yield* distributed(from, to, shift);
    [from, to] = [to, from === entries ? spare() : from];
  }
  return from;
}

/** Copies entries in the order of one digit of their hashes. */
function* distributed(from: IndexEntries, to: IndexEntries, shift: number): Steps<void> {
  const positions = positionsOf(from, shift);
  yield* inParts(from.count, ENTRIES_PER_STEP, (first, end) =>
    distribute(from, to, shift, positions, first, end),
  );
}

/** For each digit, the position of its first entry. */
function positionsOf({ hashes, count }: IndexEntries, shift: number): Uint32Array {
  const positions = new Uint32Array(DIGITS + 1);
  for (let entry = 0; entry < count; entry += 1) {
    positions[((hashes[entry]! >>> shift) & (DIGITS - 1)) + 1]! += 1;
  }
  for (let digit = 1; digit < DIGITS; digit += 1) positions[digit]! += positions[digit - 1]!;
  return positions;
}

/** Copies the entries from `first` up to `end`, and advances the positions. */
function distribute(
  { hashes, units }: IndexEntries,
  to: IndexEntries,
  shift: number,
  positions: Uint32Array,
  first: number,
  end: number,
): void {
  const [toHashes, toUnits] = [to.hashes, to.units];
  for (let entry = first; entry < end; entry += 1) {
    const hash = hashes[entry]!;
    const digit = (hash >>> shift) & (DIGITS - 1);
    const position = positions[digit]!;
    positions[digit] = position + 1;
    toHashes[position] = hash;
    toUnits[position] = units[entry]!;
  }
}

function insertionSort({ hashes, units, count }: IndexEntries): void {
  for (let entry = 1; entry < count; entry += 1) {
    const hash = hashes[entry]!;
    const unit = units[entry]!;
    let position = entry;
    for (; position > 0 && hashes[position - 1]! > hash; position -= 1) {
      hashes[position] = hashes[position - 1]!;
      units[position] = units[position - 1]!;
    }
    hashes[position] = hash;
    units[position] = unit;
  }
}
