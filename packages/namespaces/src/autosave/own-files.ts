/**
 * Tells the snapshot files of a storage from those of another, which an autosave must neither replace nor prune. A file is its own
 * if the storage has saved it, or has loaded that file or a later one of the same origin. A copy of the storage has the same ids, so
 * a
 * directory records its place, and each save first records a serial number, which a copy lacks if it was made before.
 */
import { realpath, stat } from 'node:fs/promises';
import { hostname } from 'node:os';
import { CodedError, errorCode } from '@htkv/state';
import type { KvStore } from '@htkv/store';
import { backendOf, hasMembers, isPrefixedView, type OffloadingStore } from '@htkv/store/internal';

import type { CatalogEntry, Listed, Loaded, NamespaceCatalog } from '../backing/catalog.ts';
import { isUnreadableKey, orDamage } from '../base/damage.ts';
import { loadedOf, readHeaders, type SavedHeader } from '../snapshots/namespace-snapshot.ts';
import type { SnapshotFiles } from '../snapshots/snapshot-files.ts';

interface Identity {
  readonly id: string;
  /** Whether the storage already had namespaces, and so may have files of 0.9.0 or earlier, which name no origin. */
  readonly isUpgraded: boolean;
  readonly place?: Place | undefined;
}

/** A directory keeps its inode when it is renamed or mounted elsewhere, and its path when it is restored. A copy keeps neither. */
interface Place {
  readonly inode: string;
  /** With the name of the host. */
  readonly path: string;
}

const IDENTITY = 'autosave/identity';
const SERIALS = 'autosave/serial/';
const IN_MEMORY = 'memory-';

export class OwnFiles {
  /** The ids of the namespaces whose names are lost. */
  readonly unnamed: Set<string> = new Set();
  readonly #catalog: NamespaceCatalog;
  readonly #files: SnapshotFiles;
  /** By name. It outlasts a namespace that is deleted before the first save. */
  readonly #loaded = new Map<string, Loaded>();
  #identity: Identity | undefined;
  #hadNamespaces = false;
  #place: Place | undefined;
  /** Set while the stored identity names another place. */
  #hasMoved = false;

  constructor(catalog: NamespaceCatalog, files: SnapshotFiles) {
    this.#catalog = catalog;
    this.#files = files;
  }

