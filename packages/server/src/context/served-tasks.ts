/** The builds, checks and first backup of a served store and its namespaces. */
import type { BackupStats } from '@htkv/backup';
import { StoredCollection, TaskList, withoutLongWait, type CollectionTask } from '@htkv/documents/internal';
import { errorCode, type KvStore } from '@htkv/engine';
import { askBackupStats } from '@htkv/engine/internal';
import { Slices } from '@htkv/store/internal';

import type { Caller } from '../access/caller.ts';
import type { ServerOptions } from '../base/server-options.ts';

export interface ServedTask
  extends
    Pick<CollectionTask, 'done' | 'total'>,
    Partial<Pick<CollectionTask, 'collection' | 'index' | 'advancedAt'>> {
  readonly kind: CollectionTask['kind'] | 'backup';
  readonly namespace?: string;
}

interface Sources extends Pick<ServerOptions, 'namespaces' | 'backup'> {
  readonly store: KvStore;
}

export class ServedTasks {
  readonly #sources: Sources;
  readonly #lists = new WeakMap<KvStore, TaskList>();
  readonly #inNamespaces = withoutLongWait(() => this.#readNamespaces());
  readonly #ofBackup = withoutLongWait(() => this.#readBackup());

  constructor(sources: Sources) {
    this.#sources = sources;
  }

  /** The backup, and the tasks of the collections that `caller` may read in a namespace, or outside of namespaces. */
  async readableBy(caller: Caller, namespace: string | undefined): Promise<ServedTask[]> {
    const [tasks = [], backup] = await Promise.all([
      this.#listOf(namespace)?.recent(),
      caller.hasRole('read') ? this.#ofBackup() : [],
    ]);
    return [...tasks.filter(({ collection }) => mayRead(caller, namespace, collection)), ...backup];
  }

  /** Those of all namespaces too. A task of a collection that `caller` may not read has no names. */
  async all(caller: Caller): Promise<ServedTask[]> {
    const lists = await Promise.all([
      this.#listOf(undefined)!.recent(),
      this.#inNamespaces(),
      this.#ofBackup(),
    ]);
    return lists.flat().map((task: ServedTask) => {
      const { kind, namespace, collection, done, total } = task;
      return collection !== undefined && mayRead(caller, namespace, collection)
        ? task
        : { kind, done, total };
    });
  }

  /** Undefined if there is no such namespace. */
  #listOf(namespace: string | undefined): TaskList | undefined {
    let { store } = this.#sources;
    try {
      if (namespace !== undefined) store = this.#sources.namespaces!.namespace(namespace).store;
    } catch (error) {
      if (errorCode(error) === undefined) throw error;
      return undefined;
    }
    if (!this.#lists.has(store)) this.#lists.set(store, new TaskList(store));
    return this.#lists.get(store);
  }

  async #readNamespaces(): Promise<ServedTask[]> {
    const slices = new Slices();
    const found: ServedTask[] = [];
    for (const namespace of this.#sources.namespaces?.listNamespaces() ?? []) {
      for (const task of (await this.#listOf(namespace)?.read()) ?? []) found.push({ ...task, namespace });
      await slices.afterStep();
    }
    return found;
  }

  /** Another process of a shared directory may run the backup. */
  async #readBackup(): Promise<ServedTask[]> {
    const { store, backup } = this.#sources;
    const stats =
      backup?.stats() ?? ((await askBackupStats(store).catch(() => undefined)) as BackupStats | undefined);
    return stats?.progress === undefined ? [] : [{ kind: 'backup', ...stats.progress }];
  }
}

function mayRead(caller: Caller, namespace: string | undefined, collection: string): boolean {
  const { prefix, catalogKey } = new StoredCollection(collection);
  return caller.mayUseRange('read', namespace, { prefix }) && caller.mayUseKey('read', namespace, catalogKey);
}
