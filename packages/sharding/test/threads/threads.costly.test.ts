/** Proves that threads that have joined write to the same store, see batches as a whole, and follow when it grows. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

import { until } from '@htkv/development/real-time';
import { ShardedStore } from '@htkv/sharding';
import { expect, test } from 'vitest';

import { enginesOf, opener } from '../engines-of.ts';
import { freshDirectory } from '../fresh-directory.ts';

test('threads lose nothing while the store grows', async () => {
  const directory = freshDirectory();
  const config = { workerThreads: 1 };
  const store = await ShardedStore.open(await enginesOf(directory, 2, config), {
    open: opener(directory, config),
  });
  await store.put('count', '0');
  const stop = new SharedArrayBuffer(4);
  const workers = ['a', 'b'].map(
    (name) =>
      new Worker(new URL('joining-thread.ts', import.meta.url), {
        workerData: { handle: store.share(), stop, name },
      }),
  );
  await Promise.all(workers.map((worker) => once(worker, 'message')));
  await store.resize(5);
  const count = async (): Promise<number> => Number(new TextDecoder().decode(await store.get('count')));
  const countAfterResize = await count();
  await until(async () => (await count()) > countAfterResize + 20);
  Atomics.store(new Int32Array(stop), 0, 1);
  const results = await Promise.all(workers.map(async (worker) => (await once(worker, 'message'))[0]));
  const rounds = results.reduce((sum, each) => sum + each.rounds, 0);
  expect(results.map(({ torn }) => torn)).toEqual([0, 0]);
  expect(await count()).toBe(rounds);
  expect((await store.keys().toArray()).length).toBe(rounds + 4);
  await store.close();
});

test('a thread watches what others write, in shards that come later too', async () => {
  const directory = freshDirectory();
  const config = { workerThreads: 1 };
  const store = await ShardedStore.open(await enginesOf(directory, 2, config), {
    open: opener(directory, config),
  });
  const worker = new Worker(new URL('watching-thread.ts', import.meta.url), { workerData: store.share() });
  await once(worker, 'message');
  const answer = once(worker, 'message');
  for (let count = 0; count < 100; count += 1) {
    if (count === 50) await store.resize(4);
    await store.put('counter', String(count));
  }
  await store.put('counter', 'end');
  const expected = [...Array.from({ length: 100 }, (_, count) => String(count)), 'end'];
  expect((await answer)[0]).toEqual(expected);
  await store.close();
});
