/** Has the keys of namespaces counted again, after a salvage or a restore has lost keys of their store. */
import type { KvStore } from '@htkv/engine';
import { RECORDS } from '@htkv/sharding/internal';
import { wholeOf } from '@htkv/store/internal';

import { NamespaceCatalog, NAMES } from '../backing/catalog.ts';
import { ALL_IDS, DATA, dataOf, LOSSES, TOTALS } from '../backing/key-layout.ts';
import { OpenStore } from '../backing/open-store.ts';
import { staleCommand, Totals } from './totals.ts';

/** The lost keys of all key spaces, as text; undefined if any key may be lost. */
export type LostKeys = readonly { readonly key: string; readonly system: string | undefined }[] | undefined;

const ID = new RegExp(`${DATA}([\\da-f-]{36})/`);

/** For a storage over `store`. Resolves with the names of the namespaces that it has marked. */
export async function markTotals(store: KvStore, lost: LostKeys): Promise<string[]> {
  const backing = new OpenStore(store);
  await backing.catalog.keepLoads();
  const ids = lost && (await affectedIds(backing.catalog, lost));
  const names: string[] = [];
  for (const { name, id } of (await backing.catalog.readAll()).values()) {
    if (ids?.has(id) === false) continue;
    const space = backing.open(id);
    await space.store.commit([staleCommand(await new Totals(space).read(0))]);
    names.push(name);
  }
  return names;
}

/** For one engine of a folder, whose next opening does the rest. Resolves with false if it is none, or no namespace is affected. */
export async function markTotalsInFolder(engine: KvStore, lost: LostKeys): Promise<boolean> {
  if (!(await isInFolder(engine, lost))) return false;
  const catalog = new NamespaceCatalog(engine, 'exclusive');
  await catalog.keepLoads();
  const ids = lost === undefined ? [ALL_IDS] : [...(await affectedIds(catalog, lost))];
  await engine.system(LOSSES).putMany(ids.map((id) => [id, '']));
  return ids.length > 0;
}

/** For the engines of a folder: each namespace as a view of each of them. None if a salvage has left work to the next opening. */
export async function shardsOfNamespaces(engines: readonly KvStore[]): Promise<KvStore[][]> {
  for (const engine of engines) if ((await engine.system(LOSSES).count({ prefix: ALL_IDS })) > 0) return [];
  const text = new TextDecoder();
  const ids = new Set<string>();
  for await (const key of engines[0]!.system(nameInEngine(engines[0]!, RECORDS)).keys({ prefix: DATA })) {
    const id = ID.exec(text.decode(key))?.[1];
    if (id !== undefined) ids.add(id);
  }
  return Array.from(ids, (id) => engines.map((engine) => dataOf(engine, id)));
}

/** The keys of a namespace and its system keys all have its prefix. Its entry in the catalog has a part of its totals. */
async function affectedIds(catalog: NamespaceCatalog, lost: NonNullable<LostKeys>): Promise<Set<string>> {
  const ids = new Set(lost.flatMap(({ key }) => ID.exec(key)?.[1] ?? []));
  const entries = lost.filter(({ key }) => key.includes(NAMES));
  if (entries.length === 0) return ids;
  for (const { name, id } of (await catalog.readAll()).values())
    if (entries.some(({ key }) => key.endsWith(NAMES + name))) ids.add(id);
  return ids;
}

/** Whether it has, or had, system keys of a namespace. Keys alone could be a user's; if only they are left, opening counts anyway. */
async function isInFolder(engine: KvStore, lost: LostKeys): Promise<boolean> {
  if (lost?.some(({ system }) => system === nameInEngine(engine, RECORDS)) === true) return true;
  for (const name of [RECORDS, TOTALS])
    if ((await engine.system(nameInEngine(engine, name)).count({ prefix: DATA, limit: 1 })) > 0) return true;
  return false;
}

/** The name that an engine of a folder has for those system keys of any namespace. */
function nameInEngine(engine: KvStore, name: string): string {
  return wholeOf(dataOf(engine, crypto.randomUUID())).keys.systemName(name);
}
