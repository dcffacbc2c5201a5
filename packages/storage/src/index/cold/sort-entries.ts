/**
 * Sorts the entries of a segment's index by hash: a radix sort with digits of eleven bits, lowest first. It
 * is stable.
 */
import type { IndexEntries } from '../../format/sparse-index.ts';
import { ENTRIES_PER_STEP, inParts, type Steps } from '../../base/steps.ts';

/** Up to this number of entries, an insertion sort is faster. */
const INSERTION_MAX = 64;

const DIGIT_LOG2 = 11;
const DIGITS = 1 << DIGIT_LOG2;
const SHIFTS = [0, DIGIT_LOG2, 2 * DIGIT_LOG2];

/** Sorts in place, or returns new arrays. O(entries). */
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
  const places = placesOf(from, shift);
  yield* inParts(from.count, ENTRIES_PER_STEP, (first, end) =>
    distribute(from, to, shift, places, first, end),
  );
}

/** For each digit, the position of its first entry. */
function placesOf({ hashes, count }: IndexEntries, shift: number): Uint32Array {
  const places = new Uint32Array(DIGITS + 1);
  for (let entry = 0; entry < count; entry += 1) {
    places[((hashes[entry]! >>> shift) & (DIGITS - 1)) + 1]! += 1;
  }
  for (let digit = 1; digit < DIGITS; digit += 1) places[digit]! += places[digit - 1]!;
  return places;
}

/** Copies the entries from `first` up to `end`, and advances the positions. */
function distribute(
  { hashes, units }: IndexEntries,
  to: IndexEntries,
  shift: number,
  places: Uint32Array,
  first: number,
  end: number,
): void {
  const [toHashes, toUnits] = [to.hashes, to.units];
  for (let entry = first; entry < end; entry += 1) {
    const hash = hashes[entry]!;
    const digit = (hash >>> shift) & (DIGITS - 1);
    const place = places[digit]!;
    places[digit] = place + 1;
    toHashes[place] = hash;
    toUnits[place] = units[entry]!;
  }
}

function insertionSort({ hashes, units, count }: IndexEntries): void {
  for (let entry = 1; entry < count; entry += 1) {
    const hash = hashes[entry]!;
    const unit = units[entry]!;
    let place = entry;
    for (; place > 0 && hashes[place - 1]! > hash; place -= 1) {
      hashes[place] = hashes[place - 1]!;
      units[place] = units[place - 1]!;
    }
    hashes[place] = hash;
    units[place] = unit;
  }
}
