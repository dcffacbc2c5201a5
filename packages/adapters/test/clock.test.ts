/** Proves that the times to live of many items count from the clock of the store, as that of one item does. */
import { HtkvKeyv } from '@htkv/adapters/keyv';
import { htkvDriver } from '@htkv/adapters/unstorage';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { freshDirectory } from './fresh-engine.ts';

const dataDir = freshDirectory();

test('setMany of Keyv and setItems of unstorage', async () => {
  await using store = await SingleNodeEngine.open({ dataDir, workerThreads: 0, clock: () => 5_000 });
  await new HtkvKeyv(store).setMany([{ key: 'keyv', value: 'v', ttl: 1_000 }]);
  await htkvDriver({ store }).setItems([{ key: 'unstorage', value: 'v' }], { ttl: 1 });
  expect(['keyv', 'unstorage'].map((key) => store.getEntry(key)?.expiresAt)).toEqual([6_000, 6_000]);
});
