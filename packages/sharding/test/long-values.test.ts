/** Proves that a range reads ahead by a bounded number of bytes in each shard, and still has every entry. */
import { ShardedStore } from '@htkv/sharding';
import { expect, test, vi } from 'vitest';

import { enginesOf } from './engines-of.ts';
import { freshDirectory } from './fresh-directory.ts';

test.for([false, true])('long values end the part of a shard; reverse: %s', async (reverse) => {
  const engines = await enginesOf(freshDirectory(), 2);
  await using store = await ShardedStore.open(engines);
  const ids = Array.from({ length: 60 }, (_, id) => id);
  for (const id of ids) await store.put(Uint8Array.of(id), new Uint8Array(id % 3 === 0 ? 1 : 400_000));
  const reads = engines.map((engine) => vi.spyOn(engine, 'fullEntries'));
  const entries = await store.fullEntries({ reverse }).toArray();
  expect(entries.map(([key]) => key[0])).toEqual(reverse ? ids.toReversed() : ids);
  for (const read of reads) expect(read.mock.calls.length).toBeGreaterThan(4);
});
