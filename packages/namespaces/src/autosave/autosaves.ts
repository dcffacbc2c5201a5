/** The autosaves of a storage: which are configured, and which of these run. */
import { autosaveExists, autosaveNotFound } from '../base/failure.ts';
import type { ManagerAutosave, NamespaceAutosave, StorageOptions } from '../settings/storage-options.ts';
import { fileNameOf, matcherOf } from '../snapshots/file-pattern.ts';
import type { SnapshotFiles } from '../snapshots/snapshot-files.ts';
import { AutosaveTasks, type AutosaveState } from './autosave-tasks.ts';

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
  readonly #ofManager: ManagerAutosave | undefined;
  readonly #ofNamespaces = new Map<string, NamespaceAutosave>();
  readonly #unnamed: string[] = [];
  readonly #tasks = new AutosaveTasks();

  constructor(storage: Saves, files: SnapshotFiles, options: StorageOptions) {
    this.#storage = storage;
    this.#files = files;
    this.#ofManager = options.managerAutosave;
    for (const each of options.namespaceAutosave ?? []) this.configure(each);
  }

  configure(autosave: NamespaceAutosave): void {
    this.#ofNamespaces.set(autosave.namespaceName, autosave);
  }

  /** The next save of all namespaces lacks an unnamed one, and would replace what may be its only whole copy. */
  keepLastFileFor(id: string): void {
    this.#unnamed.push(id);
  }

  /** Restarts the task of a namespace, if one is configured. */
  async restart(name: string): Promise<void> {
    const autosave = this.#ofNamespaces.get(name);
    if (autosave === undefined) return;
    const { intervalMs, filenamePattern, keep = 0 } = autosave;
    await this.#tasks.start(NAMESPACE_TASK + name, intervalMs, async () => {
      await this.#storage.saveNamespace(name, fileNameOf(filenamePattern, name, Date.now()));
      await this.#files.keepNewest(matcherOf(filenamePattern, name), keep);
    });
  }

  /**
   * Starts the task of a namespace. Rejects with `NAMESPACES_AUTOSAVE_EXISTS` or
   * `NAMESPACES_AUTOSAVE_NOT_FOUND`.
   */
  async start(name: string): Promise<void> {
    if (this.#tasks.has(NAMESPACE_TASK + name)) throw autosaveExists(name);
    if (!this.#ofNamespaces.has(name)) throw autosaveNotFound(name);
    await this.restart(name);
  }

  /** Starts the tasks that do not run: that of the manager, and those of `names`. */
  async startMissing(names: Iterable<string>): Promise<void> {
    if (this.#ofManager !== undefined && !this.#tasks.has(MANAGER_TASK)) {
      const { filename, intervalMs } = this.#ofManager;
      await this.#tasks.start(MANAGER_TASK, intervalMs, async () => {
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
}
