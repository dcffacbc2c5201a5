/** Proves that shards whose writes wait take keys and values as they are at the call, as an engine does. */
import type { Commit, CommitOptions, SingleInput } from '@htkv/engine';
import { DistantStore } from '@htkv/engine/testing';
import { ShardedStore } from '@htkv/sharding';
import { expect, test } from 'vitest';

import { enginesOf } from './engines-of.ts';
import { freshDirectory } from './fresh-directory.ts';

class CopyingStore extends DistantStore {
  override commit(commands: readonly SingleInput[], options?: CommitOptions): Promise<Commit> {
    return super.commit(structuredClone(commands), options);
  }
}

test('buffers that are reused after each call do not change what is written', async () => {
  const engines = await enginesOf(freshDirectory(), 3);
  await using store = await ShardedStore.open(engines.map((engine) => new CopyingStore(engine)));
  const [one, other] = [new Uint8Array(1), new Uint8Array(1)];
  const writes = Array.from({ length: 8 }, (_, index) => {
    one.fill(2 * index);
    other.fill(2 * index + 1);
    if (index % 2 === 0) return store.putMany([one, other].map((bytes) => [bytes, bytes]));
    return Promise.all([store.put(one, one), store.put(other, other)]);
  });
  await Promise.all(writes);
  const entries = await store.entries().toArray();
  expect(entries.map(([key, value]) => [key[0], value[0]])).toEqual(
    Array.from({ length: 16 }, (_, index) => [index, index]),
  );
});
