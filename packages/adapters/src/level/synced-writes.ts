/** The option `sync` of `classic-level`, which `abstract-level` passes on, and leaves out of its types. */
import {
  AbstractLevel,
  type AbstractBatchOperation,
  type AbstractBatchOptions,
  type AbstractChainedBatch,
  type AbstractClearOptions,
  type AbstractDatabaseOptions,
  type AbstractDelOptions,
  type AbstractPutOptions,
} from 'abstract-level';

export interface SyncOption {
  /** Sync the write to disk before resolving, regardless of the database's `durability`. */
  readonly sync?: boolean | undefined;
}

type Database<Key, Value> = AbstractLevel<Uint8Array | string, Key, Value>;

/** `AbstractLevel` with the `sync` write option. */
export interface SyncedLevel<Key, Value> extends Database<Key, Value> {
  put(key: Key, value: Value): Promise<void>;
  put<K = Key, V = Value>(key: K, value: V, options: AbstractPutOptions<K, V> & SyncOption): Promise<void>;
  /** Deletes a key. Succeeds even if it does not exist. */
  del(key: Key): Promise<void>;
  /** Deletes a key. Succeeds even if it does not exist. */
  del<K = Key>(key: K, options: AbstractDelOptions<K> & SyncOption): Promise<void>;
  batch(operations: AbstractBatchOperation<this, Key, Value>[]): Promise<void>;
  batch<K = Key, V = Value>(
    operations: AbstractBatchOperation<this, K, V>[],
    options: AbstractBatchOptions<K, V> & SyncOption,
  ): Promise<void>;
  batch(): AbstractChainedBatch<this, Key, Value>;
  clear(): Promise<void>;
  clear<K = Key>(options: AbstractClearOptions<K> & SyncOption): Promise<void>;
}

export const SyncedLevelBase: new <Key, Value>(
  manifest: ConstructorParameters<typeof AbstractLevel>[0],
  options?: AbstractDatabaseOptions<Key, Value>,
) => SyncedLevel<Key, Value> = AbstractLevel;