  /** A storage in memory continues the one that has saved its `onlyCopy`. */
  async open(isInMemory: boolean, onlyCopy: string | undefined, dataDir: string | undefined): Promise<void> {
    this.#hadNamespaces = this.#catalog.names.length > 0;
    if (!isInMemory) return this.#openStored(dataDir);
    const saved = onlyCopy === undefined ? undefined : (await this.#headersOf(onlyCopy))[0]?.storage;
    const id = saved?.startsWith(IN_MEMORY) === true ? saved : IN_MEMORY + crypto.randomUUID();
    this.#identity = { id, isUpgraded: false };
  }

  /** Stores an identity unless there is one, so that opening without an autosave writes nothing. */
  async identify(): Promise<void> {
    const { records } = this.#catalog;
    if (!records.supports.writes) return;
    if (this.#hasMoved) {
      const value = JSON.stringify(this.#identity);
      await records.commit([{ type: 'set', key: IDENTITY, value }], { durability: 'disk', freesRoom: true });
      this.#hasMoved = false;
    }
    if (this.#identity !== undefined) return;
    const value = JSON.stringify({
      id: crypto.randomUUID(),
      isUpgraded: this.#hadNamespaces,
      place: this.#place,
    } satisfies Identity);
    // Another process may be first. A damaged record leaves the ids of the namespaces to go by.
    await orDamage(() =>
      records.commit([{ type: 'set', key: IDENTITY, value }], {
        conditions: [{ key: IDENTITY, version: undefined }],
        durability: 'disk',
        freesRoom: true,
      }),
    );
    this.#identity = await this.#readIdentity();
  }

  /** Resolves with the origin that the file must name. It has none until the storage has had an autosave. */
  async beginSave(filename: string): Promise<Pick<SavedHeader, 'storage' | 'serial'>> {
    const storage = this.#identity?.id;
    if (storage === undefined || storage.startsWith(IN_MEMORY)) return { storage };
    const key = SERIALS + filename;
    for (;;) {
      const last = await this.#serialOf(filename);
      // The time keeps the numbers of two copies apart.
      const serial = Math.max(Date.now(), (last?.serial ?? 0) + 1);
      try {
        await this.#catalog.records.commit([{ type: 'set', key, value: String(serial) }], {
          conditions: last === undefined ? [] : [{ key, version: last.version }],
          durability: 'disk',
          freesRoom: true,
        });
      } catch (error) {
        // A store that cannot be written must still be saved.
        if (!(error instanceof CodedError)) throw error;
        return { storage, serial: last?.serial ?? 0 };
      }
      // Another process may have been first.
      const stored = (await this.#serialOf(filename))?.serial ?? serial;
      if (stored >= serial) return { storage, serial };
    }
  }

  /** Drops the records of files that were removed. Never rejects: one that stays only wastes space. */
  async forget(filenames: readonly string[]): Promise<void> {
    if (filenames.length === 0 || this.#identity?.id.startsWith(IN_MEMORY) !== false) return;
    const deletes = filenames.map((name) => ({ type: 'delete' as const, key: SERIALS + name }));
    await this.#catalog.records.commit(deletes).catch(() => undefined);
  }

  /** True also if there is no such file. `loading` are about to get their names. */
  async has(filename: string, loading: readonly CatalogEntry[] = []): Promise<boolean> {
    const headers = await this.#headersOf(filename).catch((error: unknown) => {
      if (errorCode(error) !== 'NAMESPACES_SNAPSHOT_DAMAGED') throw error;
    });
    if (headers === undefined) return false;
    for (const header of headers) if (await this.#hasSaved(filename, header)) return true;
    for (const header of headers) {
      const { name } = header;
      const stored = (await this.#listed(name))?.loaded;
      if (stored !== undefined) this.#loaded.set(name, stored);
      const loaded = loading.find((entry) => entry.name === name)?.loaded ?? this.#loaded.get(name);
      if (loaded?.origin !== loadedOf(header).origin || loaded.savedAt < header.savedAt) return false;
    }
    return true;
  }

  async #openStored(dataDir: string | undefined): Promise<void> {
    const stored = (this.#identity = await this.#readIdentity());
    const place = (this.#place = dataDir === undefined ? undefined : await placeOf(dataDir));
    if (stored === undefined || place === undefined) return;
    const [hasInode, hasPath] = [stored.place?.inode === place.inode, stored.place?.path === place.path];
    const isCopy = stored.place !== undefined && !hasInode && !hasPath;
    this.#identity = isCopy ? { id: crypto.randomUUID(), isUpgraded: false, place } : { ...stored, place };
    this.#hasMoved = !hasInode || !hasPath;
  }

  async #hasSaved(filename: string, { name, id, storage, serial }: SavedHeader): Promise<boolean> {
    if (id !== undefined && this.unnamed.has(id)) return true;
    const isOwnId = storage !== undefined && storage === this.#identity?.id;
    if (serial !== undefined) {
      const last = await this.#serialOf(filename);
      if (last !== undefined && serial > last.serial) return false;
      if (this.#identity !== undefined) return isOwnId;
    }
    if (isOwnId) return true;
    const listed = await this.#listed(name);
    if (listed === undefined) return false;
    return id === undefined ? (this.#identity?.isUpgraded ?? this.#hadNamespaces) : id === listed.id;
  }

  /** Undefined if the record is damaged. */
  async #serialOf(filename: string): Promise<{ serial: number; version: number | undefined } | undefined> {
    const entry = await orDamage(() => this.#catalog.records.getEntry(SERIALS + filename));
    if (isUnreadableKey(entry)) return undefined;
    return { serial: Number(new TextDecoder().decode(entry?.value)), version: entry?.version };
  }

  async #listed(name: string): Promise<Listed | undefined> {
    const listed = await orDamage(() => this.#catalog.read(name));
    return isUnreadableKey(listed) ? undefined : listed;
  }

  async #headersOf(filename: string): Promise<readonly SavedHeader[]> {
    try {
      return await readHeaders(this.#files.read(filename), this.#files.pathOf(filename));
    } catch (error) {
      if (errorCode(error) !== 'NAMESPACES_SNAPSHOT_NOT_FOUND') throw error;
      return [];
    }
  }

  async #readIdentity(): Promise<Identity | undefined> {
    const bytes = await orDamage(() => this.#catalog.records.get(IDENTITY));
    if (bytes === undefined || isUnreadableKey(bytes)) return undefined;
    return JSON.parse(new TextDecoder().decode(bytes)) as Identity;
  }
}

/** Undefined for a store that has none, or that several directories share, as in a cluster. */
export function directoryOf(store: KvStore): string | undefined {
  if (isPrefixedView(store)) return directoryOf(store.whole.store);
  return hasMembers<OffloadingStore>(store, 'below') ? directoryOf(store.below) : backendOf(store).directory;
}

/** Undefined if the directory is not in the machine's file system, as with a simulated one. */
async function placeOf(directory: string): Promise<Place | undefined> {
  try {
    const { ino } = await stat(directory, { bigint: true });
    return { inode: String(ino), path: `${hostname()}:${await realpath(directory)}` };
  } catch (error) {
    if (errorCode(error) !== 'ENOENT') throw error;
    return undefined;
  }
}
