/**
 * Namespaces, each with its own keys, limits and snapshots, over a folder of engines or over one open store. What a call has
 * written is on disk when it resolves; snapshots are for copying, and for going back.
 */
import type { ShardedStore } from '@htkv/sharding';

import type { AutosaveState } from '../autosave/autosave-tasks.ts';
import { Autosaves } from '../autosave/autosaves.ts';
import type { Backing } from '../backing/backing.ts';
import { Catalog, type CatalogEntry } from '../backing/catalog.ts';
import { EngineFolder } from '../backing/engine-folder.ts';
import { OpenStore } from '../backing/open-store.ts';
import { checkLoadOptions, checkNoOptions, type LoadOptions } from '../base/call-options.ts';
import {
  autosaveNotFound,
  namespaceExists,
  namespaceNotFound,
  noSnapshotDir,
  notSharded,
  storageClosed,
  tooManyNamespaces,
} from '../base/failure.ts';
import { checkName, checkNamespaceConfig, type NamespaceConfig } from '../base/namespace-config.ts';
import { Namespace } from '../namespace/namespace.ts';
import { Totals, type NamespaceStats } from '../namespace/totals.ts';
import { valueSizesOf } from '../namespace/value-sizes.ts';
import {
  checkNamespaceAutosave,
  checkStorageOptions,
  type NamespaceAutosave,
  type StorageOptions,
} from '../settings/storage-options.ts';
import { loadNamespaces } from '../snapshots/load-namespaces.ts';
import { encodeNamespaces, type SavedNamespace } from '../snapshots/namespace-snapshot.ts';
import { checkSaved, chooseOne, type ChosenNames } from '../snapshots/saved-choice.ts';
import { showNamespaces } from '../snapshots/show-namespaces.ts';
import { SnapshotFiles } from '../snapshots/snapshot-files.ts';

const DEFAULT_SHARDS = 4;

interface OpenNamespace {
  entry: CatalogEntry;
  readonly store: ShardedStore;
  readonly totals: Totals;
  readonly handle: Namespace;
}

export class StorageManager {
  readonly #backing: Backing;
  readonly #catalog: Catalog;
  readonly #files: SnapshotFiles;
  readonly #options: StorageOptions;
  readonly #namespaces = new Map<string, OpenNamespace>();
  readonly #autosaves: Autosaves;
  /** Calls that write the catalog run one after the other. */
  #turn: Promise<unknown> = Promise.resolve();
  readonly #saving = new Set<Promise<void>>();
  #isClosed = false;
  #closing: Promise<void> | undefined;

  private constructor(backing: Backing, options: StorageOptions) {
    this.#backing = backing;
    this.#catalog = new Catalog(backing.catalog);
    this.#files = new SnapshotFiles(options.snapshotDir);
    this.#options = options;
    this.#autosaves = new Autosaves(this, this.#files, options);
  }

  static async open(options: StorageOptions): Promise<StorageManager> {
    checkStorageOptions(options);
    const { dataDir, store, engine } = options;
    const backing = store === undefined ? await EngineFolder.open(dataDir!, engine) : new OpenStore(store);
    const storage = new StorageManager(backing, options);
    try {
      await storage.#load();
    } catch (error) {
      await backing.close();
      throw error;
    }
    await storage.#files.removeAbandoned(Date.now());
    await storage.startMissingAutosaveTasks();
    return storage;
  }

  /** Creates an empty namespace. Rejects with `NAMESPACES_EXISTS` or `NAMESPACES_TOO_MANY`. */
  async createNamespace(name: string, config: Partial<NamespaceConfig> = {}): Promise<Namespace> {
    checkNoOptions(arguments[2], 'createNamespace');
    checkName(name);
    const checked = checkNamespaceConfig(config, this.#defaults);
    if (!this.#backing.isSharded && checked.shardCount !== 1) throw notSharded();
    return this.#serially(async () => {
      this.#requireCanAdd([name]);
      const entry = { id: crypto.randomUUID(), config: checked };
      const store = await this.#backing.open(entry.id, checked.shardCount);
      await this.#catalog.write([[name, entry]]);
      const handle = this.#add(name, { ...entry, stats: { keyCount: 0, totalSize: 0 } }, store);
      await this.#autosaves.restart(name);
      return handle;
    });
  }

  /** The namespace of that name. Throws `NAMESPACES_NOT_FOUND`. */
  namespace(name: string): Namespace {
    checkNoOptions(arguments[1], 'namespace');
    return this.#required(name).handle;
  }

