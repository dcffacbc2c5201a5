/** A backing over a store that is already open, and is left open. Its namespaces have one shard. */
import { prefixed, type KvEngine, type KvStore, type SyncStore } from '@htkv/engine';
import { isEngine, isKeySpace, localStoreOf } from '@htkv/engine/internal';
import {
  backendOf,
  clockOf,
  hasMembers,
  isOffloadedKeys,
  isPrefixedView,
  isReplicatedKeys,
  wholeOf,
  type LocalStore,
} from '@htkv/store/internal';

import { noSystemKeys } from '../base/failure.ts';
import type { Backing, Space } from './backing.ts';
import { NamespaceCatalog, commandOf, conditionOf, type LocalCatalog } from './catalog.ts';
import { clearData, dataOf, SYSTEM_NAME } from './key-layout.ts';
import { LocalKeys } from './local-keys.ts';

export class OpenStore implements Backing {
  readonly isSharded = false;
  readonly catalog: NamespaceCatalog;
  readonly #parent: KvStore;
  readonly #store: KvStore;
  readonly #isImmediate: boolean;
  readonly #free: (() => LocalStore | undefined) | undefined;

  constructor(store: KvStore) {
    this.#parent = store;
    this.#store = store.system(SYSTEM_NAME);
    if (!this.#store.supports.systemKeys) throw noSystemKeys();
    const { store: base } = wholeOf(dataOf(this.#store, ''));
    // A cold tier waits only for offloaded values, and the catalog has none.
    this.#isImmediate = base.supports.synchronous || isOffloadedKeys(base);
    const local = this.#isImmediate ? this.#store : replicaOf(base, this.#store);
    this.#free = isPrefixedView(this.#store) ? freeStoreOf(store, base) : undefined;
    const keys = this.#free && new LocalKeys(this.#store, this.#free);
    this.catalog = new NamespaceCatalog(this.#store, local as LocalCatalog | undefined, keys);
  }

  open(id: string): Space {
    const store = dataOf(this.#store, id);
    const { store: base, keys } = wholeOf(store);
    // The catalog and the keys are two views of `base`, where one commit reaches both.
    const root = isPrefixedView(this.#store) ? this.#store.whole.keys : undefined;
    const inBase = <Item extends { readonly key: string | Uint8Array }>(item: Item): Item =>
      root === undefined ? item : { ...item, key: root.add(item.key) };
    const tier = isOffloadedKeys(base) ? base : undefined;
    const view = prefixed(base, keys.bytes);
    const local = this.#free && new LocalKeys(store, this.#free);
    return {
      store,
      parent: this.#parent,
      isImmediate: this.#isImmediate,
      isInCluster: isReplicatedKeys(base),
      now: clockOf(base),
      sizeOf: tier && ((key) => tier.sizeOf(keys.add(key))),
      coldHead: tier && ((key) => tier.coldHead(keys.add(key))),
      snapshot: hasMembers<KvEngine>(view, 'snapshot') ? () => view.snapshot() : undefined,
      isLocal: () => this.#free?.() !== undefined,
      localKeys: () => local,
      commit(commands, { via, ...options }, listed) {
        const own = keys.commitOptions(options);
        const conditions = [...(own.conditions ?? []), inBase(conditionOf(listed))];
        const commit = [keys.commands(commands), { ...own, conditions }] as const;
        return via === undefined ? base.commit(...commit) : via(base, ...commit);
      },
      relist: async (listed, given) => {
        const conditions = [...keys.conditions(given), inBase(conditionOf(listed))];
        const options = { conditions, durability: 'disk', freesRoom: true } as const;
        const { applied } = await base.commit([inBase(commandOf(listed))], options);
        await this.catalog.read(listed.name);
        return applied;
      },
    };
  }

  clear(id: string): Promise<void> {
    return clearData([this.#store], id);
  }

  reopen(id: string): Space {
    return this.open(id);
  }

  get stores(): readonly KvStore[] {
    return [this.#store];
  }

  async close(): Promise<void> {}
}

/** How to get the local store of `parent`, whose system keys are `base`; undefined if it never has one that takes writes. */
function freeStoreOf(parent: KvStore, base: KvStore): (() => LocalStore | undefined) | undefined {
  const root = isPrefixedView(parent) ? parent.whole.store : parent;
  const backend = backendOf(root);
  if (backend.isReadOnly) return undefined;
  if (backend.isLocal) return () => backend.local();
  const local = isEngine(root) && isKeySpace(base) ? localStoreOf(root) : undefined;
  return local && (() => local);
}

/** The keys of `view` in the engine of this node, if `base` is a view of a cluster. */
function replicaOf(base: KvStore, view: KvStore): SyncStore | undefined {
  return isReplicatedKeys(base) ? prefixed(base.localKeys, wholeOf(view).keys.bytes) : undefined;
}
