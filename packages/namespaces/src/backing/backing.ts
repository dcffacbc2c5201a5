/** Where the namespaces of a storage lie. */
import type { KvStore } from '@htkv/engine';
import type { ShardedStore } from '@htkv/sharding';

import type { SizeOf } from '../namespace/value-sizes.ts';

export interface Room {
  /** Has the names and settings. */
  readonly catalog: KvStore;
  /** Whether a namespace can have more than one shard. */
  readonly isSharded: boolean;
  /** The keys of the namespace `id`. A new one begins with `shardCount` shards, another has those that it had. */
  open(id: string, shardCount: number): Promise<ShardedStore>;
  /** Only over a cold tier. */
  sizesOf?(id: string): SizeOf | undefined;
  /** Deletes all keys of `id`. */
  clear(id: string): Promise<void>;
  /** Every `id` that has keys. */
  ids(): Promise<string[]>;
  close(): Promise<void>;
}
