/**
 * A range of entries with their values, from disk or from the object store. While a group of entries is returned, the values of the
 * next groups are prefetched.
 */
import type { Entry } from '@htkv/state';
import type { StoreRange } from '@htkv/engine';
import { NOT_JSON, ReadSlices } from '@htkv/store/internal';

import { valueBytesOf } from '../format/pointer.ts';

/** Entries, and bytes of their values, that are read as one group; fewer at first, as many ranges are left early. */
const ENTRIES_PER_GROUP = 8192;
const ENTRIES_FIRST = 16;
const BYTES_PER_GROUP = 8 * 1024 * 1024;
/** Groups that are prefetched. */
const GROUPS_AHEAD = 2;

export type StoredItem = readonly [key: Uint8Array, entry: Entry];

export interface RangeSource {
  /**
   * The entries as they are stored, with pointers for offloaded values, in order, in runs that are read
   * without waiting.
   */
  stored(): Iterable<Iterable<StoredItem>> | AsyncIterable<Iterable<StoredItem>>;
  /** Resolves when the ordered index is built; the event loop runs meanwhile. */
  ready(): Promise<void>;
  /** Replaces pointers by their values; undefined for a key that is gone. */
  resolve(entries: readonly StoredItem[]): Promise<readonly (Entry | undefined)[]>;
}

export class TieredRange<Item> implements StoreRange<Item> {
  readonly #source: RangeSource;
  readonly #toItem: (key: Uint8Array, entry: Entry) => Item;

  constructor(source: RangeSource, toItem: (key: Uint8Array, entry: Entry) => Item) {
    this.#source = source;
    this.#toItem = toItem;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Item, void, undefined> {
    for await (const items of this.#resolved()) for (const item of items) yield item;
  }

  async toArray(): Promise<Item[]> {
    const all: Item[] = [];
    for await (const items of this.#resolved()) for (const item of items) all.push(item);
    return all;
  }

  toJSON(): object {
    return NOT_JSON.toJSON();
  }

  async *#resolved(): AsyncGenerator<Item[], void, undefined> {
    const ahead: Promise<Item[]>[] = [];
    const slices = new ReadSlices();
    await this.#source.ready();
    for await (const group of this.#groups()) {
      const items = this.#itemsOf(group);
      // A failure is thrown when the iteration reaches this group.
      items.catch(() => undefined);
      ahead.push(items);
      if (ahead.length > GROUPS_AHEAD) yield await ahead.shift()!;
      if (slices.isOver) await slices.pause();
    }
    for (const items of ahead) yield await items;
  }

  async #itemsOf(group: readonly StoredItem[]): Promise<Item[]> {
    const entries = await this.#source.resolve(group);
    const items: Item[] = [];
    for (let index = 0; index < entries.length; index += 1) {
      const entry = entries[index];
      if (entry !== undefined) items.push(this.#toItem(group[index]![0], entry));
    }
    return items;
  }

  async *#groups(): AsyncGenerator<StoredItem[], void, undefined> {
    let group: StoredItem[] = [];
    let bytes = 0;
    let most = ENTRIES_FIRST;
    for await (const run of this.#source.stored()) {
      for (const each of run) {
        group.push(each);
        const { value, outside } = each[1];
        bytes += outside === true ? valueBytesOf(value) : value.length;
        if (group.length < most && bytes < BYTES_PER_GROUP) continue;
        yield group;
        group = [];
        bytes = 0;
        most = Math.min(ENTRIES_PER_GROUP, most * 4);
      }
    }
    if (group.length > 0) yield group;
  }
}
