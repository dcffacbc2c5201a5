/** The system keys that a sharded store keeps in each shard, written in the same commits as user keys. */
import type { KvStore, SingleInput } from '@htkv/engine';
import { SHARD_KEYS } from '@htkv/store/internal';

/** The name of these system keys in `KvStore.system`. */
export const RECORDS: string = SHARD_KEYS.system;

/** The prefix of the keys of batch records. */
export const BATCHES = 'batch/';

export function setRecord(name: string, value: Uint8Array, version?: number): SingleInput {
  return { type: 'set', key: name, value, version };
}

export function deleteRecord(name: string): SingleInput {
  return { type: 'delete', key: name };
}

/**
 * A command that is always refused. It turns an all-or-nothing batch into a dry run, which reports outcomes
 * and writes nothing.
 */
export const REFUSED: SingleInput = { type: 'delete', key: 'never', ifPresent: true };

/**
 * Deletes all keys of a store that was a shard, and the system keys of sharding, after the sharded store was
 * closed. System keys of other packages stay.
 */
export async function clearShard(store: KvStore): Promise<void> {
  await store.system(RECORDS).clear();
  await store.clear();
}
