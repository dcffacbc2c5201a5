/**
 * Caches the heads of ranges, their first keys, for ranges that this thread reads again and again, as the
 * consumer of a queue does. Each head follows the key journal by itself, so the ordered index can follow later and in
 * bulk, at a fraction of the cost for each key.
 *
 * Heads are private to a thread, so its death leaves nothing to repair. The caller holds the writer lock.
 */
import { equalBytes } from '@htkv/base/internal';

import type { LogImage } from '../format/page-walk.ts';
import { isDeleteAt, keyLengthAt, keyWordAt, systemAt } from '../format/record.ts';
import type { IndexContext } from '../index/index-context.ts';
import { KeyJournal } from '../index/ordered/key-journal.ts';
import { compareKeys } from '../index/ordered/key-tree/compare-keys.ts';
import { copyOfRange, type KeyRange } from '../index/ordered/key-tree/key-range.ts';
import { PackedKeys } from '../index/ordered/key-tree/packed-keys.ts';
import { Field } from '../threads/store-fields.ts';

/** Only reads of at most this many keys get a head. */
export const HEAD_LIMIT_MAX = 16;
/** Beyond this number of heads, the oldest is evicted. */
const HEADS_MAX = 8;
/** Approximate limits for the keys of a head, and for their bytes. */
const KEYS_MAX = 4096;
const BYTES_MAX = 256 * 1024;
/** Following more records takes longer than listing the keys again. */
const RECORDS_MAX = 1024;
/**
 * The keys are listed again after this many writes, which bounds what the ordered index then has to follow.
 */
const WRITES_MAX = 4 * KEYS_MAX;

export class RangeHeads {
  readonly #context: IndexContext;
  readonly #heads: RangeHead[] = [];
  readonly #keys = new PackedKeys();

  constructor(context: IndexContext) {
    this.#context = context;
  }