  listNamespaces(): string[] {
    checkNoOptions(arguments[0], 'listNamespaces');
    this.#requireOpen();
    return [...this.#namespaces.keys()].toSorted();
  }

  /** Deletes a namespace with all its keys, and ends its autosave. Rejects with `NAMESPACES_NOT_FOUND`. */
  async deleteNamespace(name: string): Promise<void> {
    checkNoOptions(arguments[1], 'deleteNamespace');
    await this.#serially(async () => {
      const deleted = this.#required(name);
      await this.#autosaves.stop(name);
      this.#namespaces.delete(name);
      await this.#catalog.delete(name);
      await this.#discard(deleted);
    });
  }

  /** The `stats` of each namespace, by name. */
  async stats(): Promise<Record<string, NamespaceStats>> {
    checkNoOptions(arguments[0], 'stats');
    const all = this.listNamespaces().map(
      async (name) => [name, await this.namespace(name).stats()] as const,
    );
    return Object.fromEntries(await Promise.all(all));
  }

  /** Saves all namespaces, as they are at one moment, into a file of `snapshotDir`. */
  async saveAll(filename: string): Promise<void> {
    checkNoOptions(arguments[1], 'saveAll');
    await this.#save(filename, this.listNamespaces());
  }

  async saveNamespace(name: string, filename: string): Promise<void> {
    checkNoOptions(arguments[2], 'saveNamespace');
    await this.#save(filename, [name]);
  }

  /**
   * Makes a namespace from one of a file, and resolves with its name, which is the saved one unless given.
   * Rejects with `NAMESPACES_SNAPSHOT_NOT_FOUND`, `NAMESPACES_SNAPSHOT_DAMAGED`, `NAMESPACES_NOT_FOUND` if
   * the file lacks it, `NAMESPACES_EXISTS` or `NAMESPACES_TOO_MANY`; then nothing has changed. The object of
   * a namespace that was replaced behaves like that of a deleted one.
   */
  async loadNamespace(filename: string, name?: string, options?: LoadOptions): Promise<string> {
    if (name !== undefined) checkName(name);
    const load = checkLoadOptions(options);
    const names = await this.#loadFile(
      filename,
      (saved, path) => chooseOne(saved, name, load, path),
      load.replace,
    );
    return names[0]!;
  }

  /**
   * Loads all namespaces of a file, or none, and resolves with their names. Rejects with
   * `NAMESPACES_SNAPSHOT_NOT_FOUND`, `NAMESPACES_SNAPSHOT_DAMAGED`, `NAMESPACES_EXISTS` or
   * `NAMESPACES_TOO_MANY`; then nothing has changed.
   */
  async loadAll(filename: string): Promise<string[]> {
    checkNoOptions(arguments[1], 'loadAll');
    return this.#loadFile(filename, (saved) => saved.map(({ name }) => name));
  }

  /** Saves a namespace regularly until the storage is closed, replacing its previous autosave. */
  async addNamespaceAutosaveTask(autosave: NamespaceAutosave): Promise<void> {
    checkNamespaceAutosave(autosave);
    const { namespaceName } = autosave;
    this.#required(namespaceName);
    if (this.#options.snapshotDir === undefined) throw noSnapshotDir();
    this.#autosaves.configure(autosave);
    await this.#autosaves.restart(namespaceName);
  }

  /**
   * Starts the configured autosave of a namespace. Rejects with `NAMESPACES_AUTOSAVE_EXISTS`, or
   * `NAMESPACES_AUTOSAVE_NOT_FOUND` if none is configured.
   */
  async startNamespaceAutosaveTask(name: string): Promise<void> {
    this.#required(name);
    await this.#autosaves.start(name);
  }

  /** Starts every configured task that does not run, for the namespaces that there are. */
  async startMissingAutosaveTasks(): Promise<void> {
    this.#requireOpen();
    await this.#autosaves.startMissing(this.#namespaces.keys());
  }

  /** The running tasks, each with the time of the last snapshot and why the last attempt failed. */
  listRunningAutosaveTasks(): {
    manager: AutosaveState | undefined;
    namespaces: Record<string, AutosaveState>;
  } {
    return this.#autosaves.running(this.listNamespaces());
  }

  /** Stops the autosave of a namespace. Rejects with `NAMESPACES_AUTOSAVE_NOT_FOUND` if it does not run. */
  async stopNamespaceAutosave(name: string): Promise<void> {
    if (!(await this.#autosaves.stop(name))) throw autosaveNotFound(name);
  }

  async stopManagerAutosave(): Promise<void> {
    await this.#autosaves.stopManager();
  }

  /** Ends all tasks, and closes the engines of `dataDir`. Every call resolves when that is done. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#isClosed = true;
    await this.#autosaves.stopAll();
    await Promise.allSettled([this.#turn, ...this.#saving]);
    try {
      const closing = Array.from(this.#namespaces, async ([name, { entry, totals }]) => {
        return [name, { ...entry, stats: await totals.final() }] as const;
      });
      const entries = await Promise.all(closing);
      for (const { store } of this.#namespaces.values()) {
        // The totals must not be on disk before the keys are.
        await store.flush();
        await store.close();
      }
      await this.#catalog.write(entries);
    } finally {
      await this.#backing.close();
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  get #defaults(): NamespaceConfig {
    return { maxKeys: 0, maxValueSize: 0, shardCount: this.#backing.isSharded ? DEFAULT_SHARDS : 1 };
  }

  /** Opens all namespaces, and removes keys of those that were being made or deleted when the process ended. */
  async #load(): Promise<void> {
    const found = await this.#catalog.read();
    const known = new Set(Array.from(found.values(), ({ id }) => id));
    for (const id of await this.#backing.ids()) if (!known.has(id)) await this.#backing.clear(id);
    // Drops the saved totals, which the next write makes stale.
    const counted = [...found].filter(([, { stats }]) => stats !== undefined);
    await this.#catalog.write(counted.map(([name, { id, config }]) => [name, { id, config }]));
    for (const [name, entry] of found) {
      this.#add(name, entry, await this.#backing.open(entry.id, 1));
    }
  }

  #add(name: string, { id, config: saved, stats }: CatalogEntry, store: ShardedStore): Namespace {
    // After a crash while it was resized, a store has another number of shards than was saved.
    const config = { ...saved, shardCount: store.shardCount };
    const requireOpen = (): void => {
      if (this.#required(name).store !== store) throw namespaceNotFound(name);
    };
    const sizes = valueSizesOf(store, this.#backing.sizesOf?.(id));
    const totals = new Totals(store, sizes, stats);
    const handle = new Namespace(name, {
      store,
      config,
      sizes,
      totals,
      isSharded: this.#backing.isSharded,
      // Serialised with deleting and replacing: a late write would give the name back to keys that are gone.
      saveConfig: (changed: NamespaceConfig) =>
        this.#serially(async () => {
          requireOpen();
          const entry = { id, config: changed };
          await this.#catalog.write([[name, entry]]);
          this.#namespaces.get(name)!.entry = entry;
        }),
      requireOpen,
    });
    this.#namespaces.set(name, { entry: { id, config }, store, totals, handle });
    return handle;
  }

  async #save(filename: string, names: readonly string[]): Promise<void> {
    const open = names.map((name) => this.#required(name));
    this.#files.pathOf(filename);
    const saving = this.#write(filename, open).finally(() => this.#saving.delete(saving));
    this.#saving.add(saving);
    await saving;
  }

  async #write(filename: string, open: readonly OpenNamespace[]): Promise<void> {
    const shown = await showNamespaces(open.map(({ store }) => store));
    try {
      const sources = open.map(({ handle: { name, config } }, index) => {
        return { name, config, entries: () => shown.entries[index]! };
      });
      await this.#files.write(filename, encodeNamespaces(sources, Date.now()));
    } finally {
      shown[Symbol.dispose]();
    }
  }

  async #loadFile(
    filename: string,
    choose: (saved: readonly SavedNamespace[], path: string) => ChosenNames,
    replace = false,
  ): Promise<string[]> {
    return this.#serially(async () => {
      const path = this.#files.pathOf(filename);
      const loaded = await loadNamespaces(this.#backing, this.#files.read(filename), path, (saved) => {
        const names = choose(saved, path);
        const chosen = names.filter((name) => name !== undefined);
        this.#requireCanAdd(chosen.filter((name) => !replace || !this.#namespaces.has(name)));
        return names.map((name, number) => {
          if (name === undefined) return undefined;
          const checked = checkSaved(saved[number]!.config, this.#defaults, path);
          const shardCount = this.#backing.isSharded ? checked.shardCount : 1;
          return { name, config: { ...checked, shardCount }, id: crypto.randomUUID() };
        });
      });
      // This one commit moves a name from the old keys to the new. After a crash, opening removes those without a name.
      await this.#catalog.write(loaded.map(({ name, entry: { id, config } }) => [name, { id, config }]));
      for (const { name, entry, store } of loaded) {
        const replaced = this.#namespaces.get(name);
        this.#add(name, entry, store);
        if (replaced === undefined) await this.#autosaves.restart(name);
        // A failure is ignored: the load has succeeded, and the next opening removes the old keys.
        else await this.#discard(replaced).catch(() => undefined);
      }
      return loaded.map(({ name }) => name);
    });
  }

  async #discard({ entry, store }: OpenNamespace): Promise<void> {
    await store.close();
    await this.#backing.clear(entry.id);
  }

  async #serially<Result>(call: () => Promise<Result>): Promise<Result> {
    this.#requireOpen();
    const before = this.#turn;
    const turn = (async () => {
      await before.catch(() => undefined);
      this.#requireOpen();
      return call();
    })();
    this.#turn = turn;
    return turn;
  }

  #requireCanAdd(names: readonly string[]): void {
    const { maxNamespaces = 0 } = this.#options;
    const taken = names.find((name, index) => this.#namespaces.has(name) || names.indexOf(name) !== index);
    if (taken !== undefined) throw namespaceExists(taken);
    if (maxNamespaces > 0 && names.length > 0 && this.#namespaces.size + names.length > maxNamespaces) {
      throw tooManyNamespaces(maxNamespaces);
    }
  }

  #required(name: string): OpenNamespace {
    this.#requireOpen();
    const found = this.#namespaces.get(name);
    if (found === undefined) throw namespaceNotFound(name);
    return found;
  }

  /** Throws `NAMESPACES_CLOSED`. */
  #requireOpen(): void {
    if (this.#isClosed) throw storageClosed();
  }
}
