/** Passes the first keys of a range of any store, without listing them where the store can. */
import { checkRange, type RangeOptions } from '../input/range.ts';
import { skipInSlices, type SkippedRange } from '../read/long-reads.ts';
import type { SnapshotEngine } from '../transaction/held-snapshot.ts';
import { isPrefixedView } from '../views/prefixed-store.ts';
import type { KvStore } from '../store/kv-store.ts';
import type { StoreHooks } from '../store/store-hooks.ts';
import { hasMembers } from './store-kinds.ts';

/** Counts a range up to its limit, and tells where it continues. */
export async function skipKeys(store: KvStore & StoreHooks, range: RangeOptions): Promise<SkippedRange> {
  if (isPrefixedView(store)) {
    const { store: whole, keys } = store.whole;
    const { count, last } = await skipKeys(whole, keys.range(range));
    return { count, last: last && keys.strip(last) };
  }
  // Another store may return the ranges of an engine too, but with other keys.
  const isEngine = hasMembers<SnapshotEngine>(store, 'untrackedSnapshot');
  return (
    (await (isEngine ? skipInSlices(store, range) : store.skipKeys?.(range))) ?? skipByListing(store, range)
  );
}

export async function skipByListing(
  store: Pick<KvStore, 'keys'>,
  range: RangeOptions,
): Promise<SkippedRange> {
  const { limit } = checkRange(range);
  let count = 0;
  for await (const key of store.keys(range)) if ((count += 1) === limit) return { count, last: key };
  return { count, last: undefined };
}
