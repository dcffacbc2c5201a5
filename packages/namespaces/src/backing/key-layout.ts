/**
 * How the namespaces of a storage share a store: each has the keys that begin with `data/<id>/`, and `names/`
 * has the catalog.
 */
import { prefixed, type KvStore } from '@htkv/engine';
import { clearShard } from '@htkv/sharding';

const DATA = 'data/';

/** The names of the system keys that a namespace has beside its keys. */
export const TOTALS = 'namespaces/totals';
export const MEDIA_TYPES = 'http/type';

export function dataOf(store: KvStore, id: string): KvStore {
  return prefixed(store, `${DATA}${id}/`);
}

/** Deletes the keys of `id` and their system keys, durably. */
export async function clearData(store: KvStore, id: string): Promise<void> {
  const data = dataOf(store, id);
  for (const name of [TOTALS, MEDIA_TYPES]) await data.system(name).clear();
  await clearShard(data);
  await store.commit([], { durability: 'disk' });
}

/** Every `id` that has keys in `store`. O(ids). */
export async function idsOf(store: KvStore): Promise<string[]> {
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
