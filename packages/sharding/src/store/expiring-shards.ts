/** What a watch needs of all shards to report expiry. */
import type { Position, RangeOptions } from '@htkv/engine';
import { expirySnapshotOf } from '@htkv/engine/internal';
import { runAtOnce, snapshotHeads, wait, type ExpiringStore, type ExpiryStart } from '@htkv/store/internal';

import type { ShardGroup } from './shard-group.ts';

/** `sequences` are those of the watch in each shard. */
export function expiringShards(
  group: ShardGroup,
  range: RangeOptions,
  sequences: readonly Position[],
): ExpiringStore {
  const take = (start: ExpiryStart): Parameters<typeof snapshotHeads>[0] =>
    group.all.map(({ engine, location }, index) => ({
      snapshot: expirySnapshotOf(engine, start, Number(sequences[index] ?? 0)),
      keys: location.keys,
    }));
  const now = (): number => Math.min(...group.all.map((shard) => shard.now()));
  return {
    // Between two batches, so that a key that moves is in exactly one snapshot.
    existing: (start) => snapshotHeads(runAtOnce(group.still(() => wait(take(start)))), range),
    now,
    settle: async () => {
      const time = now();
      const lagging = group.all.filter((shard) => !shard.isDurable(shard.position));
      await Promise.all(lagging.map((shard) => shard.sync()));
      return time;
    },
  };
}
