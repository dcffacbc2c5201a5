/**
 * Entries of a range, lazily and in key order. An iteration only keeps its last key, so writes may go on in the
 * meantime. An entry that is present for the whole iteration is returned once; one that is added or removed may
 * be returned or not. Each is returned in its current state. Entries are read in groups, and each is checked
 * for a later change before it is returned. Those of a snapshot never change.
 */
import { joinBytes } from '@htkv/state';
import type { CollectedEntries, EntryHead, EntryParts, KeyRange, StoredEntry } from '@htkv/storage';

import { GONE, ItemIterator } from './item-iterator.ts';
import type { RangeReader } from './range-reader.ts';
import { rangeBehind, type CheckedRange } from './range.ts';

/** Keys that are read as one group; fewer at first, as many iterations are left early. */
const KEYS_PER_STEP = 256;
const KEYS_FIRST = 16;

/** What an iteration reads from. */
export interface RangeSource {
  collect(range: KeyRange, reverse: boolean, limit: number, wanted: EntryParts): CollectedEntries;
  /** Brings the ordered index closer to being complete, and returns whether it is. */
  advanceOrder(): boolean;
  /** Whether an expiry time has passed. */
  readonly hasExpired: (expiresAt: number) => boolean;
  /** Throws once nothing may be returned any more. */
  requireOpen(): void;
  /** The entry of the key if it is present now. */
  liveEntry(key: Uint8Array): StoredEntry | undefined;
  /** As {@link liveEntry}, with an empty value. */
  liveHead(key: Uint8Array): StoredEntry | undefined;
}

/** Makes an item of an entry. It owns key and value; what it does not need of an entry is empty. */
export type ToItem<Item> = (key: Uint8Array, value: Uint8Array, head: EntryHead) => Item;

const NO_BYTES = new Uint8Array();
const NO_HEAD: EntryHead = Object.freeze({ version: 0, timestamp: 0, expiresAt: undefined, valueBytes: 0 });

export class EntryRangeReader<Item> implements RangeReader<Item> {
  readonly #source: RangeSource;
  readonly #range: CheckedRange;
  readonly #wanted: EntryParts;
  readonly #toItem: ToItem<Item>;
  /** All keys of the range begin with it, and it is left out of those of items. */
  readonly #prefix: Uint8Array;

  constructor(
    source: RangeSource,
    range: CheckedRange,
    wanted: EntryParts,
    toItem: ToItem<Item>,
    prefix: Uint8Array = NO_BYTES,
  ) {
    this.#source = source;
    this.#range = range;
    this.#wanted = wanted;
    this.#toItem = toItem;
    this.#prefix = prefix;
  }

  behind(prefix: Uint8Array): EntryRangeReader<Item> {
    return new EntryRangeReader(this.#source, this.#range, this.#wanted, this.#toItem, prefix);
  }

  mapped<Other>(convert: (item: Item) => Other, keepsValues = true): EntryRangeReader<Other> {
    const toItem = this.#toItem;
    const toOther: ToItem<Other> = (key, value, head) => convert(toItem(key, value, head));
    const wanted = keepsValues ? this.#wanted : { ...this.#wanted, sharesBuffers: true };
    return new EntryRangeReader(this.#source, this.#range, wanted, toOther, this.#prefix);
  }

  [Symbol.iterator](): IterableIterator<Item, undefined> {
    const { limit, signal } = this.#range;
    const itemAt = (entries: CollectedEntries, index: number): Item | typeof GONE =>
      this.#itemAt(entries, index);
    return new ItemIterator(this.#steps(KEYS_FIRST, this.#wanted), itemAt, limit, signal);
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Item, void, undefined> {
    const { signal } = this.#range;
    let left = this.#range.limit;
    await completeOrder(this.#source, this.#range);
    for (const entries of this.#steps(KEYS_FIRST, this.#wanted)) {
      for (let index = 0; index < entries.count && left > 0; index += 1) {
        signal?.throwIfAborted();
        const item = this.#itemAt(entries, index);
        if (item === GONE) continue;
        left -= 1;
        yield item;
      }
      if (left <= 0) return;
      await new Promise((resolve) => setImmediate(resolve));
    }
  }

  toArray(): Item[] {
    const items: Item[] = [];
    const { limit } = this.#range;
    for (const entries of this.#steps(KEYS_PER_STEP, this.#wanted)) {
      for (let index = 0; index < entries.count && items.length < limit; index += 1) {
        const item = this.#freshItemAt(entries, index);
        if (item !== GONE) items.push(item);
      }
      if (items.length >= limit) break;
    }
    return items;
  }

  count(): number {
    let count = 0;
    const { limit } = this.#range;
    for (const entries of this.#steps(KEYS_PER_STEP, { ...this.#wanted, values: false, heads: false })) {
      for (let index = 0; index < entries.count && count < limit; index += 1) {
        if (!this.#isExpiredAt(entries, index)) count += 1;
      }
      if (count >= limit) break;
    }
    return count;
  }

  *#steps(first: number, wanted: EntryParts): Generator<CollectedEntries, void, undefined> {
    const { isEmpty, reverse, limit, signal } = this.#range;
    let keys = this.#range.keys;
    if (isEmpty || limit === 0) {
      // Reads nothing, but throws if the store has no ordered index.
      this.#source.collect(keys, reverse, 0, wanted);
      return;
    }
    const omitted = this.#prefix.length;
    const query = { ...wanted, hasExpired: this.#source.hasExpired };
    // A step behind the limit follows one with expired entries, of which there may be many more.
    for (let most = Math.min(first, limit); ; most = Math.min(KEYS_PER_STEP, Math.max(limit, 2 * most))) {
      signal?.throwIfAborted();
      const entries = this.#source.collect({ ...keys, omitted }, reverse, most, query);
      yield entries;
      if (entries.lastKey === undefined) return;
      keys = rangeBehind(this.#range, entries.lastKey);
    }
  }

  #itemAt(entries: CollectedEntries, index: number): Item | typeof GONE {
    this.#source.requireOpen();
    return entries.isCurrent(index) ? this.#freshItemAt(entries, index) : this.#laterItem(entries, index);
  }

  /** The item of a collected entry that has not changed since. */
  #freshItemAt(entries: CollectedEntries, index: number): Item | typeof GONE {
    if (this.#isExpiredAt(entries, index)) return GONE;
    const { values, heads = false } = this.#wanted;
    const value = values ? entries.values[index] : NO_BYTES;
    if (value === undefined) return this.#laterItem(entries, index);
    return this.#toItem(entries.keys[index]!, value, heads ? entries.headAt(index) : NO_HEAD);
  }

  /** The item of a key that has to be looked up again. */
  #laterItem(entries: CollectedEntries, index: number): Item | typeof GONE {
    const key = entries.keys[index]!;
    const whole = entries.omitted === 0 ? key : joinBytes(this.#prefix, key);
    const entry = this.#wanted.values ? this.#source.liveEntry(whole) : this.#source.liveHead(whole);
    return entry === undefined ? GONE : this.#toItem(key, entry.value, entry);
  }

  #isExpiredAt(entries: CollectedEntries, index: number): boolean {
    const expiresAt = entries.expiresAt(index);
    return expiresAt !== 0 && this.#source.hasExpired(expiresAt);
  }
}

/** Lets the event loop run while the ordered index is completed for a range. */
async function completeOrder(source: RangeSource, { isEmpty, limit, signal }: CheckedRange): Promise<void> {
  if (isEmpty || limit === 0) return;
  while (!source.advanceOrder()) {
    await new Promise((resolve) => setImmediate(resolve));
    signal?.throwIfAborted();
  }
}
