/**
 * Namespaces, each with its own keys, limits and snapshots, over a folder of engines or over one open store. What a call has
 * written is on disk when it resolves; snapshots are for copying, and for going back.
 */
import type { KvStore } from '@htkv/engine';
import { checkKnownOptions } from '@htkv/store';
import { errorCode } from '@htkv/state';
import { nextAttempt, type EngineOwner } from '@htkv/store/internal';

import type { AutosaveState } from '../autosave/autosave-tasks.ts';
import { Autosaves } from '../autosave/autosaves.ts';
import { OnlyCopy } from '../autosave/only-copy.ts';
import { directoryOf, OwnFiles } from '../autosave/own-files.ts';
import type { Backing, Space } from '../backing/backing.ts';
import type { NamespaceCatalog, CatalogEntry, Listed } from '../backing/catalog.ts';
import {
  abandonedIds,
  claimUnnamed,
  describeUnnamed,
  unnamedIds,
  warnOfUnnamed,
  type UnnamedNamespace,
} from '../backing/unnamed.ts';
import { checkLoadOptions, checkNoOptions, type LoadOptions } from '../base/call-options.ts';
import { isUnreadableKey, orDamage, warnOfDamage } from '../base/damage.ts';
import {
  autosaveNotFound,
  catalogReadOnly,
  loadAbandoned,
  lostStore,
  namespaceExists,
  namespaceNotFound,
  noSnapshotDir,
  notSharded,
  storageClosed,
  uncertainSnapshot,
  unnamedNotFound,
  withLockAdvice,
} from '../base/failure.ts';
import {
  checkCount,
  checkName,
  checkNamespaceConfig,
  type NamespaceConfig,
  type NamespaceStats,
} from '../base/namespace-config.ts';
import { Ledger } from '../namespace/ledger.ts';
import { Namespace, type NamespaceContext } from '../namespace/namespace.ts';
import { NOTHING, Totals } from '../namespace/totals.ts';
import {
  checkNamespaceAutosave,
  checkStorageOptions,
  isInMemory,
  type NamespaceAutosave,
  type StorageOptions,
} from '../settings/storage-options.ts';
import { afterRefusal, discardLoaded, loadNamespaces } from '../snapshots/load-namespaces.ts';
import { encodeNamespaces, type SavedNamespace } from '../snapshots/namespace-snapshot.ts';
import { checkSaved, chooseOne, type ChosenNames } from '../snapshots/saved-choice.ts';
import { showNamespaces } from '../snapshots/show-namespaces.ts';
import { SnapshotFiles } from '../snapshots/snapshot-files.ts';
import { openBacking } from './open-backing.ts';
import { requireCanAdd } from './require-can-add.ts';

const DEFAULT_SHARDS = 4;

interface OpenNamespace {
  readonly id: string;
  readonly space: Space;
  readonly ledger: Ledger;
  readonly handle: Namespace;
}

export class StorageManager {
  readonly #backing: Backing;
  readonly #catalog: NamespaceCatalog;
  readonly #files: SnapshotFiles;
  #options: StorageOptions;
  /** The namespaces that were used here, by name. The catalog says whether they still exist. */
  readonly #namespaces = new Map<string, OpenNamespace>();
  /** By id, why a namespace of a folder is not open: damage, or the loss of one of its stores. */
  readonly #damaged = new Map<string, Error>();
  readonly #autosaves: Autosaves;
  readonly #own: OwnFiles;
  #onlyCopy: OnlyCopy | undefined;
  /** Calls that write the catalog run one after the other. */
  #turn: Promise<unknown> = Promise.resolve();
  readonly #saving = new Set<Promise<void>>();
  #isClosed = false;
  #closing: Promise<void> | undefined;

  private constructor(backing: Backing, options: StorageOptions) {
    this.#backing = backing;
    this.#catalog = backing.catalog;
    this.#files = new SnapshotFiles(options.snapshotDir);
    this.#options = options;
    this.#own = new OwnFiles(this.#catalog, this.#files);
    this.#autosaves = new Autosaves(this, this.#files, this.#own, options);
  }

