/** Reads a range of several shards as one, in key order. */
import type { Awaitable, KvStore, RangeOptions, StoreRange } from '@htkv/engine';
import { compareBytes, equalBytes } from '@htkv/state';
import { JSON_WARNING, wait, type Steps } from '@htkv/store/internal';

import type { Shard } from '../shard/shard.ts';

/** What is read of each key of a store. */
export type ReadPairs<Content> = (
  store: KvStore,
  range: RangeOptions,
) => Awaitable<[key: Uint8Array, content: Content][]>;

export const versionPairs: ReadPairs<number> = (store, range) => store.versions(range).toArray();

/** Keys that are read of each shard at a time. */
const KEYS_PER_PART = 256;

export interface MergedPart<Content> {
  readonly pairs: [key: Uint8Array, content: Content][];
  /** The rest of the range; undefined at its end. */
  readonly rest: RangeOptions | undefined;
}

/** The whole range. O(range). */
export function* readMerged<Content>(
  shards: readonly Shard[],
  read: ReadPairs<Content>,
  range: RangeOptions,
): Steps<[key: Uint8Array, content: Content][]> {
  const pairs: [key: Uint8Array, content: Content][] = [];
  for (let rest: RangeOptions | undefined = range; rest !== undefined;) {
    const part: MergedPart<Content> = yield* readPart(shards, read, rest);
    pairs.push(...part.pairs);
    rest = part.rest;
  }
  return pairs;
}

/**
 * The first keys of a range. While keys move from some shards to others, those that they leave must come first in `shards`:
 * then a key that is present all the time is found in one of the two, or in both, and returned once.
 */
export function* readPart<Content>(
  shards: readonly Shard[],
  read: ReadPairs<Content>,
  range: RangeOptions,
): Steps<MergedPart<Content>> {
  const { reverse = false, limit = Number.POSITIVE_INFINITY } = range;
  const most = Math.min(KEYS_PER_PART, limit);
  const sign = reverse ? -1 : 1;
  const found: [key: Uint8Array, content: Content][] = [];
  /** Keys after this one may have been read from some shards only. */
  let last: Uint8Array | undefined;
  for (const { store } of shards) {
    const pairs = yield* wait(read(store, { ...range, limit: most }));
    found.push(...pairs);
    const end = pairs.length < most ? undefined : pairs.at(-1)?.[0];
    if (end !== undefined && (last === undefined || compareBytes(end, last) * sign < 0)) last = end;
  }
  found.sort(([left], [right]) => compareBytes(left, right) * sign);
  const pairs: [key: Uint8Array, content: Content][] = [];
  for (const pair of found) {
    if (pairs.length >= limit || (last !== undefined && compareBytes(pair[0], last) * sign > 0)) break;
    const before = pairs.at(-1);
    if (before === undefined || !equalBytes(before[0], pair[0])) pairs.push(pair);
  }
  const left = limit - pairs.length;
  if (last === undefined || left <= 0) return { pairs, rest: undefined };
  return { pairs, rest: { ...range, limit: left, [reverse ? 'lt' : 'gt']: last } };
}

/** A range of several shards, lazily; see `StoreRange`. */
export class MergedRange<Content, Item> implements StoreRange<Item> {
  readonly #read: (range: RangeOptions) => Awaitable<MergedPart<Content>>;
  readonly #range: RangeOptions;
  readonly #toItem: (key: Uint8Array, content: Content) => Item;

  /** `read` gives the first keys of a range. */
  constructor(
    read: (range: RangeOptions) => Awaitable<MergedPart<Content>>,
    range: RangeOptions,
    toItem: (key: Uint8Array, content: Content) => Item,
  ) {
    this.#read = read;
    this.#range = range;
    this.#toItem = toItem;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Item, void, undefined> {
    const { signal } = this.#range;
    for (let rest: RangeOptions | undefined = this.#range; rest !== undefined;) {
      signal?.throwIfAborted();
      const part: MergedPart<Content> = await this.#read(rest);
      for (const [key, content] of part.pairs) {
        signal?.throwIfAborted();
        yield this.#toItem(key, content);
      }
      rest = part.rest;
    }
  }

  async toArray(): Promise<Item[]> {
    const items: Item[] = [];
    for (let rest: RangeOptions | undefined = this.#range; rest !== undefined;) {
      const part: MergedPart<Content> = await this.#read(rest);
      for (const [key, content] of part.pairs) items.push(this.#toItem(key, content));
      rest = part.rest;
    }
    return items;
  }

  toJSON(): object {
    return JSON_WARNING.toJSON();
  }
}
