/** Parts of stores. */
import type { BytesLike } from '../input/key-bytes.ts';
import { checkStore } from '../store/check-store.ts';
import { KeyPrefix } from '../store/key-prefix.ts';
import type { KvStore } from '../store/kv-store.ts';
import type { SyncStore } from '../store/sync-store.ts';
import { PartOfEngine, type EngineView } from './part-of-engine.ts';
import { PartOfStore } from './part-of-store.ts';
import { PartOfSyncStore } from './part-of-sync-store.ts';

/**
 * The keys of `store` that begin with `prefix`, as a store of its own: its keys do not have the prefix, and no call reaches
 * another key. Parts have parts again. O(1). Of an engine, it has the synchronous calls and snapshots too.
 */
export function prefixed(store: EngineView, prefix: BytesLike): EngineView;
export function prefixed(store: SyncStore, prefix: BytesLike): SyncStore;
export function prefixed(store: KvStore, prefix: BytesLike): KvStore;
export function prefixed(store: KvStore, prefix: BytesLike): KvStore {
  if (store instanceof PartOfStore) return store.part(prefix);
  checkStore(store);
  const keys = new KeyPrefix(prefix);
  if (!isSync(store)) return new PartOfStore(store, keys);
  return isEngine(store) ? new PartOfEngine(store, keys) : new PartOfSyncStore(store, keys);
}

function isEngine(store: SyncStore): store is EngineView {
  return 'consumeFirstSync' in store && 'snapshot' in store;
}

function isSync(store: KvStore): store is KvStore & SyncStore {
  return store.supports.synchronous;
}
