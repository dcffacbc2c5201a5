/** What a watch needs of all shards to report expiry. */
import type { RangeOptions } from '@htkv/engine';
import { runAtOnce, snapshotHeads, wait, type ExpiringStore } from '@htkv/store/internal';

import type { ShardGroup } from './shard-group.ts';

/** Holds snapshots until `existing` is iterated. */
export function expiringShards(group: ShardGroup, range: RangeOptions): ExpiringStore {
  const take = (): Parameters<typeof snapshotHeads>[0] =>
    group.all.map(({ engine, location }) => ({ snapshot: engine.snapshot(), keys: location.keys }));
  const now = (): number => Math.min(...group.all.map((shard) => shard.now()));
  return {
    // Between two batches, so that a key that moves is in exactly one snapshot.
    existing: snapshotHeads(runAtOnce(group.still(() => wait(take()))), range),
    now,
    settle: async () => {
      const time = now();
      const lagging = group.all.filter((shard) => !shard.isDurable(shard.position));
      await Promise.all(lagging.map((shard) => shard.sync()));
      return time;
    },
  };
}
