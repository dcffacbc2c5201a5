/**
 * Namespaces that have keys and no name: its record is damaged, or a salvage or an outdated copy lacks it. Only a mark in the
 * catalog deletes keys, so these stay until they are named or deleted on purpose.
 */
import { ArgumentTypeError } from '@htkv/state/internal';

import { unnamedNotFound } from '../base/failure.ts';
import type { Backing } from './backing.ts';
import { dataOf, idsOf, TOTALS } from './key-layout.ts';

export interface UnnamedNamespace {
  readonly id: string;
  readonly keyCount: number;
  /** Its first ten keys, by which it can be recognised. */
  readonly firstKeys: readonly Uint8Array[];
}

const FIRST_KEYS = 10;

/** O(namespaces). */
export async function unnamedIds({ catalog, stores }: Backing): Promise<string[]> {
  const found = await catalog.withoutOwner(await idsOf(stores));
  if (found.length === 0) return found;
  // Another storage may have deleted one between two of these reads. By now it has a mark, or no keys.
  const again = await catalog.withoutOwner(found);
  return (await idsOf(stores)).filter((id) => again.includes(id));
}

/** O(keys). */
export async function describeUnnamed({ stores }: Backing, id: string): Promise<UnnamedNamespace> {
  let keyCount = 0;
  const keys: Uint8Array[] = [];
  for (const store of stores) {
    const data = dataOf(store, id);
    keyCount += await data.count();
    keys.push(...(await data.keys({ limit: FIRST_KEYS }).toArray()));
  }
  return {
    id,
    keyCount,
    firstKeys: keys.sort((left, right) => Buffer.compare(left, right)).slice(0, FIRST_KEYS),
  };
}

/**
 * Reserves an unnamed id, and returns the version of its mark, on which naming or deleting it has to depend: of two storages
 * that try, one succeeds. Rejects with `NAMESPACES_NOT_FOUND`.
 */
export async function claimUnnamed(backing: Backing, id: string): Promise<number> {
  if (typeof id !== 'string') throw new ArgumentTypeError(`id must be a string, received ${typeof id}`);
  const mark = (await unnamedIds(backing)).includes(id) ? await backing.catalog.claim(id) : undefined;
  if (mark === undefined) throw unnamedNotFound(id);
  return mark;
}

/** Whether the load of `id` came to its end, where it writes the totals. It may then have been named, and written to. */
async function wasLoaded({ stores }: Backing, id: string): Promise<boolean> {
  for (const store of stores)
    if ((await dataOf(store, id).system(TOTALS).count({ limit: 1 })) > 0) return true;
  return false;
}

export function warnOfUnnamed(id: string): void {
  const advice = 'call nameNamespace() to recover its keys, or deleteUnnamedNamespace() to delete them';
  process.emitWarning(
    `the namespace with the id ${id} has no name, because its name record is missing or damaged; ${advice}`,
    {
      code: 'NAMESPACES_UNNAMED',
    },
  );
}

/** Another storage may still be writing a load that is younger. */
const LOAD_MS_MAX = 3_600_000;

/** The ids of the namespaces that were being loaded or deleted when a process ended. None if they cannot be removed. */
export async function abandonedIds(backing: Backing): Promise<string[]> {
  if (!backing.stores.every(({ supports }) => supports.writes)) return [];
  const loadedBefore = backing.isSharded ? Number.POSITIVE_INFINITY : Date.now() - LOAD_MS_MAX;
  return backing.catalog.abandoned(loadedBefore, (each) => wasLoaded(backing, each));
}
