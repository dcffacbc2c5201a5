/**
 * Brings many keys into order before they are added to a tree: they are collected in runs, each run is sorted, and the
 * runs are merged. So neighbours are added together, and each leaf is written once for all of them.
 *
 * Each key is kept with the address of its record, which may be deleted, replaced or moved before the key is added.
 */
import { compareKeys } from './key-tree/compare-keys.ts';
import { KEY_BYTES_MAX } from './key-tree/key-entries.ts';
import { sortKeys } from './sort-keys.ts';

/** Keys of a run, and their bytes. Sorting one takes two milliseconds. */
const RUN_KEYS = 2 ** 14;
const RUN_BYTES = 2 ** 20;
const HEAD_BYTES = 6;

/**
 * Keys in order. Each has three words before its bytes: hash and address of its record, and its length. So a merge reads
 * one place of each run, and not four.
 */
export interface KeyRun {
  readonly words: Int32Array;
  /** The same memory. */
  readonly bytes: Uint8Array;
  /** The word at which the current key begins, and the one of the last key. */
  at: number;
  readonly last: number;
}

/** Words before the bytes of a key, and the one with its length. */
export const KEY_HEADER = 3;
export const KEY_LENGTH = 2;

export class KeyRuns {
  /** The keys that are being collected, in no order. */
  readonly #bytes = new Uint8Array(RUN_BYTES + KEY_BYTES_MAX);
  readonly #starts = new Uint32Array(RUN_KEYS + 1);
  readonly #hashes = new Int32Array(RUN_KEYS);
  readonly #addresses = new Int32Array(RUN_KEYS);
  #count = 0;
  /** While keys are collected, all runs; then a heap of those that have more, with the least key first. */
  readonly #runs: KeyRun[] = [];
  /** Six bytes of the current key of each, behind those that all keys have in common: most comparisons need no more. */
  #heads = new Float64Array();
  #common = 0;

  /** Adds the key of `length` bytes at `from`, with hash and address of its record. */
  add(bytes: Uint8Array, from: number, length: number, hash: number, address: number): void {
    const count = this.#count;
    const start = this.#starts[count]!;
    const target = this.#bytes;
    for (let index = 0; index < length; index += 1) target[start + index] = bytes[from + index]!;
    this.#starts[count + 1] = start + length;
    this.#hashes[count] = hash;
    this.#addresses[count] = address;
    this.#count = count + 1;
    if (this.#count === RUN_KEYS || start + length >= RUN_BYTES) this.#endRun();
  }

  /** Ends collecting; the first key is the current one. */
  beginMerge(): void {
    if (this.#count > 0) this.#endRun();
    const runs = this.#runs;
    this.#common = commonOf(runs);
    this.#heads = Float64Array.from(runs, (run) => headOf(run, this.#common));
    for (let index = (runs.length >>> 1) - 1; index >= 0; index -= 1) this.#sink(index);
  }

  /** The run with the current key; undefined behind the last one. */
  get current(): Readonly<KeyRun> | undefined {
    return this.#runs[0];
  }

  /** Moves to the next key in order. */
  next(): void {
    const runs = this.#runs;
    const run = runs[0]!;
    if (run.at < run.last) {
      run.at += wordsOf(run.words[run.at + KEY_LENGTH]!);
      this.#heads[0] = headOf(run, this.#common);
    } else {
      const last = runs.pop()!;
      if (runs.length === 0) return;
      runs[0] = last;
      this.#heads[0] = this.#heads[runs.length]!;
    }
    this.#sink(0);
  }

  /** Sorts what was collected, and keeps it in that order. */
  #endRun(): void {
    const count = this.#count;
    const starts = this.#starts;
    const source = this.#bytes;
    let total = 0;
    for (let key = 0; key < count; key += 1) total += wordsOf(starts[key + 1]! - starts[key]!);
    const words = new Int32Array(total);
    const bytes = new Uint8Array(words.buffer);
    const order = sortKeys(source, starts, count);
    let at = 0;
    let last = 0;
    for (let place = 0; place < count; place += 1) {
      const key = order[place]!;
      const start = starts[key]!;
      const length = starts[key + 1]! - start;
      words[at] = this.#hashes[key]!;
      words[at + 1] = this.#addresses[key]!;
      words[at + KEY_LENGTH] = length;
      const to = (at + KEY_HEADER) * 4;
      for (let index = 0; index < length; index += 1) bytes[to + index] = source[start + index]!;
      last = at;
      at += wordsOf(length);
    }
    this.#runs.push({ words, bytes, at: 0, last });
    this.#count = 0;
  }

  /** Restores the order of the heap below `from`, whose run has another key now. */
  #sink(from: number): void {
    const runs = this.#runs;
    const heads = this.#heads;
    const run = runs[from]!;
    const head = heads[from]!;
    let index = from;
    for (let child = 2 * index + 1; child < runs.length; child = 2 * index + 1) {
      const other = child + 1;
      if (other < runs.length) {
        const order = heads[other]! - heads[child]!;
        if (order < 0 || (order === 0 && isBefore(runs[other]!, runs[child]!))) child = other;
      }
      const order = heads[child]! - head;
      if (order > 0 || (order === 0 && !isBefore(runs[child]!, run))) break;
      runs[index] = runs[child]!;
      heads[index] = heads[child]!;
      index = child;
    }
    runs[index] = run;
    heads[index] = head;
  }
}

/** Words that a key of `length` bytes takes, with those before it. */
function wordsOf(length: number): number {
  return KEY_HEADER + ((length + 3) >>> 2);
}

/** Six bytes of the current key from byte `from` on as a number, with zeros behind its end. */
function headOf({ words, bytes, at }: KeyRun, from: number): number {
  const start = (at + KEY_HEADER) * 4;
  const end = start + words[at + KEY_LENGTH]!;
  let head = 0;
  for (let byte = start + from; byte < start + from + HEAD_BYTES; byte += 1) {
    head = head * 256 + (byte < end ? bytes[byte]! : 0);
  }
  return head;
}

/** How many bytes all keys of sorted runs have in common: those of the first and the last key of each. */
function commonOf(runs: readonly KeyRun[]): number {
  const [first] = runs;
  let common = first?.words[KEY_LENGTH] ?? 0;
  for (const { words, bytes, last } of runs) {
    for (const at of [0, last]) {
      const most = Math.min(common, words[at + KEY_LENGTH]!);
      const start = (at + KEY_HEADER) * 4;
      common = 0;
      while (common < most && bytes[start + common] === first!.bytes[KEY_HEADER * 4 + common]) common += 1;
    }
  }
  return common;
}

function isBefore(one: KeyRun, other: KeyRun): boolean {
  const [length, otherLength] = [one.words[one.at + KEY_LENGTH]!, other.words[other.at + KEY_LENGTH]!];
  const [start, otherStart] = [(one.at + KEY_HEADER) * 4, (other.at + KEY_HEADER) * 4];
  return compareKeys(one.bytes, start, length, other.bytes, otherStart, otherLength) < 0;
}
