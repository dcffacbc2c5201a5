/** Tracks the collections and queues that an import writes to. Only a whole one that the store did not have needs no warning. */
import type { KvStore } from '@htkv/engine';
import { managedFolderOf } from '@htkv/store/internal';
import type { TransferEntry } from '@htkv/transfer/internal';

import { hasDocuments, unlessForbidden } from '../store/raw-writes.ts';

type Batches = AsyncIterable<readonly TransferEntry[]>;

/**
 * The keys of an import that `db.get()` and collections do not see. They are `expected` if there are none, or if an export brings
 * them along with its database, or to a store without one. Others go `alone` into such a store, or `beside` values and collections.
 */
export type RawKeys = 'expected' | 'alone' | 'beside';

export class ImportedFolders {
  /** The folders that need a warning. */
  readonly suspect: Set<string> = new Set();
  readonly #new: string[] = [];
  #rawKeys: RawKeys = 'expected';
  #hasFolders = false;

  get rawKeys(): RawKeys {
    return this.#hasFolders ? 'expected' : this.#rawKeys;
  }

  /** Passes the entries on, and looks at each folder before its first entry is written. */
  async *track(store: KvStore | undefined, batches: Batches): Batches {
    const hadDocuments = store !== undefined && (await hasDocuments(store));
    for await (const entries of batches) {
      for (const { key, version, timestamp, isLeftOut } of entries) {
        if (isLeftOut === true) continue;
        const prefix = managedFolderOf(key);
        if (prefix !== undefined) this.#hasFolders = true;
        else if (hadDocuments) this.#rawKeys = 'beside';
        else if (version === undefined || timestamp === undefined) this.#rawKeys = 'alone';
        if (prefix === undefined || this.suspect.has(prefix)) continue;
        this.suspect.add(prefix);
        const keys =
          store === undefined ? [] : await unlessForbidden(store.keys({ prefix, limit: 1 }).toArray());
        if (keys?.length === 0) this.#new.push(prefix);
      }
      yield entries;
    }
  }

  /** Call this after the last entry. A dry run has written nothing to check, and passes no store. */
  async acceptNew(store?: KvStore): Promise<void> {
    for (const folder of this.#new) {
      // A failed check must not fail an import that has succeeded.
      if (store === undefined || (await isUsable(store, folder).catch(() => false)))
        this.suspect.delete(folder);
    }
  }
}

async function isUsable(store: KvStore, folder: string): Promise<boolean> {
  const { QueueBrowser, QUEUES } = await import('@htkv/coordination/internal');
  if (folder.startsWith(QUEUES)) return QueueBrowser.inFolder(store, folder)?.isConsistent() ?? true;
  const { StoredCollection } = await import('@htkv/documents/internal');
  return StoredCollection.inFolder(folder)?.isConsistent(store) ?? true;
}
