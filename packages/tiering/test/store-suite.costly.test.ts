/**
 * Proves that a tiered store is a store, with all values offloaded after every write, and while they move out
 * and back under its calls; over an engine, a prefixed view of one and shards; and that shards of such stores
 * are one.
 */
import { someOf } from '@htkv/development/trials';
import { prefixed } from '@htkv/engine';
import { storeSuite } from '@htkv/engine/testing';
import { ShardedStore } from '@htkv/sharding';
import { describe, expect, test } from 'vitest';

import { coldStore, movingStore, type Moves, type Shape } from './moving-stores.ts';

const alone: Shape = { stores: 1, make: ([store]) => store! };
const shards: Shape = { stores: 2, make: (stores) => ShardedStore.open(stores) };
const overPart: Shape = {
  ...alone,
  below: async ({ engine }) => {
    await engine.put('beside', 'the part');
    return prefixed(engine, 'part/');
  },
};
const overShards: Shape = { ...alone, below: (trial) => trial.shards(2) };

describe.each(
  someOf('shapes', [
    ['an engine', alone],
    ['a part', overPart],
  ] as const),
)('a tier over %s with everything cold', (_, shape) => {
  const moves: Moves = { moved: 0, returned: 0, ends: new Set() };
  storeSuite(() => coldStore(shape, moves), test);
  test('values were offloaded', () => expect(moves.moved).toBeGreaterThan(500));
});

describe.each(
  someOf('shapes', [
    ['a tiered store whose values', alone],
    ['shards whose values', shards],
    ['a tier over shards whose values', overShards],
  ] as const),
)('%s move all the time', (_, shape) => {
  const moves: Moves = { moved: 0, returned: 0, ends: new Set() };
  storeSuite(() => movingStore(shape, moves), test);
  test('values were offloaded and came back', () => {
    expect(moves.moved).toBeGreaterThan(500);
    expect(moves.returned).toBeGreaterThan(10);
    expect([...moves.ends]).toEqual(['TIERING_CLOSED']);
  });
});