  /**
   * Up to `limit` live keys of the range, in order, from its head; undefined if that takes the ordered index.
   */
  known(range: KeyRange, reverse: boolean, limit: number): PackedKeys | undefined {
    const head = limit <= HEAD_LIMIT_MAX ? this.#find(range, reverse) : undefined;
    return head?.has(limit) === true ? head.first(limit, this.#keys) : undefined;
  }

  /**
   * Up to `limit` live keys of the range, in order, from the ordered index. Creates or refills the range's
   * head.
   */
  list(range: KeyRange, reverse: boolean, limit: number): PackedKeys {
    const isShort = limit > 0 && limit <= HEAD_LIMIT_MAX;
    const head = isShort ? this.#find(range, reverse) : undefined;
    if (head !== undefined) {
      head.fill(limit);
      return head.first(limit, this.#keys);
    }
    if (isShort && this.#heads.push(new RangeHead(this.#context, range, reverse)) > HEADS_MAX)
      this.#heads.shift();
    return this.#context.index.ordered.list(range, reverse, limit, Number.POSITIVE_INFINITY);
  }

  #find(range: KeyRange, reverse: boolean): RangeHead | undefined {
    const heads = this.#heads;
    for (let index = heads.length - 1; index >= 0; index -= 1) {
      if (heads[index]!.isOf(range, reverse)) return heads[index];
    }
    return undefined;
  }
}

class RangeHead {
  readonly #context: IndexContext;
  readonly #range: KeyRange;
  readonly #reverse: boolean;
  /**
   * All keys of the range up to `#last`, or all if that is undefined. The first one is at the end, where
   * taking it is cheap.
   */
  #keys: Uint8Array[] = [];
  #last: Uint8Array | undefined;
  /** Keys that were removed since they were listed, and bytes of those that were listed or added. */
  #removed = 0;
  #bytes = 0;
  /** The count of key changes that the keys reflect; undefined while they are not known. */
  #keyChanges: number | undefined;
  #segmentsRemoved = 0;
  #listedAt = 0;
  readonly #journal: KeyJournal;

  constructor(context: IndexContext, range: KeyRange, reverse: boolean) {
    this.#context = context;
    this.#journal = new KeyJournal(context.shared);
    this.#range = copyOfRange(range);
    this.#reverse = reverse;
  }

  isOf({ lower, lowerInclusive, upper, upperInclusive, system }: KeyRange, reverse: boolean): boolean {
    const own = this.#range;
    if (reverse !== this.#reverse || system !== own.system) return false;
    if (lowerInclusive !== own.lowerInclusive || upperInclusive !== own.upperInclusive) return false;
    return isSameBound(lower, own.lower) && isSameBound(upper, own.upper);
  }

  has(limit: number): boolean {
    return this.#follow() && (this.#last === undefined || this.#keys.length >= limit);
  }

  /** Puts up to `limit` keys into `packed`, and returns that. */
  first(limit: number, packed: PackedKeys): PackedKeys {
    const keys = this.#keys;
    packed.clear();
    for (let index = keys.length - 1; index >= 0 && packed.count < limit; index -= 1)
      packed.add(keys[index]!);
    return packed;
  }

  /** Lists the keys again: twice as many as were removed from the previous list. */
  fill(limit: number): void {
    const { index, control } = this.#context;
    const { ordered } = index;
    const most = Math.max(limit, Math.min(2 * this.#removed, this.#keysThatFit));
    this.#keyChanges = undefined;
    const keys = ordered.list(this.#range, this.#reverse, most, Number.POSITIVE_INFINITY).toArray();
    this.#last = keys[most - 1];
    this.#keys = keys.reverse();
    this.#removed = 0;
    this.#bytes = keys.reduce((bytes, key) => bytes + key.length, 0);
    this.#keyChanges = control.get(Field.keyChanges);
    this.#segmentsRemoved = control.get(Field.segmentsRemoved);
    this.#listedAt = control.get(Field.lastSequence);
  }

  /** How many keys a head can hold, by the average length of the keys so far. */
  get #keysThatFit(): number {
    const count = this.#keys.length + this.#removed;
    return Math.min(KEYS_MAX, Math.floor((BYTES_MAX * count) / (this.#bytes + 1)));
  }

  /** Brings the keys up to date; false if they have to be listed again. */
  #follow(): boolean {
    const { ring, control } = this.#context;
    const first = this.#keyChanges;
    const end = control.get(Field.keyChanges);
    if (first === end) return true;
    this.#keyChanges = undefined;
    if (first === undefined || end - first > RECORDS_MAX || !this.#journal.covers(first, end)) return false;
    // The addresses of a removed segment may have been reused.
    if (control.get(Field.segmentsRemoved) !== this.#segmentsRemoved) return false;
    if (control.get(Field.lastSequence) - this.#listedAt > WRITES_MAX) return false;
    for (let change = first; change < end; change += 1) {
      const at = ring.findWord(this.#journal.addressOf(change));
      if (at < 0 || this.#bytes > 2 * BYTES_MAX) return false;
      this.#apply(ring, at);
    }
    this.#keyChanges = end;
    return true;
  }

  /** Adds or removes the key of the record at word `at`. */
  #apply({ bytes, words }: LogImage, at: number): void {
    if (systemAt(words, at) !== this.#range.system) return;
    const from = keyWordAt(words, at) * 4;
    const length = keyLengthAt(words, at);
    const isDelete = isDeleteAt(words, at);
    if (!isDelete && !this.#covers(bytes, from, length)) return;
    const keys = this.#keys;
    const sign = this.#reverse ? -1 : 1;
    // Most deletes are of the first key, so the search begins there.
    let [low, high] = [0, keys.length];
    for (let index = high - 1; low < high; index = (low + high) >>> 1) {
      const order = sign * compare(bytes, from, length, keys[index]!);
      if (order === 0) return isDelete ? this.#remove(index) : undefined;
      if (order > 0) high = index;
      else low = index + 1;
    }
    if (isDelete) return;
    keys.splice(low, 0, bytes.slice(from, from + length));
    this.#bytes += length;
  }

  #remove(index: number): void {
    if (index === this.#keys.length - 1) this.#keys.pop();
    else this.#keys.splice(index, 1);
    this.#removed += 1;
  }

  /** Whether a key is in the range, and not after the last key that is known. */
  #covers(bytes: Uint8Array, from: number, length: number): boolean {
    const { lower, lowerInclusive, upper, upperInclusive } = this.#range;
    const last = this.#last;
    if (last !== undefined && compare(bytes, from, length, last) * (this.#reverse ? -1 : 1) > 0) return false;
    if (lower !== undefined && compare(bytes, from, length, lower) < (lowerInclusive ? 0 : 1)) return false;
    return upper === undefined || compare(bytes, from, length, upper) <= (upperInclusive ? 0 : -1);
  }
}

function compare(bytes: Uint8Array, from: number, length: number, key: Uint8Array): number {
  return compareKeys(bytes, from, length, key, 0, key.length);
}

function isSameBound(one: Uint8Array | undefined, other: Uint8Array | undefined): boolean {
  return one === undefined || other === undefined ? one === other : equalBytes(one, other);
}
