/** Empties a store that was a shard. */
import type { KvStore } from '@htkv/engine';

import { RECORDS } from './records.ts';

/**
 * Deletes all keys of a store that was a shard, and the system keys of sharding, after the sharded store was
 * closed. System keys of other packages stay.
 */
export async function clearShard(store: KvStore): Promise<void> {
  await store.system(RECORDS).clear();
  await store.clear();
}
