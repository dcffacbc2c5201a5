/** Proves that a shard which fails in the middle of a batch gets its part before anything else is done with several shards. */
import type { Commit, CommitOptions, SingleInput } from '@htkv/engine';
import { DistantStore } from '@htkv/engine/testing';
import { ShardedStore } from '@htkv/sharding';
import { expect, test } from 'vitest';

import { enginesOf } from '../engines-of.ts';
import { freshDirectory } from '../fresh-directory.ts';

class FailingStore extends DistantStore {
  /** How many commits fail from now on, not counting the dry runs before a batch. */
  failures = 0;

  override async commit(commands: readonly SingleInput[], options?: CommitOptions): Promise<Commit> {
    if (this.failures > 0 && !commands.some(({ ifPresent }) => ifPresent === true)) {
      this.failures -= 1;
      throw new Error('of the shard');
    }
    return super.commit(commands, options);
  }
}

const KEYS = Array.from({ length: 12 }, (_, each) => `key ${each}`);
const text = new TextDecoder();

async function valuesOf(store: ShardedStore): Promise<Set<string>> {
  return new Set((await store.getMany(KEYS)).map((value) => text.decode(value)));
}

test('nothing is written if the first shard fails, and everything if a later one does', async () => {
  const [first, second] = (await enginesOf(freshDirectory(), 2)).map((engine) => new FailingStore(engine));
  const store = await ShardedStore.open([first!, second!]);
  const write = (value: string): Promise<unknown> => store.putMany(KEYS.map((key) => [key, value]));
  await write('1');
  // The batch begins with the shard of its first key.
  const begins = (await first!.count({ prefix: 'key 0' })) > 0 ? [first!, second!] : [second!, first!];
  begins[0]!.failures = 1;
  await expect(write('2')).rejects.toThrow('of the shard');
  expect(await valuesOf(store)).toEqual(new Set(['1']));
  begins[1]!.failures = 1;
  await expect(write('3')).rejects.toMatchObject({ code: 'SHARDING_BATCH_UNFINISHED' });
  expect(await valuesOf(store)).toEqual(new Set(['3']));
  begins[1]!.failures = 2;
  await expect(write('4')).rejects.toMatchObject({ code: 'SHARDING_BATCH_UNFINISHED' });
  await expect(write('5')).rejects.toThrow('of the shard');
  expect(await valuesOf(store)).toEqual(new Set(['4']));
  begins[1]!.failures = 1;
  await expect(write('6')).rejects.toMatchObject({ code: 'SHARDING_BATCH_UNFINISHED' });
  expect((await store.values().toArray()).map((value) => text.decode(value))).toEqual(KEYS.map(() => '6'));
  begins[1]!.failures = 1;
  await expect(write('7')).rejects.toMatchObject({ code: 'SHARDING_BATCH_UNFINISHED' });
  expect(await Promise.all(KEYS.map((key) => store.increment(key)))).toEqual(KEYS.map(() => 8));
  await store.close();
});
