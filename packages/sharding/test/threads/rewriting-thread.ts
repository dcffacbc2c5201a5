/** Gives a dozen keys of one shard the same new value in each commit, until it gets a message. */
import { setImmediate } from 'node:timers/promises';
import { parentPort, workerData } from 'node:worker_threads';

import { ShardedStore, type ShardedHandle } from '@htkv/sharding';

const store = ShardedStore.attach(workerData as ShardedHandle);
const state = { isStopped: false };
parentPort!.once('message', () => (state.isStopped = true));
for (let round = 0; !state.isStopped; round += 1) {
  const entries = Array.from({ length: 12 }, (_, key) => [`{tag}${key}`, `${round}`] as const);
  await store.putMany(entries, { durability: 'memory' });
  if (round === 0) parentPort!.postMessage('started');
  if (round % 100 === 0) await setImmediate();
}
await store.close();
