/**
 * Sorts many keys with the native sort of numbers: each number has six bytes of a key, after the prefix that
 * all keys share, and its index. Keys with the same six bytes are then sorted by what follows.
 *
 * Each loop has a function to itself. V8 compiles a long loop while it runs, and drops that code at every line after it
 * that has not run yet.
 */
import {
  commonBytes,
  HEAD_BYTES,
  headOf,
  KEY_HEADER,
  KEY_LENGTH,
  newRun,
  wordsOf,
  type KeyRun,
} from './key-run.ts';
import { compareKeys } from './key-tree/compare-keys.ts';

/** Up to this number of keys are sorted by insertion. */
const FEW = 8;

/** A sorted copy of the `count` keys in the first `wordCount` words of `keys`; at most 65,536. */
export function sortedRun(keys: KeyRun, wordCount: number, count: number): KeyRun {
  const order = startsOf(keys.words, count);
  sort(keys, order, new Uint32Array(2 * count), 0, count, 0);
  const sorted = newRun(wordCount);
  sorted.last = gather(keys.words, order, sorted.words);
  return sorted;
}

function startsOf(words: Int32Array, count: number): Int32Array {
  const starts = new Int32Array(count);
  for (let index = 1; index < count; index += 1) {
    starts[index] = starts[index - 1]! + wordsOf(words[starts[index - 1]! + KEY_LENGTH]!);
  }
  return starts;
}

/** Copies the keys in the given order, and returns where the last one begins. */
function gather(source: Int32Array, order: Int32Array, target: Int32Array): number {
  let last = 0;
  for (let index = 0, at = 0; index < order.length; index += 1) {
    const from = order[index]!;
    const end = from + wordsOf(source[from + KEY_LENGTH]!);
    last = at;
    for (let word = from; word < end; word += 1, at += 1) target[at] = source[word]!;
  }
  return last;
}

/**
 * Sorts the keys of `order` from index `from` to `end`, whose first `shared` bytes are the same. `numbers` has 64 bits for
 * each index, the lower half first.
 */
function sort(
  keys: KeyRun,
  order: Int32Array,
  numbers: Uint32Array,
  from: number,
  end: number,
  shared: number,
): void {
  if (end - from <= FEW) {
    sortFew(keys, order, from, end, shared);
    return;
  }
  const unsorted = order.slice(from, end);
  const common = commonOf(keys.words, unsorted);
  fillNumbers(keys, unsorted, common, numbers.subarray(2 * from));
  new BigUint64Array(numbers.buffer, 8 * from, end - from).sort();
  fillOrder(unsorted, numbers.subarray(2 * from), order.subarray(from));
  // Sorting the keys that share their six bytes overwrites only their own numbers.
  for (let first = nextAlike(numbers, from, end); first < end;) {
    const after = endOfAlike(numbers, first, end);
    // Keys that end within the six bytes are prefixes of the others, and there are few of them.
    const longer = moveShortFirst(keys.words, order, first, after, common + HEAD_BYTES);
    sortFew(keys, order, first, longer, 0);
    sort(keys, order, numbers, longer, after, common + HEAD_BYTES);
    first = nextAlike(numbers, after, end);
  }
}

/** How many bytes all these keys have in common. */
function commonOf(words: Int32Array, keys: Int32Array): number {
  const first = keys[0]!;
  let common = words[first + KEY_LENGTH]!;
  for (let index = 1; index < keys.length; index += 1)
    common = commonBytes(words, first, words, keys[index]!, common);
  return common;
}

function fillNumbers(keys: KeyRun, unsorted: Int32Array, common: number, numbers: Uint32Array): void {
  for (let index = 0; index < unsorted.length; index += 1) {
    const head = headOf(keys, unsorted[index]!, common);
    numbers[2 * index] = (head << 16) | index;
    numbers[2 * index + 1] = head / 0x10000;
  }
}

function fillOrder(unsorted: Int32Array, numbers: Uint32Array, order: Int32Array): void {
  for (let index = 0; index < unsorted.length; index += 1)
    order[index] = unsorted[numbers[2 * index]! & 0xffff]!;
}

/**
 * The first index from `from` on whose number has the same six key bytes as the next one; `end` if there is
 * none.
 */
function nextAlike(numbers: Uint32Array, from: number, end: number): number {
  let index = from + 1;
  while (index < end && !isAlike(numbers, index)) index += 1;
  return index < end ? index - 1 : end;
}

function endOfAlike(numbers: Uint32Array, first: number, end: number): number {
  let index = first + 1;
  while (index < end && isAlike(numbers, index)) index += 1;
  return index;
}

/** Whether the number at `index` has the same six key bytes as the one before. */
function isAlike(numbers: Uint32Array, index: number): boolean {
  const at = 2 * index;
  return ((numbers[at + 1]! ^ numbers[at - 1]!) | ((numbers[at]! ^ numbers[at - 2]!) >>> 16)) === 0;
}

/** Moves the keys with fewer than `length` bytes before the others, and returns where those begin. */
function moveShortFirst(
  words: Int32Array,
  order: Int32Array,
  from: number,
  end: number,
  length: number,
): number {
  let longer = from;
  for (let index = from; index < end; index += 1) {
    const key = order[index]!;
    if (words[key + KEY_LENGTH]! >= length) continue;
    order[index] = order[longer]!;
    order[longer] = key;
    longer += 1;
  }
  return longer;
}

/** Sorts by insertion. */
function sortFew(keys: KeyRun, order: Int32Array, from: number, end: number, shared: number): void {
  for (let next = from + 1; next < end; next += 1) {
    const key = order[next]!;
    let index = next;
    for (; index > from && isBefore(keys, key, order[index - 1]!, shared); index -= 1) {
      order[index] = order[index - 1]!;
    }
    order[index] = key;
  }
}

function isBefore({ words, bytes }: KeyRun, one: number, other: number, shared: number): boolean {
  const length = words[one + KEY_LENGTH]! - shared;
  const otherLength = words[other + KEY_LENGTH]! - shared;
  const start = 4 * (one + KEY_HEADER) + shared;
  return compareKeys(bytes, start, length, bytes, 4 * (other + KEY_HEADER) + shared, otherLength) < 0;
}
