/** The cold tier of a simulated node. Its requests take virtual time, wait while it is suspended, and end with its process. */
import type { ClusterStore } from '@htkv/cluster';
import { CodedError } from '@htkv/engine';
import { TieredStore, type ObjectStore, type TierSettings } from '@htkv/tiering';

import type { SimulatedCluster } from './simulated-cluster.ts';

/** Keeps no garbage, so that an object which is removed too early is missed at once. */
export function openTier(
  cluster: SimulatedCluster,
  store: ClusterStore,
  settings: TierSettings = {},
): Promise<TieredStore> {
  const { bucket, random, time } = cluster;
  const { later } = cluster.host(store.node).environment;
  const travel = (): Promise<void> =>
    new Promise((resolve) => void later(cluster.bucketDelayMs + random.below(100), resolve));
  const request = async <Result>(execute: () => Result): Promise<Result> => {
    await travel();
    try {
      return execute();
    } finally {
      await travel();
    }
  };
  const replace = (name: string, bytes: Uint8Array): Promise<void> => {
    const copy = bytes.slice();
    return request(() => void bucket.set(name, copy));
  };
  const objects: ObjectStore = {
    put: (name, bytes) => {
      cluster.objectsWritten += 1;
      return replace(name, bytes);
    },
    replace,
    read: (name, offset, length) =>
      request(() => {
        if (!bucket.has(name)) throw new CodedError('TIERING_OBJECT_MISSING', name);
        return bucket.get(name)!.slice(offset, offset + length);
      }),
    remove: (name) => request(() => void bucket.delete(name)),
    close: () => {},
  };
  const base = { intervalMs: 0, keepGarbageMs: 0, cacheBytes: 0, objectBytes: 4_000, now: time.systemTime };
  return TieredStore.open(store, { objects, ...base, ...settings });
}
