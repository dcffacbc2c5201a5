/** Keeps a prefix restore from changing a part of a collection or queue, whose indexes and counts must match its entries. */
import { Buffer } from 'node:buffer';
import type { KvStore } from '@htkv/engine';
import { managedFolderOf, PLAIN_VALUES_FOLDER, unheld } from '@htkv/store/internal';

import { backupFailure } from '../base/failure.ts';
import { latin1Of } from './user-views.ts';

/** What may be the folder of a collection or queue: at the top level, or in a prefixed view. */
const FOLDER = /(?<![A-Za-z\d])(?:collections|queues)\/[^/]*\//;

interface Folder {
  /** From the start of the key, as Latin-1. */
  readonly name: string;
  readonly isInView: boolean;
  /** Whether the key is one that only a collection or queue has. */
  readonly isManaged: boolean;
}

export interface RangeToRestore {
  readonly prefix: Uint8Array;
  readonly deleteOthers: boolean;
  /** Whether the restore writes this key. */
  readonly isRestored: (key: Uint8Array) => Promise<boolean>;
}

/**
 * Resolves with a test for the keys of the collections and queues that the restore replaces; undefined if there are none. Rejects
 * with `BACKUP_PARTIAL_RANGE`. O(keys with the prefix).
 */
export async function replacedFolders(
  source: KvStore,
  target: KvStore,
  { prefix, deleteOthers, isRestored }: RangeToRestore,
): Promise<((key: Uint8Array) => boolean) | undefined> {
  await requireOutsideFolders([source, target], prefix);
  if (deleteOthers) return undefined;
  const [managed, mixed] = [new Set<string>(), new Set<string>()];
  for await (const key of source.keys({ prefix })) {
    const folder = folderOf(key);
    if (folder?.isManaged === true) managed.add(folder.name);
  }
  // An empty collection or queue may have no key at all, so one that only the target has is replaced too.
  for await (const key of unheld(target.keys({ prefix }))) {
    const folder = folderOf(key);
    if (folder === undefined) continue;
    if (folder.isManaged) managed.add(folder.name);
    if (folder.isInView && !(await isRestored(key))) mixed.add(folder.name);
  }
  // Below another prefix, these may be the application's own keys, which are not deleted on a guess.
  const doubtful = [...mixed].find((name) => managed.has(name));
  if (doubtful !== undefined)
    throw partial(doubtful, 'pass deleteOthers (--delete-others) to delete its newer keys too');
  return managed.size === 0 ? undefined : (key) => managed.has(folderOf(key)?.name ?? '');
}

async function requireOutsideFolders(stores: readonly KvStore[], prefix: Uint8Array): Promise<void> {
  const name = folderOf(prefix)?.name;
  if (name === undefined || name.length === prefix.length) return;
  for (const store of stores)
    for await (const key of unheld(store.keys({ prefix: prefix.subarray(0, name.length) })))
      if (folderOf(key)?.isManaged === true)
        throw partial(name, 'restore that whole prefix, or restore into a new directory and copy from there');
}

/** Plain values have no indexes, so they can be restored one by one. */
function folderOf(key: Uint8Array): Folder | undefined {
  const text = latin1Of(key);
  const match = FOLDER.exec(text);
  if (match === null || match[0] === PLAIN_VALUES_FOLDER) return undefined;
  return {
    name: text.slice(0, match.index + match[0].length),
    isInView: match.index > 0,
    isManaged: managedFolderOf(key.subarray(match.index)) !== undefined,
  };
}

function partial(name: string, remedy: string): Error {
  const folder = Buffer.from(name, 'latin1').toString();
  return backupFailure(
    'BACKUP_PARTIAL_RANGE',
    `nothing was restored, because the collection or queue ${folder} can only be restored as a whole; ${remedy}`,
  );
}
