/** Proves that callers who each ask for the system keys share the locks by which changes of one key take turns. */
import { SingleNodeEngine } from '@htkv/engine';
import { ShardedStore } from '@htkv/sharding';
import { expect, test } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';

test('concurrent transactions on one system key all succeed', async () => {
  const options = { memoryBudget: 4 * 1024 * 1024, workerThreads: 0, durability: 'memory' } as const;
  await using store = await ShardedStore.open([
    await SingleNodeEngine.open({ dataDir: freshDirectory(), ...options }),
  ]);
  const grow = (): Promise<void> =>
    store
      .system('trial')
      .transaction(async (tx) => tx.put('n', new Uint8Array(((await tx.get('n'))?.length ?? 0) + 1)));
  await Promise.all(Array.from({ length: 130 }, grow));
  expect(await store.system('trial').get('n')).toHaveLength(130);
});
