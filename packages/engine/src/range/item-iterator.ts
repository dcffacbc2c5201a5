/** Iterates over the items of groups of entries. A generator would take twice the time for each item. */
import type { CollectedEntries } from '@htkv/storage';

import type { EntryGroups } from './entry-groups.ts';

/** Instead of an item: the entry is not there any more. */
export const GONE: unique symbol = Symbol('gone');

/** What iterators of the language inherit from: it makes them iterable, and has their helpers. */
const IteratorPrototype: object = Object.getPrototypeOf(Object.getPrototypeOf([][Symbol.iterator]()));

type ItemAt<Item> = (entries: CollectedEntries, index: number) => Item | typeof GONE;

export class ItemIterator<Item> implements Iterator<Item, undefined> {
  declare readonly [Symbol.iterator]: () => this;
  readonly #groups: EntryGroups;
  readonly #itemAt: ItemAt<Item>;
  readonly #signal: AbortSignal | undefined;
  #left: number;
  /** The current group; undefined before the first and after the last one. */
  #entries: CollectedEntries | undefined;
  #index = 0;
  #count = 0;

  constructor(groups: EntryGroups, itemAt: ItemAt<Item>, limit: number, signal: AbortSignal | undefined) {
    this.#groups = groups;
    this.#itemAt = itemAt;
    this.#left = limit;
    this.#signal = signal;
  }

  next(): IteratorResult<Item, undefined> {
    while (this.#index < this.#count || this.#hasMore()) {
      this.#signal?.throwIfAborted();
      const item = this.#itemAt(this.#entries!, this.#index);
      this.#index += 1;
      if (item === GONE) continue;
      this.#left -= 1;
      if (this.#left === 0) this.#end();
      return { done: false, value: item };
    }
    return { done: true, value: undefined };
  }

  return(): IteratorResult<Item, undefined> {
    this.#end();
    return { done: true, value: undefined };
  }

  #hasMore(): boolean {
    do {
      const entries = (this.#entries = this.#groups.next());
      if (entries === undefined) return false;
      this.#count = entries.count;
      this.#index = 0;
    } while (this.#count === 0);
    return true;
  }

  #end(): void {
    this.#groups.end();
    this.#index = this.#count;
  }
}

Object.setPrototypeOf(ItemIterator.prototype, IteratorPrototype);
