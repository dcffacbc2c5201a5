/** Refuses a `put`, `delete` or `import` that would bypass a collection or a queue, or write keys that `open` does not show. */
import { Option } from 'commander';
import { CodedError, errorCode, type KvStore, type RangeOptions } from '@htkv/engine';
import { catchDamage } from '@htkv/engine/internal';
import { managedFolderOf, PLAIN_VALUES_FOLDER } from '@htkv/store/internal';

import { isWithin } from '../arguments/range-options.ts';

export interface RawOption {
  readonly raw?: boolean;
}

export const RAW_KEYS_NOTE: string =
  'note: this command writes raw keys, which db.get() and collections do not see; ' +
  'read them with db.store, or load the data in your application (see docs/recipes/import.md)';

/** An application may keep raw keys of its own below `collections/` or `queues/`. */
const KEYS_EXAMINED = 100;

export function rawOption(): Option {
  return new Option('--raw', 'change raw keys even if the store has values, collections or queues of open()');
}

/** Whether the store has plain values, collections or queues, as far as its token may see. */
export async function hasDataOfOpen(
  store: KvStore,
  prefixes: readonly string[] = [PLAIN_VALUES_FOLDER, 'collections/', 'queues/'],
): Promise<boolean> {
  if (!store.supports.ranges) return false;
  for (const prefix of prefixes) {
    // Damage must not prevent the writes that repair it.
    const keys = await catchDamage(
      () => unlessForbidden(store.keys({ prefix, limit: KEYS_EXAMINED }).toArray()),
      () => undefined,
    );
    if (keys?.some((key) => managedFolderOf(key) !== undefined) === true) return true;
  }
  return false;
}

/** Throws `CLI_RAW_WRITE` unless the store is one of raw keys, and stays so with `key`. */
export async function requireRawStore(store: KvStore, key?: Uint8Array): Promise<void> {
  const folder = key && managedFolderOf(key);
  if (folder !== undefined) throw partChanged(folder);
  if (await hasDataOfOpen(store)) throw keysHidden();
}

/** The collections and queues of which `range` has some keys but not all. Those can only be at its two ends. */
export async function foldersCutBy(store: KvStore, range: RangeOptions): Promise<string[]> {
  const cut: string[] = [];
  for (const prefix of new Set((await endsOf(store, range)).flatMap((key) => managedFolderOf(key) ?? []))) {
    const ends = await unlessForbidden(endsOf(store, { prefix }));
    if (ends?.every((key) => isWithin(range, key)) !== true) cut.push(prefix);
  }
  return cut;
}

export function keysHidden(): CodedError {
  return rawWrite(
    'the store has data of open(), and this command changes raw keys, which db.get() and collections do not see',
    'change the data in your application (see docs/recipes/import.md), or pass --raw for the keys of db.store',
  );
}

export function partChanged(folder: string): CodedError {
  const [holds, instead] = folder.startsWith('queues/')
    ? ['a queue, whose counts a raw change would bypass', 'use htkvctl queue']
    : folder === PLAIN_VALUES_FOLDER
      ? ['the values of db.put(), whose encoding a raw change would bypass', 'use your application']
      : ['a collection, whose indexes a raw change would bypass', 'use your application'];
  return rawWrite(
    `${folder} holds ${holds}`,
    `${instead}, replace all of it after htkvctl delete --prefix ${folder}, or pass --raw`,
  );
}

export function rawWrite(problem: string, remedy: string): CodedError {
  return new CodedError('CLI_RAW_WRITE', `${problem}; ${remedy}`);
}

/** A token may cover only a part of a folder. */
export function unlessForbidden<Result>(read: Result | Promise<Result>): Promise<Result | undefined> {
  return Promise.resolve(read).catch((error: unknown) => {
    if (errorCode(error) !== 'SERVER_FORBIDDEN') throw error;
    return undefined;
  });
}

async function endsOf(store: KvStore, range: RangeOptions): Promise<Uint8Array[]> {
  const first = await store.keys({ ...range, limit: 1 }).toArray();
  return [...first, ...(await store.keys({ ...range, limit: 1, reverse: true }).toArray())];
}
