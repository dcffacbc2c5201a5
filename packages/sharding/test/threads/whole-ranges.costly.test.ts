/** Proves that a range shows all or nothing of a commit that another thread makes within one shard. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

import { ShardedStore } from '@htkv/sharding';
import { expect, test } from 'vitest';

import { enginesOf } from '../engines-of.ts';
import { freshDirectory } from '../fresh-directory.ts';

test('the values of a range are those of one commit', async () => {
  await using store = await ShardedStore.open(await enginesOf(freshDirectory(), 2, { workerThreads: 1 }));
  const worker = new Worker(new URL('rewriting-thread.ts', import.meta.url), { workerData: store.share() });
  await once(worker, 'message');
  let mixed = 0;
  for (let read = 0; read < 10_000; read += 1)
    if (new Set((await store.values().toArray()).map(String)).size !== 1) mixed += 1;
  worker.postMessage('stop');
  await once(worker, 'exit');
  expect(mixed).toBe(0);
});
