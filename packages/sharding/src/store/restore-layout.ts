/** Writes the layout and the identities of shards again, after a salvage or an outdated copy has lost them. */
import type { KvStore } from '@htkv/engine';

import { layoutOfKeys } from '../placement/layout-of-keys.ts';
import { RECORDS } from '../records/records.ts';
import { IDENTITY, LAYOUT, readIdentity, readLayout } from './open-shards.ts';

const ON_DISK = { durability: 'disk' } as const;

/** Whether the layout is missing, or the identity of a shard that has keys. */
export async function hasLostRecords(stores: readonly KvStore[]): Promise<boolean> {
  for (const store of stores)
    if (!(await store.system(RECORDS).has(IDENTITY)) && (await store.count({ limit: 1 })) > 0) return true;
  return !(await stores[0]!.system(RECORDS).has(LAYOUT));
}

/**
 * Makes `stores`, which begin with the shards in their order, open with all their keys. It writes only records that are
 * missing, and can be repeated after a crash. O(keys) without a layout.
 */
export async function restoreLayout(stores: readonly KvStore[]): Promise<void> {
  const records = stores.map((store) => store.system(RECORDS));
  const identities = await Promise.all(records.map(async (each) => readIdentity(await each.get(IDENTITY))));
  const saved = readLayout(await records[0]!.get(LAYOUT));
  const layout = saved ?? (await layoutOfKeys(stores, identities.findLastIndex(Boolean) + 1));
  const id = identities.find(Boolean)?.store ?? crypto.randomUUID();
  for (const [index, each] of records.slice(0, layout.width).entries()) {
    if (identities[index] === undefined) await each.put(IDENTITY, `${id} ${index}`, ON_DISK);
  }
  if (saved === undefined)
    await records[0]!.put(LAYOUT, `${layout.from} ${layout.to} ${layout.serial}`, ON_DISK);
}
