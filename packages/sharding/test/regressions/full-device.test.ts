/** Proves that no call can tell a batch that a full device has interrupted from a finished one, and that deletes make room. */
import { rejectionOf, resultOf } from '@htkv/development/results';
import type { SingleInput } from '@htkv/engine';
import { ShardedStore } from '@htkv/sharding';
import { SeededRandom } from '@htkv/storage/testing';
import { holdState } from '@htkv/store/internal';
import { expect, test } from 'vitest';

import { Machine } from '../crash/machine.ts';

const NO_SPACE = 'STORAGE_NO_SPACE';
const text = new TextDecoder();

/** Three empty shards, and a tag for each. */
async function threeShards(): Promise<[Machine, ShardedStore, string, string, string]> {
  const machine = new Machine();
  const store = await machine.open(3);
  await store.putMany(Array.from({ length: 30 }, (_, key) => [`{${key}}`, ''] as const));
  const tags = await Promise.all(
    store.shards.map(async (shard) => text.decode((await shard.keys().toArray())[0])),
  );
  await store.clear();
  return [machine, store, tags[0]!, tags[1]!, tags[2]!];
}

function set(key: string, value: string): SingleInput {
  return { type: 'set', key, value };
}

async function valuesOf(store: ShardedStore, keys: readonly string[]): Promise<(string | undefined)[]> {
  return (await store.getMany(keys)).map((value) => value && text.decode(value));
}

test('reads show the part that a shard lacks', async () => {
  const [machine, store, first, second] = await threeShards();
  const [changed, deleted, added, kept] = [`${second} 1`, `${second} 2`, `${second} 3`, `${second} 4`];
  await store.putMany([changed, deleted, kept].map((key) => [key, 'old']));
  await store.system('notes').put(added, 'old');
  machine.fill(1);
  const commit = await store.commit([
    ...[first, changed, added].map((key) => set(key, 'new')),
    { type: 'delete', key: deleted },
    { ...set(added, 'note'), system: 'notes' },
  ]);
  expect(commit).toMatchObject({ applied: true, existed: [false, true, false, true, true] });
  expect(await store.shards[1]!.has(added)).toBe(false);

  for (const _ of ['while it is missing', 'once it is written']) {
    expect(await valuesOf(store, [first, changed, deleted, added])).toEqual(['new', 'new', undefined, 'new']);
    expect(await store.getEntry(added)).toMatchObject({ version: commit.versions[2] });
    expect([await store.has(deleted), await store.count()]).toEqual([false, 4]);
    expect(text.decode((await store.system('notes').values().toArray())[0])).toBe('note');
    using snapshot = store.snapshot();
    await using state = holdState(store)!;
    expect([await state.hasMany([deleted, added]), await state.count()]).toEqual([[false, true], 4]);
    for (const source of [store, snapshot, state]) {
      const keys = await source.keys({ prefix: second, reverse: true, limit: 2 }).toArray();
      expect(keys.map((key) => text.decode(key))).toEqual([kept, added]);
    }
    expect(text.decode(await store.transaction(async (transaction) => transaction.get(changed)))).toBe('new');
    await machine.heal();
    await store.put(`${second} 4`, 'old');
  }
  expect(await store.shards[1]!.has(added)).toBe(true);
  await store.close();
});

test('no write overrules a missing part, and a watch waits for it', async () => {
  const [machine, store, first, second, third] = await threeShards();
  await store.put(second, '100');
  const batches = store.watch().batches()[Symbol.asyncIterator]();
  const next = batches.next();
  machine.fill(1);
  await store.commit([set(first, '200'), set(second, '200')]);
  expect(await resultOf(store.increment(second))).toBe(NO_SPACE);
  expect(await resultOf(store.commit([set(first, '0'), set(second, '0')]))).toBe(NO_SPACE);
  // Other batches go on, and must not take the place of its record.
  for (const value of ['1', '2']) await store.commit([set(`${first} a`, value), set(third, value)]);
  await machine.heal();
  expect(await store.increment(second)).toBe(201);
  const changes = (await next).value as readonly { key: Uint8Array }[];
  expect(changes.slice(0, 2).map(({ key }) => text.decode(key))).toEqual([first, second]);
  await store.close();
});

test('a store with an unfinished batch opens while the device is full', async () => {
  const [machine, store, first, second, third] = await threeShards();
  machine.fill(1);
  await store.commit([set(first, 'new'), set(second, 'new')]);
  // No engine can record that it was closed without writing anything.
  await resultOf(store.close());
  machine.devices[1]!.heal();
  const engines = [0, 1, 2].map((index) => machine.engine(index));
  machine.fill(1);
  const reopened = await ShardedStore.open(engines);
  await reopened.commit([set(`${first} a`, ''), set(third, '')]);
  expect(await valuesOf(reopened, [first, second])).toEqual(['new', 'new']);
  await using found = await new Machine(machine.disks.map((disk) => disk.killed())).open(3);
  expect(await valuesOf(found, [first, second])).toEqual(['new', 'new']);
  await machine.heal();
  await reopened.close();
});

