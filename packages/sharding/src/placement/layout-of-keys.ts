/** Finds a lost layout again. O(keys). */
import type { KvStore } from '@htkv/engine';

import { recordCorrupt } from '../base/failure.ts';
import { keyHash } from './key-hash.ts';
import { Layout } from './layout.ts';

/**
 * A layout by which every key is found where it is: `saved` if it is one, else the widest. `claimed` stores have been shards
 * at some time.
 */
export async function layoutOfKeys(
  stores: readonly KvStore[],
  claimed: number,
  saved?: Layout,
): Promise<Layout> {
  const used = await shardsInUse(stores);
  // Fewer shards than are in use stand for a resize, in either direction, that was interrupted.
  let fitting = Array.from({ length: Math.max(used, claimed) }, (_, index) =>
    Layout.of(index + 1, Math.max(used, index + 1), saved === undefined ? 0 : saved.serial + 1),
  );
  if (saved !== undefined) fitting.push(saved);
  for (const [index, store] of stores.entries()) {
    for await (const key of store.keys()) {
      const hash = keyHash(key);
      fitting = fitting.filter((layout) => layout.allows(hash, index));
    }
  }
  if (fitting.length === 0) throw recordCorrupt('the number of shards');
  return fitting.at(-1)!;
}

export async function hasKeys(store: KvStore): Promise<boolean> {
  return (await store.count({ limit: 1 })) > 0;
}

/** The number of stores up to the last that has keys; at least one. */
export async function shardsInUse(stores: readonly KvStore[]): Promise<number> {
  return Math.max(1, (await Promise.all(stores.map(hasKeys))).lastIndexOf(true) + 1);
}
