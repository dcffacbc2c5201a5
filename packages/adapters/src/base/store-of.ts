/** The store on which an adapter works. */
import { prefixed, type KvStore } from '@htkv/store';

/** A store, or a database of `open`. */
export type StoreOrDatabase = KvStore | { readonly store: KvStore };

/** In a database, each kind of adapter has a prefix of its own. Undefined if `given` is neither a store nor a database. */
export function storeOf(given: unknown, adapter: 'keyv' | 'level' | 'unstorage'): KvStore | undefined {
  if (isStore(given)) return given;
  const store = (given as { readonly store?: unknown } | null | undefined)?.store;
  return isStore(store) ? prefixed(store, `adapters/${adapter}/`) : undefined;
}

function isStore(given: unknown): given is KvStore {
  return typeof (given as Partial<KvStore> | null | undefined)?.commit === 'function';
}
