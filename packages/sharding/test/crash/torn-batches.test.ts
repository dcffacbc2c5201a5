/**
 * Proves that a batch over several shards survives as a whole or not at all: some shards are reset to their
 * state before it, as if they had crashed before writing it.
 */
import { cpSync, rmSync } from 'node:fs';

import { ShardedStore } from '@htkv/sharding';
import { expect, test } from 'vitest';

import { enginesOf } from '../engines-of.ts';
import { freshDirectory } from '../fresh-directory.ts';

const SHARDS = 3;
const KEYS = Array.from({ length: 12 }, (_, each) => `key ${each}`);

const text = new TextDecoder();

async function contentOf(store: ShardedStore): Promise<Record<string, string>> {
  const entries = await store.entries().toArray();
  return Object.fromEntries(entries.map(([key, value]) => [text.decode(key), text.decode(value)]));
}

/** Copies the shards with everything on disk, and closes none: the engines of `directory` keep running. */
async function copyShards(
  engines: Awaited<ReturnType<typeof enginesOf>>,
  from: string,
  to: string,
): Promise<void> {
  await Promise.all(engines.map((engine) => engine.flush()));
  cpSync(from, to, { recursive: true });
}

test.for([0b001, 0b010, 0b100, 0b011, 0b101, 0b110, 0b111])(
  'a batch that shards %i have lost is completed, or gone',
  async (lost) => {
    const directory = freshDirectory();
    const engines = await enginesOf(`${directory}/live`, SHARDS);
    const store = await ShardedStore.open(engines);
    await store.putMany(KEYS.map((key) => [key, 'before']));
    await store.put('key 0', 'between');
    const before = await contentOf(store);
    await copyShards(engines, `${directory}/live`, `${directory}/old`);
    await store.commit([
      ...KEYS.slice(0, 8).map((key) => ({ type: 'set', key, value: 'after' }) as const),
      ...KEYS.slice(8).map((key) => ({ type: 'delete', key }) as const),
      { type: 'set', key: 'new', value: 'new' },
    ]);
    const after = await contentOf(store);
    await copyShards(engines, `${directory}/live`, `${directory}/torn`);
    await store.close();
    for (let shard = 0; shard < SHARDS; shard += 1) {
      if ((lost & (1 << shard)) === 0) continue;
      rmSync(`${directory}/torn/${shard}`, { recursive: true });
      cpSync(`${directory}/old/${shard}`, `${directory}/torn/${shard}`, { recursive: true });
    }
    for (const _ of ['after the crash', 'and once more']) {
      const found = await ShardedStore.open(await enginesOf(`${directory}/torn`, SHARDS));
      expect(await contentOf(found)).toEqual(lost === 0b111 ? before : after);
      await found.close();
    }
  },
);
