/**
 * Sorts many keys with the native sort of numbers: each number has six bytes of a key, behind what all have in common,
 * and its index. Keys with the same six bytes are then sorted by what follows.
 */
import { compareKeys } from './key-tree/compare-keys.ts';

const PREFIX_BYTES = 6;
/** So few keys are sorted by comparing them. */
const FEW = 8;

/**
 * The indices of up to 65,536 keys, in order. Key `index` is from byte `starts[index]` to `starts[index + 1]` of
 * `bytes`.
 */
export function sortKeys(bytes: Uint8Array, starts: Uint32Array, count: number): Uint16Array {
  const order = new Uint16Array(count);
  for (let index = 0; index < count; index += 1) order[index] = index;
  new KeySort(bytes, starts, order).sort(0, count, 0);
  return order;
}

class KeySort {
  readonly #bytes: Uint8Array;
  readonly #starts: Uint32Array;
  readonly #order: Uint16Array;
  /** For each place in the order a number of 64 bits, its lower half first. */
  readonly #words: Uint32Array;

  constructor(bytes: Uint8Array, starts: Uint32Array, order: Uint16Array) {
    this.#bytes = bytes;
    this.#starts = starts;
    this.#order = order;
    this.#words = new Uint32Array(2 * order.length);
  }

  /** Sorts the keys at the places from `from` to `end`; they have their first `shared` bytes in common. */
  sort(from: number, end: number, shared: number): void {
    if (end - from <= FEW) {
      this.#sortFew(from, end, shared);
      return;
    }
    const order = this.#order;
    const words = this.#words;
    const common = this.#commonOf(from, end, shared);
    for (let place = from; place < end; place += 1) {
      const key = order[place]!;
      words[2 * place + 1] = this.#wordAt(key, common);
      words[2 * place] = (this.#wordAt(key, common + 4) & 0xffff0000) | key;
    }
    new BigUint64Array(words.buffer, 8 * from, end - from).sort();
    for (let place = from; place < end; place += 1) order[place] = words[2 * place]!;
    // Sorting the keys that are alike overwrites only their own numbers.
    for (let place = from; place < end;) {
      const [high, low] = [words[2 * place + 1]!, words[2 * place]! >>> 16];
      const first = place;
      do place += 1;
      while (place < end && words[2 * place + 1] === high && words[2 * place]! >>> 16 === low);
      if (place - first > 1) this.#sortAlike(first, place, common + PREFIX_BYTES);
    }
  }

  /** Sorts keys whose bytes before `shared` are the same, with zeros behind those that end before. */
  #sortAlike(from: number, end: number, shared: number): void {
    const order = this.#order;
    let place = from;
    for (let index = from; index < end; index += 1) {
      const key = order[index]!;
      if (this.#lengthOf(key) >= shared) continue;
      order[index] = order[place]!;
      order[place] = key;
      place += 1;
    }
    // These are the beginnings of the others, and there are few of them.
    this.#sortFew(from, place, 0);
    this.sort(place, end, shared);
  }

  /** Sorts by insertion. */
  #sortFew(from: number, end: number, shared: number): void {
    const order = this.#order;
    for (let next = from + 1; next < end; next += 1) {
      const key = order[next]!;
      let place = next;
      for (; place > from && this.#isBefore(key, order[place - 1]!, shared); place -= 1) {
        order[place] = order[place - 1]!;
      }
      order[place] = key;
    }
  }

  #isBefore(one: number, other: number, shared: number): boolean {
    const bytes = this.#bytes;
    const [at, otherAt] = [this.#starts[one]! + shared, this.#starts[other]! + shared];
    const [end, otherEnd] = [this.#starts[one + 1]!, this.#starts[other + 1]!];
    return compareKeys(bytes, at, end - at, bytes, otherAt, otherEnd - otherAt) < 0;
  }

  /** How many bytes all these keys have in common, at least `shared`. */
  #commonOf(from: number, end: number, shared: number): number {
    const bytes = this.#bytes;
    const first = this.#order[from]!;
    const at = this.#starts[first]!;
    let common = this.#lengthOf(first);
    for (let place = from + 1; place < end && common > shared; place += 1) {
      const key = this.#order[place]!;
      const start = this.#starts[key]!;
      const most = Math.min(common, this.#lengthOf(key));
      common = shared;
      while (common < most && bytes[at + common] === bytes[start + common]) common += 1;
    }
    return common;
  }

  /** Four bytes of a key from byte `index` on, zeros behind its end. */
  #wordAt(key: number, index: number): number {
    const bytes = this.#bytes;
    const at = this.#starts[key]! + index;
    const end = this.#starts[key + 1]!;
    if (at + 4 <= end) {
      return ((bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!) >>> 0;
    }
    let word = 0;
    for (let byte = 0; byte < 4; byte += 1) word = (word << 8) | (at + byte < end ? bytes[at + byte]! : 0);
    return word >>> 0;
  }

  #lengthOf(key: number): number {
    return this.#starts[key + 1]! - this.#starts[key]!;
  }
}
