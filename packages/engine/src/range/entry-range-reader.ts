/**
 * Entries of a range, lazily and in key order. An iteration only keeps its last key, so writes may go on in the
 * meantime. An entry that is present for the whole iteration is returned once; one that is added or removed may
 * be returned or not. Each is returned in its current state. Entries are read in groups, and each is checked
 * for a later change before it is returned. Those of a snapshot never change.
 */
import { joinBytes } from '@htkv/state';
import type { CollectedEntries, EntryHead, EntryParts } from '@htkv/storage';

import { valueOf } from '../base/entry-of.ts';
import type { BytesLike } from '../input/key-bytes.ts';
import { decodeText } from '../input/value-text.ts';
import { EntryGroups, KEYS_PER_GROUP } from './entry-groups.ts';
import { GONE, ItemIterator } from './item-iterator.ts';
import type { RangeReader } from './range-reader.ts';
import type { EntrySource } from './entry-source.ts';
import type { CheckedRange } from './range.ts';

const KEYS_FIRST = 16;
const KEYS_ONLY: EntryParts = { values: false };
const TEXT_VALUES: EntryParts = { values: true, text: true };
const TEXT_ENTRIES: EntryParts = { values: true, text: true, textKeys: true };

/** Makes an item of an entry. It owns key and value; what it does not need of an entry is empty. */
export type ToItem<Item> = (key: Uint8Array, value: Uint8Array, head: EntryHead) => Item;

const NO_BYTES = new Uint8Array();
const NO_HEAD: EntryHead = Object.freeze({ version: 0, timestamp: 0, expiresAt: undefined, valueBytes: 0 });

export class EntryRangeReader<Item> implements RangeReader<Item> {
  readonly #source: EntrySource;
  readonly #range: CheckedRange;
  readonly #wanted: EntryParts;
  /** Gets strings where `#wanted` asks for text. */
  readonly #toItem: (key: never, value: never, head: EntryHead) => Item;
  /** All keys of the range begin with it, and it is left out of those of items. */
  readonly #prefix: Uint8Array;

  constructor(
    source: EntrySource,
    range: CheckedRange,
    wanted: EntryParts,
    toItem: ToItem<Item> | ((key: BytesLike, value: string) => Item),
    prefix: Uint8Array = NO_BYTES,
  ) {
    this.#source = source;
    this.#range = range;
    this.#wanted = wanted;
    this.#toItem = toItem;
    this.#prefix = prefix;
  }

  behind(prefix: Uint8Array): EntryRangeReader<Item> {
    return new EntryRangeReader(
      this.#source,
      this.#range,
      this.#wanted,
      this.#toItem as ToItem<Item>,
      prefix,
    );
  }

  mapped<Other>(convert: (item: Item) => Other): EntryRangeReader<Other> {
    const toItem = this.#toItem as ToItem<Item>;
    const toOther: ToItem<Other> = (key, value, head) => convert(toItem(key, value, head));
    return new EntryRangeReader(this.#source, this.#range, this.#wanted, toOther, this.#prefix);
  }

  asText<Other>(
    convert: (key: BytesLike, value: string) => Other,
    textKeys = false,
  ): EntryRangeReader<Other> {
    return new EntryRangeReader(
      this.#source,
      this.#range,
      textKeys ? TEXT_ENTRIES : TEXT_VALUES,
      convert,
      this.#prefix,
    );
  }

  [Symbol.iterator](): IterableIterator<Item, undefined> {
    const { limit, signal } = this.#range;
    const itemAt = (entries: CollectedEntries, index: number): Item | typeof GONE =>
      this.#itemAt(entries, index);
    return new ItemIterator(this.#groups(keysAtFirst(limit), this.#wanted), itemAt, limit, signal);
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Item, void, undefined> {
    const { signal } = this.#range;
    let left = this.#range.limit;
    await completeOrder(this.#source, this.#range);
    const groups = this.#groups(keysAtFirst(left), this.#wanted);
    for (let entries = groups.next(); entries !== undefined; entries = groups.next()) {
      for (let index = 0; index < entries.count && left > 0; index += 1) {
        signal?.throwIfAborted();
        const item = this.#itemAt(entries, index);
        if (item === GONE) continue;
        left -= 1;
        yield item;
      }
      if (left <= 0 || this.#range.isEmpty) return;
      await new Promise((resolve) => setImmediate(resolve));
    }
  }

  toArray(): Item[] {
    const items: Item[] = [];
    const { limit } = this.#range;
    const groups = this.#groups(KEYS_PER_GROUP, this.#wanted);
    for (let entries = groups.next(); entries !== undefined; entries = groups.next()) {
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
    const groups = this.#groups(KEYS_PER_GROUP, KEYS_ONLY);
    for (let entries = groups.next(); entries !== undefined; entries = groups.next()) {
      for (let index = 0; index < entries.count && count < limit; index += 1) {
        if (!this.#isExpiredAt(entries, index)) count += 1;
      }
      if (count >= limit) break;
    }
    return count;
  }

  #groups(first: number, wanted: EntryParts): EntryGroups {
    return new EntryGroups(this.#source, this.#range, wanted, this.#prefix.length, first);
  }

  #itemAt(entries: CollectedEntries, index: number): Item | typeof GONE {
    this.#source.requireValid();
    return entries.isCurrent(index) ? this.#freshItemAt(entries, index) : this.#laterItem(entries, index);
  }

  /** The item of a collected entry that has not changed since. */
  #freshItemAt(entries: CollectedEntries, index: number): Item | typeof GONE {
    if (this.#isExpiredAt(entries, index)) return GONE;
    const { values, heads = false } = this.#wanted;
    const value = values ? entries.valueAt(index) : NO_BYTES;
    if (value === undefined) return this.#laterItem(entries, index);
    const key = entries.keyOrTextAt(index);
    return this.#toItem(key as never, value as never, heads ? entries.headAt(index) : NO_HEAD);
  }

  /** The item of a key that has to be looked up again. */
  #laterItem(entries: CollectedEntries, index: number): Item | typeof GONE {
    const key = entries.keyAt(index);
    const whole = entries.omitted === 0 ? key : joinBytes(this.#prefix, key);
    const { values, text = false } = this.#wanted;
    const entry = values ? this.#source.liveEntry(whole) : this.#source.liveHeader(whole);
    if (entry === undefined) return GONE;
    return this.#toItem(
      key as never,
      (text ? decodeText(valueOf(entry, entry.value)) : entry.value) as never,
      entry,
    );
  }

  #isExpiredAt(entries: CollectedEntries, index: number): boolean {
    const expiresAt = entries.expiryAt(index);
    return expiresAt !== undefined && this.#source.hasExpired(expiresAt);
  }
}

/** Keys of an iteration's first group: few, as many iterations are left early, unless a small limit says how many are wanted. */
function keysAtFirst(limit: number): number {
  return limit <= KEYS_PER_GROUP / 2 ? limit : KEYS_FIRST;
}

/** Lets the event loop run while the ordered index is completed for a range. */
async function completeOrder(source: EntrySource, { isEmpty, limit, signal }: CheckedRange): Promise<void> {
  if (isEmpty || limit === 0) return;
  while (!source.advanceOrder()) {
    await new Promise((resolve) => setImmediate(resolve));
    signal?.throwIfAborted();
  }
}