test('a watch does not split a batch that a later one has overtaken', async () => {
  const [machine, store, first, second] = await threeShards();
  const groups: string[][] = [];
  const watching = (async () => {
    for await (const changes of store.watch().batches()) {
      groups.push(changes.map(({ key }) => text.decode(key)));
      if (new Set(groups.flat()).size === 4) return;
    }
  })();
  machine.fill(1);
  await store.commit([set(first, ''), ...Array.from({ length: 100 }, () => set(second, 'v'.repeat(1000)))]);
  machine.disks[1]!.capacity = machine.disks[1]!.usedBytes + 90_000;
  machine.devices[1]!.heal();
  await store.commit([set(`${first} a`, ''), set(`${second} a`, '')]);
  await machine.pass(2000);
  expect(await store.shards[1]!.has(second)).toBe(false);
  machine.disks[1]!.capacity = Infinity;
  await store.commit([{ type: 'delete', key: `${second} absent` }]);
  await store.flush();
  await watching;
  expect(groups.find((keys) => keys.includes(first))).toContain(second);
  await store.close();
});

test('clear deletes the keys of an unfinished batch last, so that the others make space for it', async () => {
  const [machine, store, first, second, third] = await threeShards();
  const others = Array.from({ length: 10 }, (_, key) => `${third} ${key}`);
  await store.putMany(others.map((key) => [key, '']));
  machine.fill(1);
  await store.commit([set(first, 'new'), set(second, 'new')]);
  expect(await resultOf(store.clear())).toBe(NO_SPACE);
  expect(await store.count()).toBe(1);
  await machine.heal();
  expect(await store.clear()).toBe(1);
  await store.close();
});

test('no kill shows a part of a clear', async () => {
  const [machine, store] = await threeShards();
  await store.putMany(Array.from({ length: 3000 }, (_, key) => [`key ${key}`, '']));
  const kills: Machine[] = [];
  machine.onCall = () => void kills.push(new Machine(machine.disks.map((disk) => disk.killed())));
  expect(await store.clear({ prefix: 'key ' })).toBe(3000);
  machine.onCall = undefined;
  const counts = new Set<number>();
  for (const killed of kills) {
    await using found = await killed.open(3);
    counts.add(await found.count());
  }
  expect(counts).toEqual(new Set([3000, 0]));
  await store.close();
});

test('flush reports a rollback once', async () => {
  const [machine, store, , second] = await threeShards();
  machine.fill(1);
  await store.put(second, '', { durability: 'memory' });
  await machine.pass(10_000);
  await machine.heal();
  expect(await rejectionOf(store.flush())).toBe(NO_SPACE);
  await store.flush();
  await store.close();
});

test('a commit in one shard does not outlast a write that it has read in another', async () => {
  const [machine, store, first, second] = await threeShards();
  await store.put(second, 'paid', { durability: 'memory' });
  const conditions = [{ key: second, version: (await store.getEntry(second))?.version }];
  await store.commit([set(first, 'paid')], { conditions, durability: 'memory' });
  await store.put(`${first} a`, '', { durability: 'os' });
  const random = new SeededRandom('crash');
  const disks = machine.disks.map((disk, at) =>
    at === 0 ? disk.killed() : disk.crashed({ random, keep: 'none' }),
  );
  await using found = await new Machine(disks).open(3);
  expect(await valuesOf(found, [first, second])).toEqual(['paid', 'paid']);
  await store.close();
});

test('deletes over several shards use the reserve of a full device', async () => {
  const machine = new Machine();
  const store = await machine.open(3, { maxSegmentSize: 2 ** 20 });
  const keys = Array.from({ length: 200 }, (_, key) => `key ${key}`);
  await store.putMany(keys.map((key) => [key, 'v'.repeat(1000)]));
  await machine.pass(10_000);
  for (const disk of machine.disks) disk.capacity = disk.usedBytes;
  for (let [key, refused] = [0, 0]; refused < 30; key += 1)
    refused = (await rejectionOf(store.put(`filler ${key}`, 'v'.repeat(20_000)))) ? refused + 1 : 0;
  expect(await resultOf(store.putMany(keys.map((key) => [key, 'w'.repeat(1000)])))).toBe(NO_SPACE);
  await store.commit(keys.slice(0, 100).map((key) => ({ type: 'delete', key })));
  expect(await store.clear({ prefix: 'key ' })).toBe(100);
  await store.close();
});
