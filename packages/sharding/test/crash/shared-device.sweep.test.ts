/**
 * Proves with a seeded model that shards which fill one device behave like one engine: a batch is in all of them or refused,
 * deletes continue, and the store opens after a kill at any moment.
 */
import { resultOf } from '@htkv/development/results';
import { forSeeds } from '@htkv/development/trials';
import type { SingleNodeEngine } from '@htkv/engine';
import type { ShardedStore } from '@htkv/sharding';
import { MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { Machine } from './machine.ts';

const CONFIG = { maxSegmentSize: 2 ** 19 } as const;
const OLD_KEYS = 90;
const ROUNDS = 4;

test('a batch is whole or refused, and deletes continue', async () => {
  const outcomes = new Set<boolean>();
  const trial = (seed: string): Promise<void> => live(new SeededRandom(seed), outcomes);
  await forSeeds('shards on one device', 40, trial, () => outcomes.size === 2);
  expect(outcomes).toEqual(new Set([true, false]));
});

async function live(random: SeededRandom, outcomes: Set<boolean>): Promise<void> {
  const disk = new MemoryFileSystem(4096);
  const machine = new Machine([disk]);
  const store = await machine.open(3, CONFIG);
  for (let key = 0; key < OLD_KEYS; key += 1) await store.put(`old ${key}`, 'v'.repeat(1000));
  await machine.heal();
  /** Another program fills the device, but leaves what the shards have released of their ballast. */
  const leave = (bytes: number): void => {
    const spaces = (store.shards as SingleNodeEngine[]).map((shard) => shard.stats().space);
    const released = spaces.map((space) => Math.max(0, space.ballastBytesWanted - space.ballastBytes));
    disk.capacity = released.reduce((sum, each) => sum + each, disk.usedBytes + bytes);
  };
  const sizes: number[] = [];
  const kills: MemoryFileSystem[] = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    const count = random.pick([6, 23, 26, 60]);
    const prefix = `new ${sizes.push(count) - 1} `;
    // Each shard remembers the whole batch.
    leave(random.between(0, 5 * count) * 10_000);
    let calls = random.between(1, 12);
    machine.onCall = () => {
      if ((calls -= 1) === 0) kills.push(disk.killed());
    };
    const entries = Array.from({ length: count }, (_, key) => [prefix + key, 'v'.repeat(10_000)] as const);
    const outcome = await resultOf(store.putMany(entries).then(() => 'made'));
    machine.onCall = undefined;
    outcomes.add(outcome === 'made');
    const counts = await Promise.all(store.shards.map(async (shard) => shard.count({ prefix })));
    const written = counts.reduce((sum, each) => sum + each, 0);
    expect([outcome, written]).toEqual(written === 0 ? ['STORAGE_NO_SPACE', 0] : ['made', count]);

    if (random.chance(0.5)) leave(0);
    for (let step = 0; step < 15; step += 1) {
      await resultOf(store.put(`single ${round} ${step}`, 'v'.repeat(random.pick([100, 8000, 30_000]))));
      await machine.pass(random.pick([0, 0, 2000]));
      const key = `old ${15 * round + step}`;
      // As in one engine, the commit that finds the device full is rolled back if it has more than deletes.
      await store.delete(key).catch((error: Error) => {
        if (!error.message.startsWith('no space left')) throw error;
        return store.delete(key);
      });
    }
    if (random.chance(0.3)) await store.clear({ prefix });
  }
  kills.push(disk.killed());
  await checkDeletes(store);
  for (const killed of kills) {
    await using found = await new Machine([killed]).open(3, CONFIG);
    for (const [round, count] of sizes.entries())
      expect([0, count]).toContain(await found.count({ prefix: `new ${round} ` }));
    await checkDeletes(found);
  }
  await store.close();
}

async function checkDeletes(store: ShardedStore): Promise<void> {
  expect(await store.delete(`old ${OLD_KEYS - 1}`)).toBe('removed');
  await store.clear();
  expect(await store.count()).toBe(0);
}
