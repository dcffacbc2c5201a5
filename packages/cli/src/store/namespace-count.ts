/** How many namespaces a store holds. Their entries are system keys, which ranges and exports do not reach. */
import type { KvStore } from '@htkv/engine';

import { impatientFetch, type ServerPlace, type StorePlace } from '../context/store-place.ts';

/** Returns 0 if a server does not list namespaces to this token. */
export async function countNamespaces(place: StorePlace, store: KvStore): Promise<number> {
  return typeof place === 'string' ? store.system('namespaces').count({ prefix: 'names/' }) : askCount(place);
}

async function askCount({ url, token }: ServerPlace): Promise<number> {
  const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
  const response = await impatientFetch(url)(`${url.replace(/\/$/, '')}/ns`, { headers });
  const { namespaces } = (await response.json().catch(() => ({}))) as { readonly namespaces?: unknown };
  return Array.isArray(namespaces) ? namespaces.length : 0;
}
