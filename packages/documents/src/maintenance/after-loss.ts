/**
 * Indexes after a store has lost keys. Queries and unique constraints check each entry against its document, so only a
 * missing entry does harm: an index is repaired by building it again over the entries that it has.
 */
import { errorCode, utf8 } from '@htkv/state';
import { equalBytes, joinBytes } from '@htkv/state/internal';
import type { KvStore } from '@htkv/store';
import { catchDamage, unheld } from '@htkv/store/internal';

import { asCatalog, catalogText, inRepair, type IndexCatalog } from '../catalog/catalog.ts';
import {
  CATALOG,
  documentPrefixOf,
  indexPrefixOf,
  progressKeyOf,
  type IndexLayout,
} from '../catalog/layout.ts';

export interface AffectedDocuments {
  readonly prefix: Uint8Array;
  /** False if the catalog is offloaded to a cold tier, and so could not be read. */
  readonly isMarked: boolean;
}

const CATALOG_BYTES = utf8(CATALOG);
const text = new TextDecoder();

/** Marks the indexes in `store` for a build, if keys with the prefix of their documents or entries `mayBeLost`. O(keys). */
export async function markIndexes(
  store: KvStore,
  mayBeLost: (prefix: Uint8Array) => boolean,
): Promise<AffectedDocuments[]> {
  const affected: AffectedDocuments[] = [];
  for await (const key of unheld(store.keys())) {
    const prefix = endsWith(key, CATALOG_BYTES)
      ? documentPrefixOf(key.subarray(0, -CATALOG_BYTES.length))
      : undefined;
    if (prefix === undefined || ![prefix, indexPrefixOf(prefix)].some(mayBeLost)) continue;
    let catalog: IndexCatalog | undefined;
    try {
      catalog = asCatalog(await store.get(key));
    } catch (error) {
      if (errorCode(error) !== 'STORAGE_VALUE_OUTSIDE') throw error;
      affected.push({ prefix, isMarked: false });
    }
    if (catalog === undefined || catalog.indexes.length === 0) continue;
    for (const { id } of catalog.indexes) await store.delete(progressKeyOf(indexPrefixOf(prefix), id));
    await store.put(key, catalogText(inRepair(catalog)));
    affected.push({ prefix, isMarked: true });
  }
  return affected;
}

/** The ids above `lastId` that have entries: a catalog that knew them is lost. O(ids). */
export async function forgottenIds({ root, indexPrefix }: IndexLayout, lastId: number): Promise<number[]> {
  const own = (rest: string): Uint8Array => joinBytes(indexPrefix, utf8(rest));
  const ids: number[] = [];
  // ':' is the character after '9', and '0' the one after '/'.
  for (let gte = own('1'); ;) {
    const [key] = await root.keys({ prefix: indexPrefix, gte, lt: own(':'), limit: 1 }).toArray();
    const id = key && /^(\d{1,9})\//.exec(text.decode(key.subarray(indexPrefix.length)))?.[1];
    if (key === undefined || id === undefined) return ids;
    const value = await catchDamage(
      () => root.get(key),
      () => undefined,
    );
    if (Number(id) > lastId && isEntry(key, value)) ids.push(Number(id));
    gte = own(`${id}0`);
  }
}

function isEntry(key: Uint8Array, documentKey: Uint8Array | undefined): boolean {
  return (
    key.at(-1) === 0 || (documentKey !== undefined && endsWith(key, joinBytes(Uint8Array.of(0), documentKey)))
  );
}

function endsWith(bytes: Uint8Array, end: Uint8Array): boolean {
  return equalBytes(bytes.subarray(-end.length), end);
}
