/** Lets an import bring only whole collections and queues that the store lacks, and raw keys only where they are expected. */
import type { KvStore } from '@htkv/engine';
import { managedFolderOf, PLAIN_VALUES_FOLDER } from '@htkv/store/internal';
import type { TransferEntry } from '@htkv/transfer/internal';

import { hasDataOfOpen, keysHidden, partChanged, rawWrite, unlessForbidden } from '../store/raw-writes.ts';

type Batches = AsyncIterable<readonly TransferEntry[]>;

export class ImportedFolders {
  readonly #isRaw: boolean;
  readonly #skip: number;
  /** Whether the store lacked the folder, by each folder of the file. One that an earlier run began is not new. */
  readonly #isNew = new Map<string, boolean>();
  #hasRawKeys = false;
  #hasFolders = false;

  /** With `isRaw`, everything is allowed. An earlier run has imported the first `skip` entries. */
  constructor(isRaw: boolean, skip: number) {
    this.#isRaw = isRaw;
    this.#skip = skip;
  }

  /** Whether the import has nothing but raw keys, which somebody may look for with `db.get()`. */
  get needsNote(): boolean {
    return this.#hasRawKeys && !this.#hasFolders;
  }

  /** The collections and queues that the file has reached. */
  get begun(): string[] {
    return [...this.#isNew.keys()];
  }

  /** Passes the entries on. Throws `CLI_RAW_WRITE` before the first that must not be written. */
  async *track(store: KvStore | undefined, batches: Batches): Batches {
    if (this.#isRaw) {
      yield* batches;
      return;
    }
    const hadData = store !== undefined && (await hasDataOfOpen(store));
    let read = 0;
    for await (const entries of batches) {
      for (const { key, version, timestamp, isLeftOut } of entries) {
        read += 1;
        if (isLeftOut === true) continue;
        const folder = managedFolderOf(key);
        const isExported = version !== undefined && timestamp !== undefined;
        this.#hasFolders ||= folder !== undefined;
        if (folder === undefined) {
          this.#hasRawKeys ||= hadData || !isExported;
          if (isExported || read <= this.#skip) continue;
          // A continued import finds the collections that it has brought itself.
          if (hadData && !this.#isContinued()) throw keysHidden();
        } else if (!this.#isNew.has(folder) && !(isExported && folder === PLAIN_VALUES_FOLDER)) {
          if (read > this.#skip && store !== undefined) await requireAbsent(store, folder);
          this.#isNew.set(folder, read > this.#skip);
        }
      }
      yield entries;
    }
  }

  /** Call this after the last entry. Removes the new folders that the file had only a part of, and throws `CLI_RAW_WRITE`. */
  async requireWhole(store: KvStore): Promise<void> {
    const parts: string[] = [];
    for (const [prefix, isNew] of this.#isNew) {
      if (await isUsable(store, prefix)) continue;
      if (isNew) await store.clear({ prefix });
      parts.push(`${prefix} (${isNew ? 'left out' : 'imported'})`);
    }
    if (parts.length === 0) return;
    throw rawWrite(
      `the input has only a part of a collection or queue: ${parts.join(', ')}. All other entries were imported`,
      'export each with its whole prefix, or pass --raw',
    );
  }

  #isContinued(): boolean {
    return this.#skip > 0 && [...this.#isNew.values()].includes(false);
  }
}

async function requireAbsent(store: KvStore, prefix: string): Promise<void> {
  const keys = await unlessForbidden(store.keys({ prefix, limit: 1 }).toArray());
  if (keys?.length !== 0) throw partChanged(prefix);
}

async function isUsable(store: KvStore, folder: string): Promise<boolean> {
  const { QueueBrowser, QUEUES } = await import('@htkv/coordination/internal');
  if (folder.startsWith(QUEUES)) return QueueBrowser.inFolder(store, folder)?.isConsistent() ?? true;
  const { StoredCollection } = await import('@htkv/documents/internal');
  return StoredCollection.inFolder(folder)?.isConsistent(store) ?? true;
}
