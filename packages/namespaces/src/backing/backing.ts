/** The backing of a storage: the engines or the store in which its namespaces are stored. */
import type { Awaitable, Commit, CommitOptions, KvSnapshot, KvStore, SingleInput } from '@htkv/engine';
import type { ShardedStore } from '@htkv/sharding';
import type { OffloadedKeys } from '@htkv/store/internal';

import type { NamespaceCatalog, Listed } from './catalog.ts';
import type { LocalKeys } from './local-keys.ts';

/** Makes a commit in place of `store`, which has all system keys of a cluster, and may add commands after the given ones. */
export type CommitVia = (
  store: KvStore,
  commands: readonly SingleInput[],
  options: CommitOptions,
) => Promise<Commit>;

export interface SpaceCommitOptions extends CommitOptions {
  /** Only if the space `isInCluster`. */
  readonly via?: CommitVia | undefined;
}

/** Only over a cold tier. */
export type TierCalls = { readonly [Call in keyof OffloadedKeys]?: OffloadedKeys[Call] | undefined };

/** The keys of one namespace, without its limits. */
export interface Space extends TierCalls {
  readonly store: KvStore;
  /** The store that contains all namespaces; undefined in a folder of engines. */
  readonly parent?: KvStore | undefined;
  /** The same store, in a folder of engines. */
  readonly sharded?: ShardedStore | undefined;
  /** Whether a commit has taken effect when its call has returned the promise. */
  readonly isImmediate: boolean;
  readonly isInCluster?: boolean | undefined;
  /** The time by which its entries expire. */
  now(): number;
  readonly snapshot?: (() => Pick<KvSnapshot, 'keys' | 'getEntry'> & Disposable) | undefined;
  /** Whether its engines can be reached without waiting, until the next `await`. */
  isLocal(): boolean;
  /** The keys in the engine that has `key`, if that can be in this thread. Not valid while keys move between shards. */
  localKeys(key: Uint8Array): LocalKeys | undefined;
  /** Commits if the catalog still has `listed`. */
  commit(commands: readonly SingleInput[], options: SpaceCommitOptions, listed: Listed): Promise<Commit>;
  /** Replaces `listed` in the catalog if it is still there and the conditions hold; resolves with whether it did. */
  relist(listed: Listed, conditions: NonNullable<CommitOptions['conditions']>): Promise<boolean>;
}

export interface Backing {
  readonly catalog: NamespaceCatalog;
  /** The stores that have the keys of all namespaces. */
  readonly stores: readonly KvStore[];
  /** Whether it is a folder of engines: only there can a namespace have several shards, and no other storage writes. */
  readonly isSharded: boolean;
  /**
   * Opens the keys of the namespace `id`. A new one begins with `shardCount` shards; an existing one keeps
   * its own. Returns no promise unless `isSharded`.
   */
  open(id: string, shardCount: number): Awaitable<Space>;
  /**
   * Opens the keys of an existing `id`, and replaces lost records of its shards. Unless it `isUnnamed`, a shard that has
   * nothing of it is no reason for that: it may be a volume that is not mounted.
   */
  reopen(id: string, isUnnamed: boolean): Awaitable<Space>;
  /** Deletes all keys of `id`, durably. */
  clear(id: string): Promise<void>;
  close(): Promise<void>;
}
