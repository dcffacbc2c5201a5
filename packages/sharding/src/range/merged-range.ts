/** Reads a range of several shards as one, in key order. */
import type { Awaitable, KvStore, RangeOptions } from '@htkv/engine';
import { compareBytes, type Entry } from '@htkv/state';
import { equalBytes } from '@htkv/state/internal';
import { wait, whenReady, type RangePage, type Steps } from '@htkv/store/internal';

import type { Shard } from '../shard/shard.ts';
import type { Patch } from './patch.ts';

/** What is read of each key of a store. */
export type ReadPairs<Content> = (store: KvStore, range: RangeOptions) => Awaitable<Pairs<Content>>;

/** `isCut` if they end before the limit, although the range may go on. */
type Pairs<Content> = [key: Uint8Array, content: Content][] & { isCut?: true };

export const versionPairs: ReadPairs<number> = (store, range) => store.versions(range).toArray();

/** Keys, and bytes of values, that are read of each shard at a time. */
const KEYS_PER_PART = 256;
const BYTES_PER_PART = 1024 * 1024;

export const fullPairs: ReadPairs<Entry> = (store, range) => {
  const entries = store.fullEntries(range);
  const pairs: Pairs<Entry> = [];
  let bytes = 0;
  const isFullWith = (pair: [Uint8Array, Entry]): boolean => {
    pairs.push(pair);
    if ((bytes += pair[1].value.length) >= BYTES_PER_PART) pairs.isCut = true;
    return pairs.isCut === true;
  };
  const readLater = async (): Promise<Pairs<Entry>> => {
    for await (const pair of entries) if (isFullWith(pair)) break;
    return pairs;
  };
  if (!(Symbol.iterator in entries)) return readLater();
  for (const pair of entries as Iterable<[Uint8Array, Entry]>) if (isFullWith(pair)) break;
  return pairs;
};

type MergedPart<Content> = RangePage<[key: Uint8Array, content: Content]>;

/** What a range yields: how its content is read from a store, and from the entry of a write that the store lacks. */
export interface Listing<Content, Item> {
  readonly read: ReadPairs<Content>;
  readonly contentOf: (entry: Entry) => Content;
  readonly toItem: (pair: [key: Uint8Array, content: Content]) => Item;
}

/** The keys of a shard, and the writes that it lacks. */
export interface ListedShard {
  readonly store: KvStore;
  readonly patch?: Patch | undefined;
}

/** Unlike their versions, keys can be listed past a damaged record. */
export const KEYS: Listing<undefined, Uint8Array> = {
  read: (store, range) =>
    whenReady(store.keys(range).toArray(), (keys) => keys.map((key) => [key, undefined])),
  contentOf: () => undefined,
  toItem: ([key]) => key,
};
export const VERSIONS: Listing<number, [key: Uint8Array, version: number]> = {
  read: versionPairs,
  contentOf: ({ version }) => version,
  toItem: (pair) => pair,
};
export const FULL_ENTRIES: Listing<Entry, [key: Uint8Array, entry: Entry]> = {
  read: fullPairs,
  contentOf: (entry) => entry,
  toItem: (pair) => pair,
};

/** {@link readPart} with the missing writes, which expire by `now`. */
export function* readListed<Content, Item>(
  shards: readonly ListedShard[],
  { read, contentOf, toItem }: Listing<Content, Item>,
  range: RangeOptions,
  now: () => number,
): Steps<RangePage<Item>> {
  const { items, last } = yield* readPart(shards, read, range, ({ patch }, pairs) => {
    if (patch === undefined) return pairs;
    const added = patch.entries(range, now());
    return pairs
      .filter(([key]) => !patch.has(key))
      .concat(added.map(([key, entry]): [Uint8Array, Content] => [key, contentOf(entry)]));
  });
  return { items: items.map(toItem), last };
}

/** All keys between the bounds, in ascending order. O(range). */
export function* readMerged<Content>(
  shards: readonly Shard[],
  read: ReadPairs<Content>,
  range: Pick<RangeOptions, 'gt' | 'gte' | 'lt' | 'lte' | 'prefix'>,
): Steps<[key: Uint8Array, content: Content][]> {
  const pairs: [key: Uint8Array, content: Content][] = [];
  for (let rest: RangeOptions = range; ;) {
    const { items, last }: MergedPart<Content> = yield* readPart(shards, read, rest);
    pairs.push(...items);
    if (last === undefined) return pairs;
    rest = { ...range, gt: last };
  }
}

/**
 * The first keys of a range. While keys move from some shards to others, those that they leave must come first in `shards`:
 * then a key that is present all the time is found in one of the two, or in both, and returned once. `patched` replaces the pairs
 * of a shard, in any order.
 */
function* readPart<Content>(
  shards: readonly ListedShard[],
  read: ReadPairs<Content>,
  range: RangeOptions,
  patched?: (shard: ListedShard, pairs: Pairs<Content>) => Pairs<Content>,
): Steps<MergedPart<Content>> {
  const { reverse = false, limit = Number.POSITIVE_INFINITY } = range;
  const most = Math.min(KEYS_PER_PART, limit);
  const sign = reverse ? -1 : 1;
  const found: [key: Uint8Array, content: Content][] = [];
  /** Keys after this one may have been read from some shards only. */
  let last: Uint8Array | undefined;
  for (const shard of shards) {
    const pairs = yield* wait(read(shard.store, { ...range, limit: most }));
    for (const pair of patched?.(shard, pairs) ?? pairs) found.push(pair);
    const end = pairs.length < most && pairs.isCut !== true ? undefined : pairs.at(-1)?.[0];
    if (end !== undefined && (last === undefined || compareBytes(end, last) * sign < 0)) last = end;
  }
  found.sort(([left], [right]) => compareBytes(left, right) * sign);
  const pairs: [key: Uint8Array, content: Content][] = [];
  for (const pair of found) {
    if (last !== undefined && compareBytes(pair[0], last) * sign > 0) break;
    const before = pairs.at(-1);
    if (before === undefined || !equalBytes(before[0], pair[0])) pairs.push(pair);
    if (pairs.length === limit) return { items: pairs, last: pair[0] };
  }
  return { items: pairs, last };
}
