/** Sharded stores, one engine in each of the folders `0`, `1`, ... */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { setImmediate as nextTurn, setTimeout as delay } from 'node:timers/promises';

import { ShardedStore } from 'hightower-kv/sharding';

import { assertContents, contentsOf, digits, Ledger, openEngine, takeImage, text } from '../lib/contents.mjs';

export async function openShards(folder, count) {
  const open = (index) => openEngine(join(folder, `${index}`), { memoryBudget: 8 * 1024 ** 2 });
  return ShardedStore.open(await Promise.all(Array.from({ length: count }, (_, index) => open(index))), { open });
}

async function fill(store, count) {
  const [users, notes] = [new Ledger(store), new Ledger(store.system('notes'))];
  await users.fill(count, (index) => [`key:${digits(index)}`, `value ${index}`]);
  await users.fill(20, (index) => [`cart:{ada}:${index}`, 'with a tag']);
  await notes.fill(100, (index) => [`key:${digits(index)}`, `note ${index}`]);
  await users.delete((key) => key.endsWith('77'));
  return { users, notes };
}

const expectedOf = async ({ users, notes }) => ({ users: await users.contents(), notes: await notes.contents() });

async function assertAll(store, { users, notes }, when) {
  await assertContents(store, users, `the keys of users, ${when}`);
  await assertContents(store.system('notes'), notes, `the records of a package, ${when}`);
}

/** Opens the first `opened` shards, waits for a resize that was under way, and resizes once more. */
async function check(folder, expected) {
  const { opened, shardCount, sizes } = expected;
  {
    await using store = await openShards(folder, opened);
    await assertAll(store, expected, 'at once');
    const found = () => store.shards.slice(0, shardCount).map((shard) => shard.size);
    for (let waits = 0; waits < 3000 && `${found()}` !== `${sizes}`; waits += 1) await delay(20);
    assert.deepEqual(found(), sizes, 'the keys in each shard, when all have moved');
    await store.resize(shardCount);
    assert.equal(store.shardCount, shardCount);
    if (expected.position !== undefined) {
      const keys = [];
      for await (const { key } of store.watch({ since: expected.position, signal: AbortSignal.timeout(60_000) })) {
        if (keys.push(text(key)) === expected.behindPosition.length) break;
      }
      assert.deepEqual(keys.sort(), expected.behindPosition, 'a watch from a position that a program has kept');
    }
    await store.putMany(Array.from({ length: 20 }, (_, index) => [`check:${index}`, '']));
    assert.equal(await store.clear({ prefix: 'check:' }), 20);
    await store.resize(2);
  }
  await using store = await openShards(folder, 2);
  await assertAll(store, expected, 'resized, and opened again');
}

const sizesOf = (store) => store.shards.slice(0, store.shardCount).map((shard) => shard.size);

/** A resize, of which a copy is taken when some keys have moved, and not all. */
function killedInResize(from, to) {
  return async (folder, work) => {
    await using store = await openShards(work, from);
    const ledgers = await fill(store, 4000);
    const last = () => store.shards[Math.max(from, to) - 1]?.size ?? 0;
    const before = last();
    const resized = store.resize(to);
    while (last() === before) await nextTurn();
    const seen = last();
    for (const shard of store.shards) await shard.flush();
    takeImage(work, folder);
    const taken = last();
    await resized;
    assert.ok(seen !== last() && taken !== last(), 'the copy is of the middle');
    return { opened: from, shardCount: to, sizes: sizesOf(store), ...(await expectedOf(ledgers)) };
  };
}

export const sets = {
  sharded: {
    about: 'two shards that have become three, with tags, system keys, batches over all, and a position of a watch; closed',
    async write(folder) {
      await using store = await openShards(folder, 2);
      const ledgers = await fill(store, 600);
      await store.resize(3);
      const { sequence: position } = await store.commit([{ type: 'delete', key: 'never there' }]);
      await ledgers.users.fill(9, (index) => [`later:${index}`, 'behind the position']);
      const behindPosition = Array.from({ length: 9 }, (_, index) => `later:${index}`);
      return { opened: 3, shardCount: 3, sizes: sizesOf(store), position, behindPosition, ...(await expectedOf(ledgers)) };
    },
    check,
  },

  'sharded-in-batch': {
    about: 'a batch over three shards that has reached the disk of the first one alone; killed',
    async write(folder, work) {
      await using store = await openShards(work, 3);
      const ledgers = await fill(store, 200);
      for (const shard of store.shards) await shard.flush();
      for (const name of ['1', '2']) takeImage(join(work, name), join(folder, name));
      const before = await contentsOf(store.shards[1].entries());
      const commands = Array.from({ length: 30 }, (_, index) => `key:${digits(index)}`).flatMap((key, index) => [
        index % 2 === 0 ? { type: 'delete', key } : { type: 'set', key, value: 'of the batch' },
        { type: 'set', system: 'notes', key, value: 'noted with it' },
      ]);
      await store.commit(commands);
      for (const { type, system, key, value } of commands) ledgers[system ?? 'users'].entries[type](key, value);
      takeImage(join(work, '0'), join(folder, '0'));
      assert.notDeepEqual(await contentsOf(store.shards[1].entries()), before, 'a part of the batch is missing');
      return { opened: 3, shardCount: 3, sizes: sizesOf(store), ...(await expectedOf(ledgers)) };
    },
    check,
  },

  'sharded-growing': { about: 'on the way from two shards to three; killed', write: killedInResize(2, 3), check },

  'sharded-shrinking': { about: 'on the way from four shards to three; killed', write: killedInResize(4, 3), check },
};
