/**
 * Proves that a watch of several shards gives each change once and in the right order for its key: while keys
 * move, from any position on, and after a crash.
 */
import { cpSync, rmSync } from 'node:fs';

import { ShardedStore } from '@htkv/sharding';
import { expect, test } from 'vitest';

import { enginesOf, opener } from '../engines-of.ts';
import { freshDirectory } from '../fresh-directory.ts';
import { Histories, writeEnd } from './follow.ts';

const KEYS = Array.from({ length: 600 }, (_, each) => `key ${each}`);
const text = new TextDecoder();

async function storeOf(directory: string, count: number): Promise<ShardedStore> {
  return ShardedStore.open(await enginesOf(directory, count), { open: opener(directory) });
}

/** Writes as long as `isOver` is false, one key or several at a time. */
async function write(store: ShardedStore, histories: Histories, isOver: () => boolean): Promise<void> {
  for (let round = 0; !isOver(); round += 1) {
    const [first, second, third] = [7, 13, 29].map((step) => KEYS[(round * step + step) % KEYS.length]!);
    const value = String(round);
    if (round % 3 === 0) {
      await store.put(first!, value);
      histories.note(first!, value);
    } else if (round % 3 === 1) {
      if ((await store.delete(second!, { ifPresent: true })) === 'removed')
        histories.note(second!, undefined);
    } else {
      const keys = new Set([first!, second!, third!]);
      await store.putMany(Array.from(keys, (key) => [key, value]));
      for (const key of keys) histories.note(key, value);
    }
    await new Promise((resolve) => setImmediate(resolve));
  }
}

test('each change comes once, while the store grows and shrinks', async () => {
  const store = await storeOf(freshDirectory(), 2);
  const [written, seen, resumed] = [new Histories(), new Histories(), new Histories()];
  await store.putMany(KEYS.map((key) => [key, 'before']));
  let since = store.watch().position;
  const following = seen.follow(store.watch());
  const resuming = (async () => {
    for (let count = 1; !resumed.areComplete; count = (count * 7) % 31) {
      since = await resumed.follow(store.watch({ since }), count);
    }
  })();
  for (const count of [5, 3, 8, 1, 2]) {
    let isOver = false;
    const resizing = store.resize(count).then(() => (isOver = true));
    await write(store, written, () => isOver);
    await resizing;
  }
  let rounds = 200;
  await write(store, written, () => (rounds -= 1) < 0);
  await writeEnd(store);
  await Promise.all([following, resuming]);
  expect(seen.ofKeys).toEqual(written.ofKeys);
  expect(resumed.ofKeys).toEqual(written.ofKeys);
  await store.close();
});

test('a batch over several shards comes together', async () => {
  const store = await storeOf(freshDirectory(), 4);
  const watch = store.watch();
  const groups = watch.batches();
  const writing = (async () => {
    for (let round = 0; round < 50; round += 1) {
      await store.put(KEYS[round]!, 'alone');
      await store.putMany(KEYS.slice(0, 20).map((key) => [key, String(round)]));
      await new Promise((resolve) => setImmediate(resolve));
    }
  })();
  for (let round = 0; round < 50;) {
    const { value = [] } = await groups.next();
    const values = value.flatMap((change) => (change.type === 'set' ? text.decode(change.value) : []));
    for (const [index, each] of values.entries()) {
      if (each !== String(round)) continue;
      // The rest of the batch is in the same group, and nothing else between.
      expect(values.slice(index, index + 20)).toEqual(Array(20).fill(each));
      round += 1;
    }
  }
  await writing;
  const never = watch.next();
  await store.close();
  expect((await never).done).toBe(true);
});

test.for([0b0001, 0b0011, 0b0101, 0b1110])(
  'shards %i are reset to an earlier state while keys move',
  async (lost) => {
    const directory = freshDirectory();
    // Nothing is on disk before it is flushed, so that no record of a batch is used again.
    const open = opener(`${directory}/live`, { fsyncIntervalMs: 60_000 });
    const store = await ShardedStore.open([await open(0)], { open });
    const keys = KEYS.slice(0, 50);
    await store.putMany(Array.from({ length: 20_000 }, (_, each) => [`a ${each}`, 'x']));
    const since = store.watch().position;
    await store.putMany(keys.map((key) => [key, 'before']));
    const resized = store.resize(4).catch(() => undefined);
    while (store.shardCount < 4) await new Promise((resolve) => setImmediate(resolve));
    await store.flush();
    cpSync(`${directory}/live`, `${directory}/old`, { recursive: true });
    // Each of these takes its key along to the new shard.
    for (const key of keys) await store.put(key, 'after', { ifVersion: await versionOf(store, key) });
    await store.putMany(keys.slice(0, 10).map((key) => [key, 'together']));
    await store.flush();
    cpSync(`${directory}/live`, `${directory}/torn`, { recursive: true });
    await store.close();
    await resized;
    for (let shard = 0; shard < 4; shard += 1) {
      if ((lost & (1 << shard)) === 0) continue;
      rmSync(`${directory}/torn/${shard}`, { recursive: true });
      cpSync(`${directory}/old/${shard}`, `${directory}/torn/${shard}`, { recursive: true });
    }
    const found = await ShardedStore.open(await enginesOf(`${directory}/torn`, 1), {
      open: opener(`${directory}/torn`),
    });
    await writeEnd(found);
    const histories = new Histories();
    await histories.follow(found.watch({ since }));
    for (const key of keys) {
      const value = await found.get(key);
      expect([key, histories.ofKeys.get(key)?.at(-1)]).toEqual([key, value && text.decode(value)]);
    }
    await found.close();
  },
);

async function versionOf(store: ShardedStore, key: string): Promise<number | undefined> {
  return (await store.getEntry(key))?.version;
}

test('a watch follows the bounds that its options inherit', async () => {
  const store = await storeOf(freshDirectory(), 2);
  const changes = store.watch(Object.create({ prefix: 'b' }) as object)[Symbol.asyncIterator]();
  const first = changes.next();
  for (const key of ['a1', 'a2', 'a3', 'a4', 'b']) await store.put(key, '');
  expect(await first).toMatchObject({ value: { key: new TextEncoder().encode('b') } });
  await changes.return?.();
  await store.close();
});
