/** Reads a range of several shards as one, in key order. */
import type { Awaitable, KvStore, RangeOptions } from '@htkv/engine';
import { compareBytes, equalBytes } from '@htkv/state';
import { wait, type RangePage, type Steps } from '@htkv/store/internal';

import type { Shard } from '../shard/shard.ts';

/** What is read of each key of a store. */
export type ReadPairs<Content> = (
  store: KvStore,
  range: RangeOptions,
) => Awaitable<[key: Uint8Array, content: Content][]>;

export const versionPairs: ReadPairs<number> = (store, range) => store.versions(range).toArray();

/** Keys that are read of each shard at a time. */
const KEYS_PER_PART = 256;

export type MergedPart<Content> = RangePage<[key: Uint8Array, content: Content]>;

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
    if (last !== undefined && compareBytes(pair[0], last) * sign > 0) break;
    const before = pairs.at(-1);
    if (before === undefined || !equalBytes(before[0], pair[0])) pairs.push(pair);
    if (pairs.length === limit) return { items: pairs, last: pair[0] };
  }
  return { items: pairs, last };
}
