/** Sets and deletes keys of a namespace with limits. As a worker, it does so in an engine of another thread. */
import { isMainThread, parentPort, workerData } from 'node:worker_threads';

import { errorCode, SingleNodeEngine } from '@htkv/engine';
import { StorageManager, type Namespace } from '@htkv/namespaces';

/** Returns by how many keys the namespace has grown, according to the results. */
export async function churn(app: Namespace, stride: number): Promise<number> {
  let growth = 0;
  for (let step = 0; step < 1500; step += 1) {
    const key = `k${(step * stride) % 11}`;
    if (step % 3 === 0) growth -= Number(await app.delete(key));
    else {
      const before = await app.set(key, 'v').catch(errorCode);
      if (typeof before === 'string' && before !== 'NAMESPACES_FULL') throw new Error(before);
      growth += Number(before === undefined);
    }
  }
  return growth;
}

if (!isMainThread && workerData?.handle !== undefined) {
  // A thread's file is not transformed, and Node 22 lacks `await using`.
  const store = SingleNodeEngine.attach(workerData.handle);
  const storage = await StorageManager.open({ store });
  parentPort!.postMessage('ready');
  parentPort!.postMessage(await churn(storage.namespace('app'), 3));
  await storage.close();
  await store.close();
}
