/**
 * How the namespaces of a storage share a store: each has the keys that begin with `data/<id>/`, and `names/`
 * has the catalog.
 */
import { prefixed, type KvStore } from '@htkv/engine';
import { clearShard } from '@htkv/sharding';

import { isDamage, orDamage } from '../base/damage.ts';

const DATA = 'data/';
/** The keys that are deleted together in a store that has damaged ones. */
const PAGE_KEYS = 256;

/** The names of the system keys that a namespace has beside its keys. */
export const TOTALS = 'namespaces/totals';
export const MEDIA_TYPES = 'http/type';
/** The key among the totals that asks for a count of the entries; see `recount-mark.ts`. */
export const RECOUNT = 'recount';

export function dataOf(store: KvStore, id: string): KvStore {
  return prefixed(store, `${DATA}${id}/`);
}

/** Deletes the keys of `id` and their system keys, durably. Throws the error of a damaged one only at the end. */
export async function clearData(stores: readonly KvStore[], id: string): Promise<void> {
  const results: unknown[] = [];
  for (const store of stores) {
    const data = dataOf(store, id);
    for (const name of [TOTALS, MEDIA_TYPES]) results.push(await clearUndamaged(data.system(name)));
    const result = await orDamage(() => clearShard(data));
    if (isDamage(result)) results.push(result, await clearUndamaged(data));
    await store.commit([], { durability: 'disk' });
  }
  const damage = results.find(isDamage);
  if (damage !== undefined) throw damage;
}

/** Every `id` that has keys in one of the stores. O(ids). */
export async function idsOf(stores: readonly KvStore[]): Promise<string[]> {
  return [...new Set((await Promise.all(stores.map(idsIn))).flat())].sort();
}

async function idsIn(store: KvStore): Promise<string[]> {
  const text = new TextDecoder();
  const ids: string[] = [];
  for (let gte = DATA; ;) {
    const [key] = await store.keys({ gte, prefix: DATA, limit: 1 }).toArray();
    if (key === undefined) return ids;
    const id = text.decode(key.subarray(DATA.length, key.indexOf(0x2f, DATA.length)));
    ids.push(id);
    // '0' is the character after '/'.
    gte = `${DATA}${id}0`;
  }
}

/** Deletes every key that can be deleted, and returns the error of a damaged one. */
async function clearUndamaged(store: KvStore): Promise<Error | undefined> {
  const damage = await orDamage(() => store.clear());
  if (!isDamage(damage)) return undefined;
  const clear = (gte?: Uint8Array, lte?: Uint8Array): Promise<unknown> =>
    orDamage(() => store.clear({ gte, lte }, { durability: 'memory' }));
  for (let gt: Uint8Array | undefined; ;) {
    const keys = await store.keys({ gt, limit: PAGE_KEYS }).toArray();
    if (keys.length === 0) return damage;
    gt = keys.at(-1);
    if (isDamage(await clear(keys[0], gt))) for (const key of keys) await clear(key, key);
  }
}
