/** Proves that the first range after a load lets the event loop run while the shards sort their keys. */
import { nodeEnvironment, SingleNodeEngine } from '@htkv/engine';
import { ShardedStore } from '@htkv/sharding';
import { expect, test } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';

test('the first range pauses', async () => {
  let time = 0;
  let turns = 0;
  // Every step takes longer than a slice.
  const soon = (task: () => void): void => void setImmediate(task);
  const environment = { ...nodeEnvironment(), soon, monotonicTime: () => (time += 100) };
  const config = { memoryBudget: 2 ** 24, ballastBytes: 0, workerThreads: 0 };
  const engines = [0, 1].map(() =>
    SingleNodeEngine.openSync({ ...config, dataDir: freshDirectory() }, environment),
  );
  await using store = await ShardedStore.open(engines);
  for (const [shard, engine] of engines.entries())
    engine.putManySync(Array.from({ length: 20_000 }, (_, index) => [`${shard}/${index}`, '']));
  setImmediate(() => (turns += 1));
  expect([await store.keys({ limit: 1 }).toArray(), turns]).toEqual([[new TextEncoder().encode('0/0')], 1]);
});