  static async open(options: StorageOptions = {}): Promise<StorageManager> {
    checkStorageOptions(options);
    const backing = await openBacking(options).catch((error: unknown) => {
      throw withLockAdvice(error);
    });
    const storage = new StorageManager(backing, options) satisfies EngineOwner;
    try {
      await storage.#load();
      if (isInMemory(options) && options.managerAutosave !== undefined)
        storage.#onlyCopy = new OnlyCopy(storage.#files, options.managerAutosave.filename);
      if (options.snapshotDir !== undefined)
        await storage.#own.open(
          isInMemory(options),
          storage.#onlyCopy?.filename,
          options.dataDir ?? (options.store && directoryOf(options.store)),
        );
      await storage.#onlyCopy?.loadInto(storage);
      await storage.startMissingAutosaveTasks();
    } catch (error) {
      await storage.#autosaves.stopAll();
      storage.#onlyCopy?.release();
      backing.catalog.close();
      await backing.close();
      throw withLockAdvice(error);
    }
    await storage.#files.removeAbandoned(Date.now());
    return storage;
  }

  /** Creates an empty namespace. Rejects with `NAMESPACES_EXISTS` or `NAMESPACES_TOO_MANY`. */
  async createNamespace(name: string, config: Partial<NamespaceConfig> = {}): Promise<Namespace> {
    checkNoOptions(arguments[2], 'createNamespace');
    checkName(name);
    const checked = checkNamespaceConfig(config, this.#defaults);
    if (!this.#backing.isSharded && checked.shardCount !== 1) throw notSharded();
    return this.#serially(async () => {
      requireCanAdd(this.#options, [name], await this.#listedFor([name]));
      await this.#autosaves.requireSavable([name]);
      const entry = { name, id: crypto.randomUUID(), config: checked, stats: NOTHING };
      const space = await this.#backing.open(entry.id, checked.shardCount);
      await this.#name([entry], false);
      const { handle } = this.#add(entry, space);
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
    return this.#catalog.names.toSorted();
  }

  /** The settings that {@link updateConfig} changes. */
  async getConfig(): Promise<{ maxNamespaces: number }> {
    checkNoOptions(arguments[0], 'getConfig');
    this.#requireOpen();
    return { maxNamespaces: this.#options.maxNamespaces ?? 0 };
  }

  /**
   * Changes this manager's settings, which are not persisted. Lowering the limit does not delete namespaces.
   */
  async updateConfig(changes: Pick<StorageOptions, 'maxNamespaces'>): Promise<void> {
    this.#requireOpen();
    checkKnownOptions(changes, ['maxNamespaces'], 'the settings');
    const { maxNamespaces = this.#options.maxNamespaces ?? 0 } = changes;
    checkCount(maxNamespaces, 'maxNamespaces');
    this.#options = { ...this.#options, maxNamespaces };
  }

  /** Deletes a namespace with all its keys, and ends its autosave. Rejects with `NAMESPACES_NOT_FOUND`. */
  async deleteNamespace(name: string): Promise<void> {
    checkNoOptions(arguments[1], 'deleteNamespace');
    await this.#serially(async () => {
      for (let attempt = 1; ; attempt = nextAttempt(attempt)) {
        const listed = await orDamage(() => this.#catalog.read(name));
        if (listed === undefined) throw namespaceNotFound(name);
        // Any of the unnamed namespaces may have the keys of a damaged name.
        if (isUnreadableKey(listed) && (await unnamedIds(this.#backing)).length > 0) throw listed;
        await this.#autosaves.stop(name);
        if (isUnreadableKey(listed)) return this.#catalog.freeIfDamaged(name);
        if (!(await this.#catalog.unname(listed))) continue;
        const open = this.#namespaces.get(name);
        this.#namespaces.delete(name);
        return this.#discard(listed.id, open);
      }
    });
  }

  /** The namespaces that have keys, and whose names are lost or damaged. O(their keys). */
  async listUnnamedNamespaces(): Promise<UnnamedNamespace[]> {
    checkNoOptions(arguments[0], 'listUnnamedNamespaces');
    this.#requireOpen();
    return Promise.all((await unnamedIds(this.#backing)).map((id) => describeUnnamed(this.#backing, id)));
  }

  /**
   * Assigns a name and new limits to an unnamed namespace. The name may be one whose record is damaged. Keys
   * are recounted, and kept even if they exceed a limit. Rejects with `NAMESPACES_NOT_FOUND` or
   * `NAMESPACES_EXISTS`. O(keys).
   */
  async nameNamespace(
    id: string,
    name: string,
    limits: Partial<Omit<NamespaceConfig, 'shardCount'>> = {},
  ): Promise<Namespace> {
    checkName(name);
    checkKnownOptions(limits, ['maxKeys', 'maxValueSize', 'maxTotalSize'], 'the limits');
    const config = checkNamespaceConfig(limits, this.#defaults);
    const requireFree = async (): Promise<void> => {
      if ((await this.#catalog.read(name)) !== undefined) throw namespaceExists(name);
    };
    return this.#serially(async () => {
      await orDamage(requireFree);
      const wereLoading = new Map([[id, await claimUnnamed(this.#backing, id)]]);
      const space = await this.#backing.reopen(id, true);
      const entry = {
        name,
        id,
        config: { ...config, shardCount: space.sharded?.shardCount ?? 1 },
        stats: NOTHING,
      };
      try {
        // Shards have a mark by which their ledger counts them.
        const totals = new Totals(space);
        if (space.sharded === undefined) await totals.reset(await totals.count(), NOTHING);
        await this.#catalog.freeIfDamaged(name);
        if (!(await this.#catalog.add([entry], new Map(), { isWhole: false, wereLoading }))) {
          await requireFree();
          throw unnamedNotFound(id);
        }
      } catch (error) {
        await space.sharded?.close();
        throw error;
      }
      const { handle } = this.#add(entry, space);
      await this.#autosaves.restart(name);
      return handle;
    });
  }

  /** Deletes the keys of an unnamed namespace. Rejects with `NAMESPACES_NOT_FOUND`. */
  async deleteUnnamedNamespace(id: string): Promise<void> {
    checkNoOptions(arguments[1], 'deleteUnnamedNamespace');
    await this.#serially(async () => {
      if (!(await this.#catalog.markDeleting(id, await claimUnnamed(this.#backing, id))))
        throw unnamedNotFound(id);
      await this.#discard(id);
    });
  }

  /** @internal The engines of a folder, whose damage a server reports. */
  get engines(): readonly KvStore[] {
    return this.#backing.isSharded && !this.#isClosed ? this.#backing.stores : [];
  }

  /** The `stats` of each namespace, by name. One whose own records are damaged is left out, with a process warning. */
  async stats(): Promise<Record<string, NamespaceStats>> {
    checkNoOptions(arguments[0], 'stats');
    const all = this.listNamespaces().map(async (name) => {
      try {
        return [[name, await this.namespace(name).stats()] as const];
      } catch (error) {
        // It was deleted meanwhile.
        if (errorCode(error) === 'NAMESPACES_NOT_FOUND') return [];
        if (!isUnreadableKey(error)) throw error;
        warnOfDamage(`the namespace ${JSON.stringify(name)} is left out of the stats`, error);
        return [];
      }
    });
    return Object.fromEntries((await Promise.all(all)).flat());
  }

  /** Saves a point-in-time snapshot of all namespaces to a file in `snapshotDir`. */
  async saveAll(filename: string): Promise<void> {
    checkNoOptions(arguments[1], 'saveAll');
    await this.#save(filename, this.listNamespaces());
  }

  async saveNamespace(name: string, filename: string): Promise<void> {
    checkNoOptions(arguments[2], 'saveNamespace');
    await this.#save(filename, [name]);
  }

  /**
   * Loads a namespace from a snapshot file, and resolves with its name (default: the saved name). If it
   * replaces a namespace, the old `Namespace` object behaves as if deleted.
   *
   * Rejects without changing anything with `NAMESPACES_SNAPSHOT_NOT_FOUND`, `NAMESPACES_SNAPSHOT_DAMAGED`,
   * `NAMESPACES_NOT_FOUND` if the file lacks the namespace, `NAMESPACES_EXISTS` or `NAMESPACES_TOO_MANY`.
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
    this.#required(autosave.namespaceName);
    if (this.#options.snapshotDir === undefined) throw noSnapshotDir();
    await this.#autosaves.add(autosave);
  }

  /**
   * Starts the configured autosave of a namespace. Rejects with `NAMESPACES_AUTOSAVE_EXISTS`, or
   * `NAMESPACES_AUTOSAVE_NOT_FOUND` if none is configured.
   */
  async startNamespaceAutosaveTask(name: string): Promise<void> {
    this.#required(name);
    await this.#autosaves.start(name);
  }

  /** Starts the configured autosave tasks of existing namespaces, unless they are already running. */
  async startMissingAutosaveTasks(): Promise<void> {
    this.#requireOpen();
    await this.#autosaves.startMissing(this.#catalog.names);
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

  /** Stops all tasks, and closes the engines in `dataDir`. Repeated calls wait for the same result. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#isClosed = true;
    this.#catalog.close();
    await this.#autosaves.stopAll();
    await Promise.allSettled([this.#turn, ...this.#saving]);
    const open = [...this.#namespaces.values()];
    if (this.#onlyCopy !== undefined) {
      for (const { ledger } of open) await ledger.settled();
      await this.#write(this.#onlyCopy.filename, open).catch((error: unknown) => {
        // The data stays in memory, so that `close` can be retried.
        this.#closing = undefined;
        throw error;
      });
      this.#onlyCopy.release();
    }
    try {
      for (const { ledger } of open) await ledger.close();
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

  /** Removes the keys of namespaces that were being loaded or deleted when a process ended, and opens those of a folder. */
  async #load(): Promise<void> {
    const backing = this.#backing;
    this.#catalog.follow();
    for (const id of await abandonedIds(backing)) await this.#discard(id);
    for (const id of await unnamedIds(backing)) {
      warnOfUnnamed(id);
      this.#autosaves.keepLastFileFor(id);
    }
    if (!backing.isSharded) return;
    for (const listed of (await this.#catalog.readAll()).values()) {
      const space = await orDamage(() => backing.reopen(listed.id, false)).catch((error: unknown) => {
        const lost = lostStore(listed.name, error);
        if (lost === undefined || this.#options.engine?.tolerateDamage !== true) throw lost ?? error;
        return lost;
      });
      if (space instanceof Error) {
        this.#damaged.set(listed.id, space);
        warnOfDamage(`the namespace ${JSON.stringify(listed.name)} cannot be used`, space);
      } else this.#add(listed, space);
    }
  }

  #add(entry: CatalogEntry, space: Space): OpenNamespace {
    const { name, id } = entry;
    const known = this.#namespaces.get(name);
    if (known?.id === id) return known;
    let { config } = entry;
    const ledger = new Ledger(entry, space, this.#catalog);
    const context: NamespaceContext = {
      space,
      ledger,
      config: () => {
        const listed = this.#isClosed ? undefined : this.#catalog.peek(name);
        if (listed?.id === id) ({ config } = listed);
        return config;
      },
      hasEnded: async () => this.#isClosed || (await this.#catalog.readLocally(name))?.id !== id,
      onEnd: (end) => this.#catalog.onUnnamed(entry, end),
      requireOpen: () => {
        this.#requireOpen();
        const listed = this.#catalog.peek(name);
        if (listed?.id !== id) throw namespaceNotFound(name);
        ({ config } = listed);
      },
    };
    const open = { id, space, ledger, handle: new Namespace(name, context) };
    this.#namespaces.set(name, open);
    return open;
  }

  async #save(filename: string, names: readonly string[]): Promise<void> {
    const open = names.map((name) => this.#required(name));
    this.#files.pathOf(filename);
    if (open.some(({ space }) => isUncertain(space.store)) || isUncertain(this.#backing.stores[0]!))
      throw uncertainSnapshot();
    const saving = this.#write(filename, open).finally(() => this.#saving.delete(saving));
    this.#saving.add(saving);
    await saving;
  }

  async #write(filename: string, open: readonly OpenNamespace[]): Promise<void> {
    const shown = await showNamespaces(open.map(({ space }) => space));
    try {
      const origin = await this.#own.beginSave(filename);
      const sources = open.map(({ id, handle: { name, config } }, index) => {
        return { name, config, id, ...origin, entries: () => shown.entries[index]! };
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
      const before = await this.#catalog.readAll();
      const loaded = await loadNamespaces(this.#backing, this.#files.read(filename), path, (saved) => {
        const given = choose(saved, path);
        const chosen = given.filter((name) => name !== undefined);
        requireCanAdd(this.#options, chosen, before, replace);
        return given.map((name, number) => {
          if (name === undefined) return undefined;
          const checked = checkSaved(saved[number]!.config, this.#defaults, path);
          const shardCount = this.#backing.isSharded ? checked.shardCount : 1;
          return { name, config: { ...checked, shardCount }, id: crypto.randomUUID() };
        });
      });
      const marks = new Map(loaded.map(({ entry, mark }) => [entry.id, mark]));
      const entries = loaded.map(({ entry }) => entry);
      const [names, discard] = [entries.map(({ name }) => name), () => discardLoaded(this.#backing, loaded)];
      await this.#autosaves.requireSavable(names, entries).catch(async (error: unknown) => {
        await discard();
        throw error;
      });
      // This one commit moves a name from the old keys to the new. After a crash, opening removes those that it has marked.
      const listed = await this.#name(entries, replace, marks, discard);
      const replaced = entries.map(({ name }) => this.#namespaces.get(name));
      for (const { entry, space } of loaded) this.#add(entry, space);
      for (const [index, { name }] of entries.entries()) {
        const id = listed.get(name)?.id;
        if (id === undefined) await this.#autosaves.restart(name);
        // A failure is ignored: the load has succeeded, and the next opening removes the old keys.
        else await this.#discard(id, replaced[index]).catch(() => undefined);
      }
      return names;
    });
  }

  /**
   * Gives the entries their names, and returns what the catalog had before. `onRefused` is called only where it is
   * certain that they have none: a commit that fails may have been made.
   */
  async #name(
    entries: readonly CatalogEntry[],
    replace: boolean,
    wereLoading: ReadonlyMap<string, number> = new Map(),
    onRefused?: () => Promise<void>,
  ): Promise<ReadonlyMap<string, Listed>> {
    const names = entries.map(({ name }) => name);
    for (let attempt = 1; ; attempt = nextAttempt(attempt)) {
      const before = await this.#listedFor(names);
      try {
        requireCanAdd(this.#options, names, before, replace);
        for (const [id, mark] of wereLoading)
          if (!(await this.#catalog.isLoading(id, mark))) throw loadAbandoned();
      } catch (error) {
        await onRefused?.();
        throw error;
      }
      const adding = this.#catalog.add(entries, before, { isWhole: this.#isLimited, wereLoading });
      if (await adding.catch((error: unknown) => afterRefusal(error, onRefused))) return before;
    }
  }

  /** The entries of `names`, or under `maxNamespaces` all. */
  async #listedFor(names: readonly string[]): Promise<ReadonlyMap<string, Listed>> {
    if (this.#isLimited) {
      const all = await this.#catalog.readAll();
      // The limit is a condition on the versions of all entries.
      this.#catalog.requireUndamaged();
      return all;
    }
    const found = await Promise.all(names.map(async (name) => this.#catalog.read(name)));
    return new Map(found.flatMap((listed) => (listed === undefined ? [] : [[listed.name, listed]])));
  }

  get #isLimited(): boolean {
    return (this.#options.maxNamespaces ?? 0) > 0;
  }

  /** Deletes the keys of an id that has no name. */
  async #discard(id: string, open?: OpenNamespace): Promise<void> {
    // Closing reads records of the shards, which are deleted next.
    await orDamage(() => open?.ledger.close());
    await this.#backing.clear(id);
    await this.#catalog.forget(id);
  }

  async #serially<Result>(call: () => Promise<Result>): Promise<Result> {
    this.#requireOpen();
    if (this.#backing.stores.some(isUncertain)) throw catalogReadOnly();
    const before = this.#turn;
    const turn = (async () => {
      await before.catch(() => undefined);
      this.#requireOpen();
      return call();
    })();
    this.#turn = turn;
    return turn;
  }

  #required(name: string): OpenNamespace {
    this.#requireOpen();
    const [listed, open] = [this.#catalog.peek(name), this.#namespaces.get(name)];
    if (listed !== undefined && listed.id === open?.id) return open;
    if (listed === undefined) throw namespaceNotFound(name);
    // The namespaces of a folder are opened by the calls that name them, which may not have ended yet.
    if (this.#backing.isSharded) throw this.#damaged.get(listed.id) ?? namespaceNotFound(name);
    return this.#add(listed, this.#backing.open(listed.id, 1) as Space);
  }

  /** Throws `NAMESPACES_CLOSED`. */
  #requireOpen(): void {
    if (this.#isClosed) throw storageClosed();
  }
}

function isUncertain({ supports }: KvStore): boolean {
  return supports.uncertainUpToVersion !== undefined;
}
