/**
 * A stand-in for a remote store: each of its reads returns a promise, and it has neither snapshots nor
 * synchronous calls.
 */
import type { KvStore, StoreRange } from '@htkv/store';

/** The calls that an adapter of Level makes. */
type UsedCalls = Pick<
  KvStore,
  | 'supports'
  | 'get'
  | 'getMany'
  | 'has'
  | 'hasMany'
  | 'entries'
  | 'keys'
  | 'commit'
  | 'put'
  | 'delete'
  | 'submitBatch'
  | 'clear'
>;

export function remoteStore(store: KvStore): KvStore {
  const calls: UsedCalls = {
    supports: { ...store.supports, synchronous: false },
    get: async (key) => store.get(key),
    getMany: async (keys) => store.getMany(keys),
    has: async (key) => store.has(key),
    hasMany: async (keys) => store.hasMany(keys),
    entries: (range) => asynchronous(store.entries(range)),
    keys: (range) => asynchronous(store.keys(range)),
    commit: (commands, options) => store.commit(commands, options),
    put: (key, value, options) => store.put(key, value, options),
    delete: (key, options) => store.delete(key, options),
    submitBatch: (commands, options) => store.submitBatch(commands, options),
    clear: (range, options) => store.clear(range, options),
  };
  return calls as KvStore;
}

function asynchronous<Item>(items: StoreRange<Item>): StoreRange<Item> {
  return {
    [Symbol.asyncIterator]: () => items[Symbol.asyncIterator](),
    toArray: async () => items.toArray(),
  };
}
