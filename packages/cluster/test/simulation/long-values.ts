/** Values that are long enough to stay only with the owners of their shards. */
import type { ClusterStore } from '@htkv/cluster';

import { heldKeys, type SimulatedCluster } from './simulated-cluster.ts';

export function longValue(key: string): string {
  return key.padEnd(300, '.');
}

/** Writes `k0`, `k1` and so on, one after the other, and returns these keys. */
export async function writeLongValues(store: ClusterStore, count: number): Promise<string[]> {
  const keys = Array.from({ length: count }, (_, index) => `k${index}`);
  for (const key of keys) await store.put(key, longValue(key));
  return keys;
}

/** Resolves when each of `keys` is held by exactly `copies` of the stores, and no value has moved for three seconds. */
export async function balanced(
  { time }: SimulatedCluster,
  stores: readonly ClusterStore[],
  keys: readonly string[],
  copies = 3,
): Promise<void> {
  await time.until(async () => {
    const before = stores.flatMap((store) => heldKeys(store, 'k'));
    await time.sleep(3_000);
    const held = stores.flatMap((store) => heldKeys(store, 'k'));
    return (
      held.join() === before.join() &&
      keys.every((key) => held.filter((each) => each === key).length === copies)
    );
  });
}
