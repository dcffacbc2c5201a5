/** Finds out whether damage, a salvage or an outdated copy has taken the layout or the identity of a shard, and writes them again. */
import type { KvStore } from '@htkv/engine';
import { run } from '@htkv/store/internal';

import { completeBatches } from '../commit/complete-batches.ts';
import { hasKeys, layoutOfKeys } from '../placement/layout-of-keys.ts';
import type { Layout } from '../placement/layout.ts';
import { LOSS } from '../records/last-loss.ts';
import {
  hasRecord,
  IDENTITY,
  identityIn,
  LAYOUT,
  layoutIn,
  saveLayout,
  survivingEntry,
} from '../records/layout-records.ts';
import { RECORDS } from '../records/records.ts';
import { Shards } from '../shard/shards.ts';

/** Whether the store has neither keys nor system keys of sharding. */
export async function isBlank(store: KvStore): Promise<boolean> {
  return !(await hasRecord(store)) && !(await hasKeys(store));
}

/** Whether the layout is lost, or may be an older one. Stores that never had one have no shard with keys. */
export async function isLayoutDoubtful(stores: readonly KvStore[]): Promise<boolean> {
  const first = stores[0]!;
  const layout = await survivingEntry(first, LAYOUT);
  if (layout !== undefined) return ((await survivingEntry(first, LOSS))?.version ?? 0) > layout.version;
  if (first.supports.uncertainUpToVersion !== undefined) return true;
  if ((await hasRecord(first, LAYOUT)) || (await hasRecord(first, LOSS))) return true;
  const some = async (test: (store: KvStore) => Promise<boolean>): Promise<boolean> =>
    (await Promise.all(stores.map((store) => test(store)))).includes(true);
  return (await some(hasRecord)) && some(hasKeys);
}

/** Whether one of the stores lacks an identity, and is not blank. */
export async function isIdentityLost(stores: readonly KvStore[]): Promise<boolean> {
  for (const store of stores)
    if ((await identityIn(store)) === undefined && !(await isBlank(store))) return true;
  return false;
}

/** For stores that are known to begin with the shards. */
export async function hasLostRecords(stores: readonly KvStore[]): Promise<boolean> {
  return !(await hasRecord(stores[0]!, LAYOUT)) || (await isLayoutDoubtful(stores)) || isIdentityLost(stores);
}

/** The indexes that the layout in the first store needs, and at which the store is blank or missing. */
export async function absentShards(stores: readonly KvStore[]): Promise<number[]> {
  const absent: number[] = [];
  for (let index = ((await layoutIn(stores[0]!))?.width ?? 0) - 1; index > 0; index -= 1)
    if (index >= stores.length || (await isBlank(stores[index]!))) absent.unshift(index);
  return absent;
}

/** Makes `stores`, which begin with the shards in their order, open with all their keys. It can be repeated after a crash. O(keys). */
export async function restoreLayout(stores: readonly KvStore[]): Promise<Layout> {
  const shards = new Shards();
  for (const store of stores) shards.add(store);
  // The store that is being opened has joined the engines already.
  shards.end();
  // The rest of an interrupted batch may move keys.
  const { missing, failure } = await run(completeBatches(shards.all));
  if (missing.length > 0) throw failure;
  const identities = await Promise.all(stores.map(identityIn));
  const layout = await layoutOfKeys(
    stores,
    identities.findLastIndex(Boolean) + 1,
    await layoutIn(stores[0]!),
  );
  const id = identities.find(Boolean)?.store ?? crypto.randomUUID();
  for (const [index, store] of stores.slice(0, layout.width).entries()) {
    if (identities[index] === undefined)
      await store.system(RECORDS).put(IDENTITY, `${id} ${index}`, { durability: 'disk' });
  }
  await saveLayout(stores[0]!, layout);
  return layout;
}
