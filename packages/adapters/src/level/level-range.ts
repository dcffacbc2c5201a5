/** The range options of `abstract-level` as those of a store. */
import type { BytesLike, RangeOptions } from '@htkv/store';

export interface LevelRange {
  readonly gt?: BytesLike;
  readonly gte?: BytesLike;
  readonly lt?: BytesLike;
  readonly lte?: BytesLike;
  readonly reverse: boolean;
  /** -1 for no limit. */
  readonly limit: number;
}

const encoder = new TextEncoder();

/** In `abstract-level`, `gte` replaces `gt` and `lte` replaces `lt`; in a store, all bounds hold. */
export function storeRange({ gt, gte, lt, lte, reverse, limit }: LevelRange): RangeOptions {
  return {
    ...(gte === undefined ? { gt } : { gte }),
    ...(lte === undefined ? { lt } : { lte }),
    reverse,
    limit: limit < 0 ? Number.POSITIVE_INFINITY : limit,
  };
}

/**
 * The part of `range` from `target` on, in the direction of the range; undefined if `target` is not in it.
 */
export function rangeFrom(range: RangeOptions, target: BytesLike): RangeOptions | undefined {
  const { gt, gte, lt, lte, reverse } = range;
  const isInside =
    (gt === undefined || compare(target, gt) > 0) &&
    (gte === undefined || compare(target, gte) >= 0) &&
    (lt === undefined || compare(target, lt) < 0) &&
    (lte === undefined || compare(target, lte) <= 0);
  if (!isInside) return undefined;
  return reverse === true
    ? { ...range, lt: undefined, lte: target }
    : { ...range, gt: undefined, gte: target };
}

/** The part of `range` after `key`, in the direction of the range. */
export function rangeAfter(range: RangeOptions, key: BytesLike): RangeOptions {
  return range.reverse === true
    ? { ...range, lt: key, lte: undefined }
    : { ...range, gt: key, gte: undefined };
}

/** The order of keys in a store: that of their bytes. */
function compare(left: BytesLike, right: BytesLike): number {
  const [ours, theirs] = [bytesOf(left), bytesOf(right)];
  const length = Math.min(ours.length, theirs.length);
  for (let index = 0; index < length; index += 1) {
    const difference = ours[index]! - theirs[index]!;
    if (difference !== 0) return difference;
  }
  return ours.length - theirs.length;
}

function bytesOf(key: BytesLike): Uint8Array {
  return typeof key === 'string' ? encoder.encode(key) : key;
}
