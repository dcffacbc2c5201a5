/** The backing of a storage: the engines or the store in which its namespaces are stored. */
import type { KvStore } from '@htkv/engine';
import type { ShardedStore } from '@htkv/sharding';

import type { SizeOf } from '../namespace/value-sizes.ts';

export interface Backing {
  /** The store of the catalog: the names and settings of the namespaces. */
  readonly catalog: KvStore;
  /** Whether a namespace can have more than one shard. */
  readonly isSharded: boolean;
  /**
   * Opens the store of the namespace `id`. A new one begins with `shardCount` shards; an existing one keeps
   * its own.
   */
  open(id: string, shardCount: number): Promise<ShardedStore>;
  /** Reads the sizes of values without fetching them. Only over a cold tier. */
  sizesOf?(id: string): SizeOf | undefined;
  /** Deletes all keys of `id`. */
  clear(id: string): Promise<void>;
  /** Every `id` that has keys. */
  ids(): Promise<string[]>;
  close(): Promise<void>;
}
