/** A backing over a store that is already open, and is left open. Its namespaces have one shard. */
import type { KvStore } from '@htkv/engine';
import type { PartOfStore } from '@htkv/engine/store';
import { clearShard, ShardedStore } from '@htkv/sharding';

import type { SizeOf } from '../namespace/value-sizes.ts';
import type { Backing } from './backing.ts';
import { catalogOf, dataOf, idsOf } from './key-layout.ts';

/** The namespaces are system keys of the store, so its users see only their own keys. */
const PACKAGE = 'namespaces';

export class OpenStore implements Backing {
  readonly isSharded = false;
  readonly catalog: KvStore;
  readonly #store: KvStore;

  constructor(store: KvStore) {
    this.#store = store.system(PACKAGE);
    this.catalog = catalogOf(this.#store);
  }

  open(id: string): Promise<ShardedStore> {
    return ShardedStore.open([dataOf(this.#store, id)]);
  }

  sizesOf(id: string): SizeOf | undefined {
    const { store, keys } = (dataOf(this.#store, id) as PartOfStore).whole;
    const { sizeOf } = store as { sizeOf?: SizeOf };
    return sizeOf && ((key) => sizeOf.call(store, keys.add(key)));
  }

  async clear(id: string): Promise<void> {
    await clearShard(dataOf(this.#store, id));
  }

  ids(): Promise<string[]> {
    return idsOf(this.#store);
  }

  async close(): Promise<void> {}
}
