/** Proves that an adapter refuses a wrong option when it is made, and not only at its first write. */
import { HtkvKeyv } from '@htkv/adapters/keyv';
import { HtkvLevel } from '@htkv/adapters/level';
import { htkvDriver } from '@htkv/adapters/unstorage';
import { expect, test } from 'vitest';

import { freshDirectory, smallEngine } from './fresh-engine.ts';

const dataDir = freshDirectory();

test('each adapter throws at once', async () => {
  await using store = smallEngine(dataDir);
  const durability = 'tape' as 'os';
  expect(() => new HtkvKeyv(store, { durability })).toThrow('durability must be');
  expect(() => htkvDriver({ store, durability })).toThrow('durability must be');
  expect(() => new HtkvLevel(store, { durability })).toThrow('durability must be');
  expect(() => new HtkvKeyv(store, { nameSpace: 'a' } as never)).toThrow('unknown property "nameSpace"');
  expect(() => htkvDriver({ store, bse: 'a' } as never)).toThrow('unknown property "bse"');
});
