/**
 * Proves that prefixed views of a tiered store, and shards with every value offloaded, pass the suite of
 * stores.
 */
import { prefixed } from '@htkv/engine';
import { storeSuite } from '@htkv/engine/testing';
import { ShardedStore } from '@htkv/sharding';
import { describe, expect, test } from 'vitest';

import { coldStore, movingStore, type Moves, type Shape } from './moving-stores.ts';

const part: Shape = {
  stores: 1,
  make: async ([store]) => {
    await store!.put('beside', 'the part');
    return prefixed(store!, 'part/');
  },
};
const shards: Shape = { stores: 3, make: (stores) => ShardedStore.open(stores) };
const overShards: Shape = { stores: 1, below: (trial) => trial.shards(3), make: ([store]) => store! };
const overPartOfShards: Shape = {
  ...overShards,
  below: async (trial) => prefixed(await trial.shards(2), 'part/'),
};

describe.each([
  ['a tier over shards with everything cold', coldStore, overShards],
  ['a tier over a part of shards whose values move all the time', movingStore, overPartOfShards],
  ['a part with everything cold', coldStore, part],
  ['a part whose values move all the time', movingStore, part],
  ['shards with everything cold', coldStore, shards],
] as const)('%s', (_, open, shape) => {
  const moves: Moves = { moved: 0, returned: 0, ends: new Set() };
  storeSuite(() => open(shape, moves), test);
  test('and values did move', () => expect(moves.moved).toBeGreaterThan(500));
});
