/**
 * Registers and drops indexes, and builds new ones from the documents that are there. Every write has the catalog as a
 * condition, so from its registration on an index is kept by all writers, and the build only has to pass each key once.
 */
import { setImmediate } from 'node:timers/promises';
import { CodedError, errorCode } from '@htkv/state';
import type { Awaitable, StoreTransaction } from '@htkv/store';
import { catchDamage } from '@htkv/store/internal';

import { forgottenIds, inRepair } from './after-loss.ts';
import {
  catalogOf,
  NO_CATALOG,
  type Catalog,
  type Collection,
  type Index,
  type StoredIndex,
} from './collection.ts';
import { entryChanges, readAll, type EntryChange } from './entry-changes.ts';

const DOCUMENTS_PER_COMMIT = 128;
/** A crash loses only the last steps, which are made again. */
const STEP = { durability: 'memory' } as const;

export class IndexBuilds {
  readonly #collection: Collection;
  readonly #running = new Map<string, Promise<void>>();

  constructor(collection: Collection) {
    this.#collection = collection;
  }

  /**
   * Adds the indexes that the catalog lacks, or has in a lower version: an old program that starts again takes none back. Writes
   * nothing if there are none. After a loss of keys, it also waits for the unique indexes.
   */
  async register(): Promise<void> {
    const { definitions, root } = this.#collection;
    const { lastLossAt, writes, uncertainUpToVersion } = root.supports;
    // Nothing can be written, and the documents can be read even if the catalog is lost.
    if (uncertainUpToVersion !== undefined) return;
    let registered = NO_CATALOG;
    await this.#change(
      async (stored, transaction) => {
        registered = stored;
        if (lastLossAt !== undefined && lastLossAt !== stored.lastLossAt) {
          for (const { id } of stored.indexes) transaction.delete(this.#collection.progressKey(id));
          registered = { ...inRepair(stored), lastLossAt };
        }
        registered = await this.#withDefined(registered, transaction);
        return registered === stored ? undefined : registered;
      },
      (damage) => warn('the catalog of indexes is replaced, and they are built again', damage),
    );
    for (const { name, unique, isRepair } of writes ? registered.indexes : []) {
      if (!unique || isRepair !== true || !definitions.has(name)) continue;
      // The program needs the store to correct the document that stops the build.
      await this.complete(name).catch((error: Error) =>
        warn(`the unique index ${JSON.stringify(name)} may let duplicates in until ready() succeeds`, error),
      );
    }
  }

