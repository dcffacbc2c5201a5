/** Parts of stores. */
import type { BytesLike } from '../input/key-bytes.ts';
import { checkStore } from './check-store.ts';
import { KeyPrefix } from './key-prefix.ts';
import type { KvStore } from './kv-store.ts';
import { PartOfStore } from './part-of-store.ts';
import { PartOfSyncStore } from './part-of-sync-store.ts';
import type { SyncStore } from './sync-store.ts';

/**
 * The keys of `store` that begin with `prefix`, as a store of its own: its keys do not have the prefix, and no call reaches
 * another key. Parts have parts again. O(1). Of an engine, the reads are synchronous too.
 */
export function prefixed(store: SyncStore, prefix: BytesLike): SyncStore;
export function prefixed(store: KvStore, prefix: BytesLike): KvStore;
export function prefixed(store: KvStore, prefix: BytesLike): KvStore {
  if (store instanceof PartOfStore) return store.part(prefix);
  checkStore(store);
  const keys = new KeyPrefix(prefix);
  return isSync(store) ? new PartOfSyncStore(store, keys) : new PartOfStore(store, keys);
}

function isSync(store: KvStore): store is KvStore & SyncStore {
  return store.supports.synchronous;
}
