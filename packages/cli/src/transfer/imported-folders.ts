/** Lets an import bring only whole collections and queues that the store lacks, and raw keys only where they are expected. */
import { prefixed, type KvStore } from '@htkv/engine';
import { managedFolderOf, PLAIN_VALUES_FOLDER } from '@htkv/store/internal';
import type { ImportNotes, TransferEntry } from '@htkv/transfer/internal';

import { hasDataOfOpen, keysHidden, partChanged, rawWrite, unlessForbidden } from '../store/raw-writes.ts';
import { hasExpired } from './import-entries.ts';

type Batches = AsyncIterable<readonly TransferEntry[]>;

interface Folder {
  /** Whether the store lacked it. One that an earlier run began is not new. */
  readonly isNew: boolean;
  /** Whether the store lacks one of its skipped entries. */
  lacksSkipped: boolean;
}

const EXPORT_AGAIN = 'export each with its whole prefix and import all its entries, or pass --raw';

export class ImportedFolders {
  readonly #isRaw: boolean;
  readonly #skip: number;
  readonly #ordinals: ImportNotes['ordinals'];
  /** The collections and queues of the file, by their prefixes. */
  readonly #folders = new Map<string, Folder>();
  #hasRawKeys = false;
  #hasFolders = false;

  /** With `isRaw`, everything is allowed. An earlier run has imported the first `skip` entries. */
  constructor(isRaw: boolean, skip: number, { ordinals }: ImportNotes) {
    this.#ordinals = ordinals;
    this.#isRaw = isRaw;
    this.#skip = skip;
  }

  /** Whether the import has nothing but raw keys, which `db.get()` does not find. */
  get needsNote(): boolean {
    return this.#hasRawKeys && !this.#hasFolders;
  }

  /** The collections and queues that the file has reached. */
  get begun(): string[] {
    return [...this.#folders.keys()];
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
      const skipped = entries.slice(0, Math.max(0, this.#skip - read));
      const lacked = await lackedAmong(store, skipped);
      for (const entry of entries) {
        const { key, version, timestamp, isLeftOut } = entry;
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
        } else if (!(isExported && folder === PLAIN_VALUES_FOLDER)) {
          const isSkipped = read <= this.#skip;
          let known = this.#folders.get(folder);
          if (known === undefined) {
            if (!isSkipped && store !== undefined) await requireAbsent(store, folder);
            known = { isNew: !isSkipped, lacksSkipped: false };
            this.#folders.set(folder, known);
          }
          known.lacksSkipped ||= lacked.has(entry);
          if (known.lacksSkipped && !isSkipped)
            throw rawWrite(
              `the store lacks skipped entries of ${folder}, which would be incomplete`,
              `run htkvctl delete --prefix ${folder} and import all its entries, or pass --raw`,
            );
        }
      }
      yield entries;
    }
  }

  /** For a pass that writes nothing; call this after the last entry. Throws `CLI_RAW_WRITE` if ordinals are missing. */
  requireAllOrdinals(): void {
    const parts = this.#isRaw ? [] : this.#ordinals.broken;
    if (parts.length > 0)
      throw rawWrite(`the input has only a part of a collection or queue: ${parts.join(', ')}`, EXPORT_AGAIN);
  }

  /** Call this after the last entry. Removes the new folders that the file had only a part of, and throws `CLI_RAW_WRITE`. */
  async requireWhole(store: KvStore): Promise<void> {
    const parts: string[] = [];
    const broken = new Set(this.#ordinals.broken);
    for (const [prefix, { isNew }] of this.#folders) {
      if (!broken.has(prefix) && (await isUsable(store, prefix))) {
        if (!this.#ordinals.isNumbered(prefix)) await rebuildIndexes(store, prefix);
        continue;
      }
      if (isNew) await store.clear({ prefix });
      parts.push(`${prefix} (${isNew ? 'left out' : 'imported'})`);
    }
    if (parts.length === 0) return;
    throw rawWrite(
      `the input has only a part of a collection or queue: ${parts.join(', ')}. All other entries were imported`,
      EXPORT_AGAIN,
    );
  }

  #isContinued(): boolean {
    return this.#skip > 0 && [...this.#folders.values()].some(({ isNew }) => !isNew);
  }
}

/** The entries of collections and queues that the store should have, and has not. */
async function lackedAmong(
  store: KvStore | undefined,
  entries: readonly TransferEntry[],
): Promise<Set<TransferEntry>> {
  const members = entries.filter(
    ({ key, isLeftOut }) => isLeftOut !== true && managedFolderOf(key) !== undefined,
  );
  const found = members.length === 0 ? [] : await store?.hasMany(members.map(({ key }) => key));
  const now = Date.now();
  return new Set(members.filter((entry, index) => found?.[index] !== true && !hasExpired(entry, now)));
}

/** Only the application's index functions can find missing entries, so it builds the indexes again when it opens the collection. */
async function rebuildIndexes(store: KvStore, folder: string): Promise<void> {
  const { COLLECTIONS, markIndexes } = await import('@htkv/documents/internal');
  if (folder.startsWith(COLLECTIONS)) await markIndexes(prefixed(store, folder), () => true);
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
