/** The entries of namespaces as they are at one moment, while writes continue. */
import type { ShardedStore } from '@htkv/sharding';

type Entries = Iterable<[key: Uint8Array, value: Uint8Array]>;

export interface ShownNamespaces extends Disposable {
  /** One for each store, in key order. */
  readonly entries: readonly Entries[];
}

/** Over engines, takes snapshots of all; each namespace of another store is read whole in a transaction of its own. */
export async function showNamespaces(stores: readonly ShardedStore[]): Promise<ShownNamespaces> {
  if (stores.every(({ hasSnapshots }) => hasSnapshots)) {
    const views = stores.map((store) => store.snapshot());
    return {
      entries: views.map((view) => view.entries()),
      [Symbol.dispose]() {
        for (const view of views) view[Symbol.dispose]();
      },
    };
  }
  const entries: Entries[] = [];
  for (const store of stores) {
    entries.push(await store.transaction(async (transaction) => transaction.entries().toArray()));
  }
  return { entries, [Symbol.dispose]() {} };
}
