/** Proves that a time to live counts from the clock of the engines, whichever call it is given to. */
import { ShardedStore } from '@htkv/sharding';
import { expect, test } from 'vitest';

import { enginesOf } from '../engines-of.ts';
import { freshDirectory } from '../fresh-directory.ts';

test('one key, many keys and system keys expire at the same time', async () => {
  await using store = await ShardedStore.open(await enginesOf(freshDirectory(), 2, { clock: () => 5_000 }));
  const notes = store.system('notes');
  await store.put('one', 'v', { ttl: 1_000 });
  await store.putMany([['many', 'v']], { ttl: 1_000 });
  await notes.put('note', 'v', { ttl: 1_000 });
  const entries = [await store.getEntry('one'), await store.getEntry('many'), await notes.getEntry('note')];
  expect(entries.map((entry) => entry?.expiresAt)).toEqual([6_000, 6_000, 6_000]);
});
