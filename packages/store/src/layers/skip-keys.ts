/** Passes the first keys of a range of any store, without listing them where the store can. */
import { checkRange, type RangeOptions } from '../input/range.ts';
import type { SkippedRange } from '../read/long-reads.ts';
import { isPrefixedView } from '../views/prefixed-store.ts';
import type { KvStore } from '../store/kv-store.ts';
import { backendOf } from '../store/backend.ts';

/** Counts a range up to its limit, and tells where it continues. */
export async function skipKeys(store: KvStore, range: RangeOptions): Promise<SkippedRange> {
  if (isPrefixedView(store)) {
    const { store: whole, keys } = store.whole;
    const { count, last } = await skipKeys(whole, keys.range(range));
    return { count, last: last && keys.strip(last) };
  }
  return (await backendOf(store).skip(range)) ?? skipByListing(store, range);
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
