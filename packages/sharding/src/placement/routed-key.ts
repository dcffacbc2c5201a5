/** Keys as commands have them: those of users, and system keys, which name their package. */
import type { KvStore } from '@htkv/engine';
import { splitSystemKey, systemKey } from '@htkv/state/internal';

import { keyHash } from './key-hash.ts';

export interface RoutedKey {
  readonly key: Uint8Array;
  readonly system?: true | undefined;
}

/** A system key of the package `name`, or a user key if `name` is undefined. */
export function routedKey(name: string | undefined, key: Uint8Array): RoutedKey {
  return name === undefined ? { key } : { key: systemKey(name, key), system: true };
}

/**
 * The hash that decides a key's shard. A system key is hashed without its package name, so that metadata
 * about a key is in the shard of that key.
 */
export function routingHash({ key, system }: RoutedKey): number {
  return keyHash(system === true ? splitSystemKey(key).key : key);
}

/** The key space of `store` that holds the key, the user's or a package's, and the key within it. */
export function findIn(store: KvStore, { key, system }: RoutedKey): readonly [KvStore, Uint8Array] {
  if (system === undefined) return [store, key];
  const split = splitSystemKey(key);
  return [store.system(split.name), split.key];
}
