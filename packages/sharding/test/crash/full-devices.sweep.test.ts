/** Proves with a seeded model that batches stay whole, and their callers are told the truth, while the devices of shards fill. */
import { resultOf, resultOfSync } from '@htkv/development/results';
import { forSeeds } from '@htkv/development/trials';
import { errorCode, type Durability, type SingleNodeEngine } from '@htkv/engine';
import type { ShardedStore } from '@htkv/sharding';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { Machine, SHARDS_MAX } from './machine.ts';

const STEPS = 150;
const OLD_KEYS = 600;

interface Batch {
  readonly keys: readonly string[];
  readonly durability: Durability;
  /** `made`, or the code of its error. */
  outcome?: string | undefined;
}

test.for([
  ['with three shards', false],
  ['during a resize', true],
] as const)(
  '%s, a batch is whole if it was accepted, and absent if it was refused',
  async ([name, resizes]) => {
    const outcomes = new Set<string | undefined>();
    const expected = new Set(['made', 'STORAGE_NO_SPACE']);
    const trial = async (seed: string): Promise<void> => {
      for (const { outcome } of await live(new SeededRandom(seed), resizes)) outcomes.add(outcome);
    };
    await forSeeds(`full devices ${name}`, 100, trial, () => outcomes.size >= expected.size);
    expect(outcomes).toEqual(expected);
  },
);

async function live(random: SeededRandom, resizes: boolean): Promise<Batch[]> {
  const machine = new Machine();
  const store = await machine.open(3);
  const batches: Batch[] = [];
  const running: Promise<unknown>[] = [];
  const count = random.pick([2, SHARDS_MAX]);

  async function write(): Promise<void> {
    const keys = Array.from({ length: random.pick([2, 2, 6]) }, (_, at) => `${batches.length}/${at}`);
    const batch: Batch = { keys, durability: random.pick(['disk', 'disk', 'os', 'memory'] as const) };
    batches.push(batch);
    const commands = keys.map((key) => ({ type: 'set', key, value: key }) as const);
    // During a resize, writing a key moves it first.
    if (resizes) commands.push({ type: 'set', key: `old ${random.word() % OLD_KEYS}`, value: '' });
    const conditions = random.chance(0.3) ? [{ key: keys[0]! }, { key: 'absent' }] : [];
    const commit = store.commit(commands, { conditions, durability: batch.durability });
    batch.outcome = await commit.then(() => 'made', errorCode);
  }
  const steps: (() => unknown)[] = [
    () => running.push(write()),
    () => running.push(write(), write(), write()),
    () => resultOf(store.put(`single ${random.pick([1, 2, 3, 4, 5, 6])}`, '')),
    () => machine.pass(0),
    () => machine.pass(random.pick([1, 100, 2000])),
    () => {
      const fault = { at: random.pick([1, 2]), code: 'ENOSPC', isSticky: random.chance(0.5) };
      for (const device of random.chance(0.5) ? machine.devices : [random.pick(machine.devices)])
        device.plan({ ...fault, kinds: ['write'] });
    },
    () => random.pick(machine.devices).heal(),
    async () => {
      for (const device of machine.devices) device.heal();
      await machine.pass(2000);
    },
    // A rollback then comes before the batches of this turn have begun to wait.
    () =>
      resultOfSync(() =>
        (random.pick(store.shards) as SingleNodeEngine).commitSync([], { durability: 'os' }),
      ),
    async () => {
      for (const { keys, durability, outcome } of batches.slice(-8)) {
        const together = await store.getMany(keys).then(presentIn, errorCode);
        expect([0, keys.length]).toContain(together);
        if (outcome !== 'made' || durability === 'memory' || resizes) continue;
        expect(presentIn(await Promise.all(keys.map(async (key) => store.get(key))))).toBe(keys.length);
      }
    },
  ];
  // Each life leaves some steps out and favours others.
  const chosen = [
    ...steps.slice(0, 1),
    ...steps.flatMap((step) => Array.from({ length: random.pick([0, 1, 1, 4]) }, () => step)),
  ];
  if (resizes) {
    await store.putMany(Array.from({ length: OLD_KEYS }, (_, key) => [`old ${key}`, ''] as const));
    chosen.push(() => running.push(resultOf(store.resize(count))));
  }
  for (let step = 0; step < STEPS; step += 1) {
    const result = random.pick(chosen)();
    if (result instanceof Promise) await result;
  }
  for (const device of machine.devices) device.heal();
  await Promise.all(running);

  const killed = new Machine(machine.disks.map((disk) => disk.killed()));
  await using recovered = await killed.open(3);
  await check(recovered, batches);
  for (let round = 0; round < 3; round += 1) await machine.pass(10_000);
  if (resizes) await store.resize(count);
  await check(store, batches);
  const old = await store.keys({ prefix: 'old' }).toArray();
  expect(presentIn(await store.getMany(old))).toBe(resizes ? OLD_KEYS : 0);
  await resultOf(store.close());
  return batches;
}

async function check(store: ShardedStore, batches: readonly Batch[]): Promise<void> {
  for (const { keys, durability, outcome } of batches) {
    const mayBeLost = outcome === 'ENGINE_COMMIT_UNKNOWN' || (outcome === 'made' && durability === 'memory');
    const expected = mayBeLost ? [0, keys.length] : [outcome === 'STORAGE_NO_SPACE' ? 0 : keys.length];
    expect(expected, `${keys[0]}, ${outcome} at ${durability}`).toContain(
      presentIn(await store.getMany(keys)),
    );
  }
}

function presentIn(values: readonly unknown[]): number {
  return values.filter((value) => value !== undefined).length;
}