  /** False if there is no such index. */
  async drop(name: string): Promise<boolean> {
    const isDropped = await this.#change((catalog) =>
      catalog.indexes.some((each) => each.name === name) ? without(catalog, [name]) : undefined,
    );
    await this.clearObsolete();
    return isDropped;
  }

  /** Deletes the entries of indexes that were dropped or replaced. */
  async clearObsolete(): Promise<void> {
    const collection = this.#collection;
    const { root } = collection;
    for (const id of catalogOf(await root.getEntry(collection.catalogKey)).obsolete) {
      await root.clear({ prefix: collection.entryPrefix(id) });
      await root.delete(collection.progressKey(id));
      await this.#change((catalog) => ({
        ...catalog,
        obsolete: catalog.obsolete.filter((each) => each !== id),
      }));
    }
  }

  /** Resolves when an index is complete. After a failure, the next call continues the build. */
  complete(name: string): Promise<void> {
    const running = this.#running.get(name) ?? this.#build(name).finally(() => this.#running.delete(name));
    this.#running.set(name, running);
    return running;
  }

  async #withDefined(catalog: Catalog, transaction: StoreTransaction): Promise<Catalog> {
    const collection = this.#collection;
    const added = [...collection.definitions.values()].filter(
      (each) =>
        !catalog.indexes.some((stored) => stored.name === each.name && stored.version >= each.version),
    );
    if (added.length === 0) return catalog;
    const first = transaction.entries(collection.view.whole.keys.range({ limit: 1 }));
    const isComplete = await catchDamage(
      async () => (await first.toArray()).length === 0,
      () => false,
    );
    const forgotten = await forgottenIds(collection, catalog.lastId);
    const lastId = Math.max(catalog.lastId, ...forgotten);
    const { indexes, obsolete } = without(
      catalog,
      added.map(({ name }) => name),
    );
    const fresh = added.map(({ name, unique, version }, at): StoredIndex => ({
      name,
      id: lastId + 1 + at,
      unique,
      version,
      isComplete,
      isRepair: (!isComplete && forgotten.length > 0) || undefined,
    }));
    // A forgotten index may have progress and no entries.
    for (const { id } of isComplete ? [] : fresh) transaction.delete(collection.progressKey(id));
    return {
      ...catalog,
      lastId: lastId + added.length,
      indexes: [...indexes, ...fresh],
      obsolete: [...obsolete, ...forgotten],
    };
  }

  async #build(name: string): Promise<void> {
    const { root } = this.#collection;
    const step = (): Promise<boolean> =>
      root
        .transaction((transaction) => this.#step(name, transaction), STEP)
        .catch((error: unknown) => {
          if (errorCode(error) === 'ENGINE_CONFLICT') return false;
          throw error;
        });
    while (!(await step())) {
      // A store that responds at once would keep the event loop from running.
      await setImmediate();
    }
  }

  /** Indexes the next documents; true if the index is complete. */
  async #step(name: string, transaction: StoreTransaction): Promise<boolean> {
    const collection = this.#collection;
    const stored = await transaction.getEntry(collection.catalogKey);
    const index = collection.index(stored, name);
    if (index.isComplete) return true;
    const progressKey = collection.progressKey(index.id);
    // Fewer documents conflict less with their writers.
    const limit = Math.ceil(DOCUMENTS_PER_COMMIT / 2 ** (transaction.attempt - 1));
    // Not a range of the transaction: a document that is added meanwhile is indexed by its writer.
    const keys = await collection.view.keys({ gt: await transaction.get(progressKey), limit }).toArray();
    const documents = await readAll(
      transaction,
      keys.map((key) => collection.documentKey(key)),
    );
    const changes = keys.map((key, at) => ({ key, before: undefined, after: documents[at] }));
    let entries: EntryChange[];
    try {
      entries = await entryChanges(collection, transaction, [index], changes);
    } catch (error) {
      for (const { key, after } of changes)
        if (after !== undefined) this.#requireTerms(index, key, after.value);
      throw error;
    }
    for (const entry of entries) {
      if (entry.type === 'set') transaction.put(entry.key, entry.value, { expiresAt: entry.expiresAt });
    }
    if (keys.length === limit) {
      transaction.put(progressKey, keys.at(-1)!);
      return false;
    }
    const catalog = catalogOf(stored);
    const indexes = catalog.indexes.map((each) =>
      each.id === index.id ? { ...each, isComplete: true, isRepair: undefined } : each,
    );
    transaction.put(collection.catalogKey, JSON.stringify({ ...catalog, indexes }));
    transaction.delete(progressKey);
    return true;
  }

  /** Throws `DOCUMENTS_BUILD_FAILED`, whose `key` is not enumerable, so that a logged error does not show it. */
  #requireTerms(index: Index, key: Uint8Array, value: Uint8Array): void {
    try {
      index.termsOf(this.#collection.decode(value, key));
    } catch (cause) {
      const message = `the index ${JSON.stringify(index.name)} cannot be built: a document cannot be decoded, or has no terms`;
      const error = new CodedError('DOCUMENTS_BUILD_FAILED', message, { cause });
      throw Object.defineProperties(error, {
        index: { value: index.name, enumerable: true },
        key: { value: key },
      });
    }
  }

  /** False if `change` returns undefined. */
  #change(
    change: (catalog: Catalog, transaction: StoreTransaction) => Awaitable<Catalog | undefined>,
    onDamage: (damage: Error) => Awaitable<undefined> = (damage) => Promise.reject(damage),
  ): Promise<boolean> {
    const { root, catalogKey } = this.#collection;
    return root.transaction(async (transaction) => {
      const stored = await catchDamage(() => transaction.getEntry(catalogKey), onDamage);
      const changed = await change(catalogOf(stored), transaction);
      if (changed !== undefined) transaction.put(catalogKey, JSON.stringify(changed));
      return changed !== undefined;
    });
  }
}

function without(catalog: Catalog, names: readonly string[]): Catalog {
  const ids = catalog.indexes.filter(({ name }) => names.includes(name)).map(({ id }) => id);
  return {
    ...catalog,
    indexes: catalog.indexes.filter(({ id }) => !ids.includes(id)),
    obsolete: [...catalog.obsolete, ...ids],
  };
}

function warn(consequence: string, cause: Error): undefined {
  process.emitWarning(`${consequence}: ${cause.message}`, { code: errorCode(cause) });
}
