/** Counts a range of an index by its entries. */
import { nextAttempt, optionsOf } from '@htkv/store/internal';

import { limitWith, withPrefix } from '../base/cursor.ts';
import { readBeforeClose } from '../base/reads.ts';
import { SeenKeys } from '../base/seen-keys.ts';
import type { Index } from '../catalog/layout.ts';
import type { Reader } from './fetched.ts';
import { isSame, scanOneState, usableIndex, type Query, type QuerySource } from './query-source.ts';

/** The number of entries, or with `distinct` of their documents. Reads no document. */
export async function countEntries(source: QuerySource, name: string, query: Query): Promise<number> {
  return readBeforeClose(
    source.layout.root,
    countFrom(source, await usableIndex(source, name, query), query),
  );
}

/** Counts again if the index was replaced meanwhile. */
async function countFrom(source: QuerySource, first: Index, query: Query): Promise<number> {
  for (let attempt = 1, index = first; ; attempt = nextAttempt(attempt)) {
    const count = query.isEmpty ? 0 : await countIn(source, index, query);
    const counted = index;
    index = await usableIndex(source, index.name, query);
    if (isSame(index, counted)) return Math.max(0, count - query.offset);
  }
}

async function countIn(source: QuerySource, index: Index, query: Query): Promise<number> {
  const { whole } = source;
  const limit = limitWith(query.limit, query.offset);
  const isDistinct = query.distinct && index.hasSeveral;
  if (!isDistinct && 'count' in whole) return whole.count(optionsOf(withPrefix(index.prefix, query, limit)));
  return scanOneState(source, (reader) =>
    countListed(source, reader, index, { ...query, limit, distinct: isDistinct }),
  );
}

async function countListed(
  { direct }: QuerySource,
  reader: Reader,
  index: Index,
  query: Query,
): Promise<number> {
  const { limit, distinct: isDistinct } = query;
  const range = optionsOf(withPrefix(index.prefix, query, Number.POSITIVE_INFINITY));
  const passed = isDistinct ? await direct?.passDistinct(reader, index, query, limit) : undefined;
  if (passed !== undefined) return passed.seen.size;
  const seen = new SeenKeys();
  let count = 0;
  for await (const [, key] of limit === 0 ? [] : reader.entries(range)) {
    if (isDistinct) seen.add(key);
    count = isDistinct ? seen.size : count + 1;
    if (count === limit) break;
  }
  return count;
}
