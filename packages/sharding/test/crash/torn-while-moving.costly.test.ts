/**
 * Proves that a batch survives as a whole while keys move: some shards are reset to their state before their
 * keys were moved for the batch, as if they had crashed before writing the move or the batch.
 */
import { cpSync, rmSync } from 'node:fs';

import type { SingleNodeEngine } from '@htkv/engine';
import { ShardedStore } from '@htkv/sharding';
import { expect, test } from 'vitest';

import { enginesOf, opener } from '../engines-of.ts';
import { freshDirectory } from '../fresh-directory.ts';

const SHARDS = 4;
/** The keys that are moved last. */
const KEYS = Array.from({ length: 40 }, (_, each) => `z ${each}`);

/**
 * A crash cannot undo what is durable, and the record of a move is reused once that is: no shard may sync by
 * itself.
 */
const NO_SYNCS = { fsyncIntervalMs: 60_000, emitSnapshotAfterCompaction: false };

const text = new TextDecoder();

test.for([0b0011, 0b0101, 0b0111, 0b1101, 0b1110])(
  'shards %i are reset to an earlier state',
  async (lost) => {
    const directory = freshDirectory();
    const open = opener(`${directory}/live`, NO_SYNCS);
    const store = await ShardedStore.open([await open(0)], { open });
    await store.putMany(Array.from({ length: 20_000 }, (_, each) => [`a ${each}`, 'x']));
    await store.putMany(KEYS.map((key) => [key, 'before']));
    const resized = store.resize(SHARDS).catch(() => undefined);
    while (store.shardCount < SHARDS) await new Promise((resolve) => setImmediate(resolve));
    await store.put('a 0', 'y', { durability: 'disk' });
    cpSync(`${directory}/live`, `${directory}/old`, { recursive: true });
    await store.commit(
      KEYS.map((key, index) =>
        index % 4 === 0 ? { type: 'delete', key } : { type: 'set', key, value: 'after' },
      ),
      // With a condition it is on disk in all shards, and not only in one.
      { durability: 'disk', conditions: [{ key: 'none' }] },
    );
    cpSync(`${directory}/live`, `${directory}/torn`, { recursive: true });
    await store.close();
    await resized;
    for (let shard = 0; shard < SHARDS; shard += 1) {
      if ((lost & (1 << shard)) === 0) continue;
      rmSync(`${directory}/torn/${shard}`, { recursive: true });
      cpSync(`${directory}/old/${shard}`, `${directory}/torn/${shard}`, { recursive: true });
    }
    const found = await ShardedStore.open(await enginesOf(`${directory}/torn`, 1), {
      open: opener(`${directory}/torn`),
    });
    const values = await found.values({ prefix: 'z ' }).toArray();
    expect(values.map((value) => text.decode(value))).toEqual(Array(30).fill('after'));
    await found.close();
  },
);

test('keys that come back to a shard survive a crash that brings their old deletions back', async () => {
  const directory = freshDirectory();
  const config = { ...NO_SYNCS, tombstoneGraceMs: 0 };
  const engines = await enginesOf(`${directory}/live`, 1, config);
  const store = await ShardedStore.open(engines, { open: opener(`${directory}/live`, config) });
  await store.putMany(KEYS.map((key) => [key, 'value']));
  await store.resize(2);
  // These are moved first, and give compaction time.
  await store.putMany(Array.from({ length: 40_000 }, (_, each) => [`a ${each}`, 'x']));
  const resized = store.resize(1).catch(() => undefined);
  while (store.shardCount > 1) await new Promise((resolve) => setImmediate(resolve));
  // Compaction drops a deletion from the index before its segment is removed.
  cpSync(`${directory}/live/0`, `${directory}/torn/0`, { recursive: true });
  await engines[0]!.runCompactionNow({ whole: true });
  await store.commit([], { conditions: KEYS.map((key) => ({ key })) });
  await (store.shards[1] as SingleNodeEngine).flush();
  cpSync(`${directory}/live/1`, `${directory}/torn/1`, { recursive: true });
  await store.close();
  await resized;
  await using found = await ShardedStore.open(await enginesOf(`${directory}/torn`, 2));
  expect(await found.count({ prefix: 'z ' })).toBe(KEYS.length);
});
