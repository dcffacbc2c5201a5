/** The autosaves of a storage: which are configured, and which of these run. */
import type { CatalogEntry } from '../backing/catalog.ts';
import { autosaveExists, autosaveForeign, autosaveNotFound } from '../base/failure.ts';
import type { ManagerAutosave, NamespaceAutosave, StorageOptions } from '../settings/storage-options.ts';
import { fileNameOf, matcherOf } from '../snapshots/file-pattern.ts';
import type { SnapshotFiles } from '../snapshots/snapshot-files.ts';
import { AutosaveTasks, type AutosaveState } from './autosave-tasks.ts';
import type { OwnFiles } from './own-files.ts';

interface Saves {
  saveAll(filename: string): Promise<void>;
  saveNamespace(name: string, filename: string): Promise<void>;
}

/** The name of the task that saves all namespaces; those of namespaces have a prefix. */
const MANAGER_TASK = 'manager';
const NAMESPACE_TASK = 'namespace ';

export class Autosaves {
  readonly #storage: Saves;
  readonly #files: SnapshotFiles;
  readonly #own: OwnFiles;
  readonly #ofManager: ManagerAutosave | undefined;
  readonly #ofNamespaces = new Map<string, NamespaceAutosave>();
  readonly #unnamed: string[] = [];
  readonly #tasks = new AutosaveTasks();

  constructor(storage: Saves, files: SnapshotFiles, own: OwnFiles, options: StorageOptions) {
    this.#storage = storage;
    this.#files = files;
    this.#own = own;
    this.#ofManager = options.managerAutosave;
    for (const each of options.namespaceAutosave ?? []) this.#ofNamespaces.set(each.namespaceName, each);
  }

  /** Replaces the task of a namespace. Rejects with `NAMESPACES_AUTOSAVE_FOREIGN`. */
  async add(autosave: NamespaceAutosave): Promise<void> {
    const { namespaceName, filenamePattern } = autosave;
    await this.#requireOwn(fileNameOf(filenamePattern, namespaceName, Date.now()));
    this.#ofNamespaces.set(namespaceName, autosave);
    await this.restart(namespaceName);
  }

  /** Rejects with `NAMESPACES_AUTOSAVE_FOREIGN` if the task of one of these namespaces could not save it. */
  async requireSavable(names: readonly string[], loading?: readonly CatalogEntry[]): Promise<void> {
    for (const name of names) {
      const pattern = this.#ofNamespaces.get(name)?.filenamePattern;
      if (pattern !== undefined) await this.#requireOwn(fileNameOf(pattern, name, Date.now()), loading);
    }
  }

  /** The next save of all namespaces lacks an unnamed one, and would replace what may be its only whole copy. */
  keepLastFileFor(id: string): void {
    this.#unnamed.push(id);
    this.#own.unnamed.add(id);
  }

  /** Restarts the task of a namespace, if one is configured. */
  async restart(name: string): Promise<void> {
    const autosave = this.#ofNamespaces.get(name);
    if (autosave === undefined) return;
    const { intervalMs, filenamePattern, keep = 0 } = autosave;
    await this.#tasks.start(NAMESPACE_TASK + name, intervalMs, async () => {
      const [filename, matches] = [
        fileNameOf(filenamePattern, name, Date.now()),
        matcherOf(filenamePattern, name),
      ];
      await this.#requireOwn(filename);
      await this.#storage.saveNamespace(name, filename);
      const removed = await this.#files.keepNewest((each) => matches(each) && this.#own.has(each), keep);
      await this.#own.forget(removed);
    });
  }

  /**
   * Starts the task of a namespace. Rejects with `NAMESPACES_AUTOSAVE_EXISTS` or
   * `NAMESPACES_AUTOSAVE_NOT_FOUND`.
   */
  async start(name: string): Promise<void> {
    if (this.#tasks.has(NAMESPACE_TASK + name)) throw autosaveExists(name);
    if (!this.#ofNamespaces.has(name)) throw autosaveNotFound(name);
    await this.requireSavable([name]);
    await this.restart(name);
  }

  /** Starts the tasks that do not run: that of the manager, and those of `names`. */
  async startMissing(names: readonly string[]): Promise<void> {
    if (this.#ofManager !== undefined) await this.#requireOwn(this.#ofManager.filename);
    await this.requireSavable(names);
    if (this.#ofManager !== undefined && !this.#tasks.has(MANAGER_TASK)) {
      const { filename, intervalMs } = this.#ofManager;
      await this.#tasks.start(MANAGER_TASK, intervalMs, async () => {
        await this.#requireOwn(filename);
        for (const id of this.#unnamed) await this.#files.copyOnce(filename, `before-unnamed-${id}`);
        this.#unnamed.length = 0;
        await this.#storage.saveAll(filename);
      });
    }
    for (const name of names) if (!this.#tasks.has(NAMESPACE_TASK + name)) await this.restart(name);
  }

  running(names: readonly string[]): {
    manager: AutosaveState | undefined;
    namespaces: Record<string, AutosaveState>;
  } {
    const running = names.flatMap((name) => {
      const state = this.#tasks.stateOf(NAMESPACE_TASK + name);
      return state === undefined ? [] : [[name, state] as const];
    });
    return { manager: this.#tasks.stateOf(MANAGER_TASK), namespaces: Object.fromEntries(running) };
  }

  /** Stops the task of a namespace, and resolves with whether it was running. */
  stop(name: string): Promise<boolean> {
    return this.#tasks.stop(NAMESPACE_TASK + name);
  }

  async stopManager(): Promise<void> {
    await this.#tasks.stop(MANAGER_TASK);
  }

  stopAll(): Promise<void> {
    return this.#tasks.stopAll();
  }

  async #requireOwn(filename: string, loading?: readonly CatalogEntry[]): Promise<void> {
    await this.#own.identify();
    if (!(await this.#own.has(filename, loading))) throw autosaveForeign(this.#files.pathOf(filename));
  }
}
