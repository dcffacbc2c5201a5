/**
 * Passes the first keys of a range of several shards without listing them. Each shard passes its share of what is left, and the
 * earliest of their ends is the next position. Keys are spread evenly, so a few rounds suffice.
 */
import type { KvStore, RangeOptions } from '@htkv/engine';
import { compareBytes } from '@htkv/state';
import {
  checkRange,
  countInSlices,
  optionsOf,
  ReadSlices,
  skipKeys,
  type SkippedRange,
} from '@htkv/store/internal';

/** A shard lists fewer keys as quickly as it counts them. */
const SHARE_MIN = 256;

/** No key may be moving between the shards. `list` passes the last few keys. */
export async function skipMerged(
  shards: readonly KvStore[],
  options: RangeOptions,
  list: (rest: RangeOptions) => Promise<SkippedRange>,
): Promise<SkippedRange> {
  const range = checkRange(options);
  const sign = range.reverse ? -1 : 1;
  const slices = new ReadSlices();
  let count = 0;
  let last: Uint8Array | undefined;
  while (range.limit - count >= SHARE_MIN * shards.length) {
    const rest = optionsOf(range, Math.floor((range.limit - count) / shards.length), last);
    const skipped = await Promise.all(shards.map((shard) => skipKeys(shard, rest)));
    [last] = skipped
      .flatMap((each) => each.last ?? [])
      .toSorted((one, other) => compareBytes(one, other) * sign);
    if (last === undefined) return { count: skipped.reduce((sum, each) => sum + each.count, count), last };
    await slices.afterStep();
    const part = { ...rest, [range.reverse ? 'gte' : 'lte']: last };
    for (const each of await Promise.all(shards.map((shard) => countInSlices(shard, part)))) count += each;
    await slices.afterStep();
  }
  if (count === range.limit) return { count, last };
  const listed = await list(optionsOf(range, range.limit - count, last));
  return { count: count + listed.count, last: listed.last };
}
