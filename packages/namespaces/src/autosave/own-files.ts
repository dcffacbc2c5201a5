/**
 * Tells the snapshot files of a storage from those of another, which an autosave must neither replace nor prune. A file is its own
 * if it names the storage or one of its namespaces, or if the storage has loaded that file or a later one of the same origin.
 */
import { errorCode } from '@htkv/state';

import type { CatalogEntry, Listed, Loaded, NamespaceCatalog } from '../backing/catalog.ts';
import { isUnreadableKey, orDamage } from '../base/damage.ts';
import { loadedOf, readHeaders, type SavedHeader } from '../snapshots/namespace-snapshot.ts';
import type { SnapshotFiles } from '../snapshots/snapshot-files.ts';

interface Identity {
  readonly id: string;
  /** Whether the storage already had namespaces, and so may have files of 0.9.0 or earlier, which name no origin. */
  readonly isUpgraded: boolean;
}

const IDENTITY = 'autosave/identity';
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

  constructor(catalog: NamespaceCatalog, files: SnapshotFiles) {
    this.#catalog = catalog;
    this.#files = files;
  }

  /** Undefined until the storage has had an autosave. */
  get storageId(): string | undefined {
    return this.#identity?.id;
  }

  /** A storage in memory continues the one that has saved its `onlyCopy`. */
  async open(isInMemory: boolean, onlyCopy: string | undefined): Promise<void> {
    this.#hadNamespaces = this.#catalog.names.length > 0;
    if (!isInMemory) return void (this.#identity = await this.#readIdentity());
    const saved = onlyCopy === undefined ? undefined : (await this.#headersOf(onlyCopy))[0]?.storage;
    const id = saved?.startsWith(IN_MEMORY) === true ? saved : IN_MEMORY + crypto.randomUUID();
    this.#identity = { id, isUpgraded: false };
  }

  /** Stores an identity unless there is one, so that opening without an autosave writes nothing. */
  async identify(): Promise<void> {
    const { records } = this.#catalog;
    if (this.#identity !== undefined || !records.supports.writes) return;
    const value = JSON.stringify({
      id: crypto.randomUUID(),
      isUpgraded: this.#hadNamespaces,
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

  /** True also if there is no such file. `loading` are about to get their names. */
  async has(filename: string, loading: readonly CatalogEntry[] = []): Promise<boolean> {
    const headers = await this.#headersOf(filename).catch((error: unknown) => {
      if (errorCode(error) !== 'NAMESPACES_SNAPSHOT_DAMAGED') throw error;
    });
    if (headers === undefined) return false;
    for (const header of headers) if (await this.#hasSaved(header)) return true;
    for (const header of headers) {
      const { name } = header;
      const stored = (await this.#listed(name))?.loaded;
      if (stored !== undefined) this.#loaded.set(name, stored);
      const loaded = loading.find((entry) => entry.name === name)?.loaded ?? this.#loaded.get(name);
      if (loaded?.origin !== loadedOf(header).origin || loaded.savedAt < header.savedAt) return false;
    }
    return true;
  }

  async #hasSaved({ name, id, storage }: SavedHeader): Promise<boolean> {
    if (storage !== undefined && storage === this.storageId) return true;
    if (id !== undefined && this.unnamed.has(id)) return true;
    const listed = await this.#listed(name);
    if (listed === undefined) return false;
    return id === undefined ? (this.#identity?.isUpgraded ?? this.#hadNamespaces) : id === listed.id;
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
