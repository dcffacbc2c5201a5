/** Proves that a store can change its number of shards while it is read and written, and that only the keys that must move do. */
import { DistantStore } from '@htkv/engine/testing';
import { ShardedStore } from '@htkv/sharding';
import { holdState } from '@htkv/store/internal';
import { expect, test } from 'vitest';

import { enginesOf, opener } from '../engines-of.ts';
import { freshDirectory } from '../fresh-directory.ts';

const KEYS = Array.from({ length: 3_000 }, (_, each) => `key ${each}`);

async function storeOf(directory: string, count: number): Promise<ShardedStore> {
  return ShardedStore.open(await enginesOf(directory, count), { open: opener(directory) });
}

const text = new TextDecoder();

test('no key is missed while the store grows and shrinks, and no write is lost', async () => {
  const store = await storeOf(freshDirectory(), 2);
  const model = new Map(KEYS.map((key) => [key, 'first']));
  await store.putMany(model);
  for (const count of [5, 3, 8, 1]) {
    let isOver = false;
    const resizing = store.resize(count).then(() => (isOver = true));
    for (let round = 0; !isOver; round += 1) {
      await new Promise((resolve) => setImmediate(resolve));
      const key = KEYS[(round * 7) % KEYS.length]!;
      const value = `${count} ${round}`;
      if (round % 5 === 0) {
        expect(await store.delete(key, { ifPresent: true })).toBe(model.delete(key) ? 'removed' : 'conflict');
      } else if (round % 5 === 1) {
        const others = [key, KEYS[(round * 13) % KEYS.length]!];
        await store.putMany(others.map((each) => [each, value]));
        for (const each of others) model.set(each, value);
      } else if (round % 5 === 2) {
        const outcome = await store.put(key, value, { ifAbsent: true });
        expect(outcome).toBe(model.has(key) ? 'conflict' : 'applied');
        if (outcome === 'applied') model.set(key, value);
      }
      const found = await store.getMany(KEYS.slice(round % 2_900, (round % 2_900) + 20));
      const expected = KEYS.slice(round % 2_900, (round % 2_900) + 20).map((each) => model.get(each));
      expect(found.map((each) => each && text.decode(each))).toEqual(expected);
      if (round % 20 === 0) {
        expect(await store.count()).toBe(model.size);
        expect((await store.keys().toArray()).length).toBe(model.size);
        using view = store.snapshot();
        expect(view.size).toBe(model.size);
        await using state = holdState(store)!;
        expect(await state.hasMany(KEYS)).toEqual(KEYS.map((each) => model.has(each)));
        expect(await state.count()).toBe(model.size);
      }
    }
    await resizing;
    expect(store.shardCount).toBe(count);
    const entries = (await store.entries().toArray()).map((entry) => entry.map((each) => text.decode(each)));
    expect(new Map(entries as [string, string][])).toEqual(
      new Map([...model].toSorted(([left], [right]) => (left < right ? -1 : 1))),
    );
  }
  await store.close();
});

test('system keys move with the user keys of the same name, and stay in their shard', async () => {
  const store = await storeOf(freshDirectory(), 2);
  const some = KEYS.slice(0, 400);
  await store.commit(
    some.flatMap((key) => [
      { type: 'set', key, value: 'of users' },
      { type: 'set', key, value: `about ${key}`, system: 'notes' },
    ]),
  );
  const notes = store.system('notes');
  // A snapshot of the store would show the keys of users.
  expect('snapshot' in notes).toBe(false);
  for (const count of [5, 1, 3]) {
    await store.resize(count);
    expect((await notes.getMany(some)).map((each) => each && text.decode(each))).toEqual(
      some.map((key) => `about ${key}`),
    );
    expect([await notes.count(), await store.count()]).toEqual([400, 400]);
  }
  await store.close();
});

test('asynchronous stores grow as well', async () => {
  const directory = freshDirectory();
  const open = async (index: number): Promise<DistantStore> =>
    new DistantStore(await opener(directory)(index));
  const store = await ShardedStore.open([await open(0)], { open });
  const keys = KEYS.slice(0, 300);
  await store.putMany(keys.map((key) => [key, 'first']));
  let isOver = false;
  const resizing = store.resize(3).then(() => (isOver = true));
  for (let round = 0; !isOver; round += 1) {
    const key = keys[(round * 7) % keys.length]!;
    expect(await store.has(key)).toBe(true);
    expect(await store.put(key, `changed ${key}`, { ifPresent: true })).toBe('applied');
    const pair = [key, keys[(round * 11) % keys.length]!];
    await store.putMany(pair.map((each) => [each, `changed ${each}`]));
  }
  await resizing;
  expect((await store.keys().toArray()).length).toBe(keys.length);
  await store.close();
});

test('large values move as they are, with version and expiry time', async () => {
  const store = await storeOf(freshDirectory(), 1);
  const value = new Uint8Array(5_000_000).fill(7);
  const keys = KEYS.slice(0, 4);
  for (const key of keys) await store.put(key, value, { expiresAt: 9_000_000_000_000 });
  const before = await Promise.all(keys.map(async (key) => store.getEntry(key)));
  await store.resize(4);
  const after = await Promise.all(keys.map(async (key) => store.getEntry(key)));
  expect(after.map((entry) => ({ ...entry, value: entry?.value.length }))).toEqual(
    before.map((entry) => ({ ...entry, value: 5_000_000 })),
  );
  expect(after.every((entry) => entry?.value.every((byte) => byte === 7))).toBe(true);
  expect(await store.count()).toBe(4);
  await store.close();
});

test('a resize that closing the store has interrupted does not resolve', async () => {
  const store = await storeOf(freshDirectory(), 1);
  await store.putMany(KEYS.map((key) => [key, 'x']));
  const resizing = store.resize(3);
  while (store.shardCount < 3) await new Promise((resolve) => setImmediate(resolve));
  await Promise.all([expect(resizing).rejects.toMatchObject({ code: 'SHARDING_CLOSED' }), store.close()]);
});

test('keys that come back to a shard which has forgotten their deletion stay there', async () => {
  const directory = freshDirectory();
  const config = { tombstoneGraceMs: 0 };
  const engines = await enginesOf(directory, 2, config);
  const store = await ShardedStore.open(engines, { open: opener(directory, config) });
  await store.putMany(KEYS.map((key) => [key, 'first']));
  // Batches at the same time take many slots, more than the move back uses again.
  const shrunk = store.resize(1);
  while (store.shardCount > 1) await new Promise((resolve) => setImmediate(resolve));
  await Promise.all([shrunk, store.commit([], { conditions: KEYS.map((key) => ({ key })) })]);
  await engines[1]!.runCompactionNow({ whole: true });
  await store.resize(2);
  await store.close();
  await using again = await storeOf(directory, 2);
  expect(await again.count()).toBe(KEYS.length);
});
