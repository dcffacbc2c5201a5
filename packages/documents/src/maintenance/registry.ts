/** Keeps the catalog in line with the indexes that a program defines: at its start, and whenever a call finds that it is not. */
import { CodedError } from '@htkv/state';
import type { Awaitable, StoreTransaction, TransactionEntry } from '@htkv/store';
import { catchDamage, emitWarning, nextAttempt, outsideCallbacks } from '@htkv/store/internal';

import {
  catalogOf,
  catalogText,
  dropOf,
  inRepair,
  isKept,
  isRetired,
  without,
  type IndexCatalog,
  type StoredIndex,
} from '../catalog/catalog.ts';
import type { CheckedDefinition } from '../catalog/definitions.ts';
import type { Index, IndexLayout, KnownCatalog } from '../catalog/layout.ts';
import { withoutOtherSources } from '../catalog/sources.ts';
import { forgottenIds } from './after-loss.ts';
import { testSample, type Sample } from './differences.ts';
import { IndexBuilds, warn } from './index-builds.ts';
import { IndexChecks } from './index-checks.ts';
import { runStep } from './inspection.ts';

/** A start also adds what was dropped. A write also drops the retired indexes that it cannot keep. */
type Occasion = 'start' | 'query' | 'write';

export class IndexRegistry {
  readonly layout: IndexLayout;
  readonly builds: IndexBuilds;
  readonly #checks: IndexChecks;
  /** The last catalog that was found to need nothing before a write. */
  #accepted: KnownCatalog | undefined;
  /** The stored entry in which it was last read. */
  #acceptedEntry: TransactionEntry | undefined;
  readonly #warned = new Set<string>();
  /** The indexes that this program needs, and that were retired when it started. */
  readonly #revived = new Set<string>();

  constructor(layout: IndexLayout) {
    this.layout = layout;
    this.builds = new IndexBuilds(layout, () => this.#clearObsolete());
    this.#checks = new IndexChecks(layout, (index) => this.#rebuild(index));
  }

  /** `sample` has some documents of a collection. Rejects with `DOCUMENTS_INDEX_CHANGED`, having written nothing, if a function has changed. */
  async open(sample: Sample | undefined): Promise<void> {
    const missing = sample === undefined ? [] : await testSample(this.layout, sample);
    await this.register('start');
    for (const [index, difference] of missing) this.#checks.refuse(index, difference);
    this.#checks.start();
  }

  /**
   * Adds the indexes that the catalog lacks, or has in a lower version: an old program that starts again takes none back. Writes
   * nothing if there are none. Starts the builds, and waits for those of unique indexes that writers rely on, unless they pause.
   */
  register(occasion: Occasion): Promise<KnownCatalog> {
    return outsideCallbacks(() => this.#register(occasion));
  }

  async #register(occasion: Occasion): Promise<KnownCatalog> {
    const { layout, builds } = this;
    const { root, catalogKey } = layout;
    const { lastLossAt, uncertainUpToVersion } = root.supports;
    // Nothing can be written, and the documents can be read even if the catalog is lost.
    if (uncertainUpToVersion !== undefined && occasion === 'start') return layout.latest;
    await this.#change(
      async (stored, transaction) => {
        let catalog = stored;
        if (lastLossAt !== undefined && lastLossAt !== stored.lastLossAt) {
          for (const { id } of stored.indexes) transaction.delete(layout.progressKey(id));
          catalog = { ...inRepair(stored), lastLossAt };
        }
        if (occasion === 'write') catalog = layout.writerKeys.addedTo(catalog) ?? catalog;
        const retired = occasion === 'write' ? this.#retired(catalog) : [];
        if (retired.length > 0) catalog = without(catalog, retired);
        catalog = this.#withKept(catalog, occasion, transaction);
        catalog = await this.#withAdded(catalog, this.#missing(catalog, occasion), occasion, transaction);
        return catalog === stored ? undefined : catalog;
      },
      (damage) => warn('replacing the index catalog and rebuilding all indexes', damage),
    );
    if (occasion === 'write') await this.removeOtherSources();
    const known = layout.read(await root.get(catalogKey));
    if (occasion === 'start') await this.#checkAtStart(known);
    const attempts = known.indexes.map((index) => builds.attempt(index));
    // Entries that stay are deleted at the next start.
    if (known.catalog.obsolete.length > 0)
      Promise.all(attempts)
        .then(() => this.#clearObsolete())
        .catch(() => undefined);
    const errors = await Promise.all(
      known.indexes.flatMap((index, at) =>
        this.#isAwaited(index, occasion) ? builds.holdUp('writes', index.name, attempts[at]!) : [],
      ),
    );
    for (const error of errors) if (error !== undefined && occasion === 'write') throw error;
    // After the builds, so that it also finds the duplicates that another process has skipped.
    if (occasion === 'start' && layout.isStrict && root.supports.writes)
      await Promise.all(layout.latest.indexes.map((index) => builds.retrySkipped(index)));
    return known;
  }

  /**
   * The indexes that a write has to keep; undefined if it has to {@link register} first. Throws `DOCUMENTS_INDEX_UNKNOWN` if this
   * program does not define one of them, or relies on a unique one that was dropped, and `CRYPTO_KEY_UNKNOWN` if it lacks the master key.
   */
  indexesToKeep(known: KnownCatalog): readonly Index[] | undefined {
    const { catalog, indexes } = known;
    if (known === this.#accepted) return indexes;
    this.layout.writerKeys.requireFit(catalog);
    if ((this.layout.writerKeys.addedTo(catalog) ?? withoutOtherSources(catalog, indexes)) !== undefined)
      return undefined;
    const retired = this.#retired(catalog);
    const missing = this.#missing(catalog, 'write').map(({ name }) => name);
    const unknown = unknownIndex(known, [...retired, ...missing]);
    if (unknown !== undefined) throw this.layout.cannotKeep(unknown);
    if (retired.length + missing.length > 0) return undefined;
    const awaited = indexes.filter((index) => this.#isAwaited(index, 'write'));
    if (awaited.some(({ name }) => !this.layout.pauses.has(name))) return undefined;
    for (const { name, unique, standby } of this.layout.definitions.values()) {
      if (!unique || standby || indexes.some((each) => each.name === name)) continue;
      if (this.layout.isStrict || this.#revived.has(name)) {
        const message =
          `the unique index ${JSON.stringify(name)} was dropped; ` +
          'reopen the collection to rebuild it, or remove it from the indexes option';
        throw this.layout.indexError('DOCUMENTS_INDEX_UNKNOWN', name, message);
      }
      if (this.#warned.has(name)) continue;
      this.#warned.add(name);
      const cause = new CodedError(
        'DOCUMENTS_INDEX_UNKNOWN',
        'the index was dropped; restart this program to rebuild it, or remove its definition',
      );
      warn(`the unique index ${JSON.stringify(name)} no longer prevents duplicates`, cause);
    }
    // Not remembered: writes wait again when the build continues.
    if (awaited.length > 0)
      return indexes.map((index) => (awaited.includes(index) ? { ...index, isPaused: true } : index));
    this.#accepted = known;
    this.#acceptedEntry = undefined;
    return indexes;
  }

  /** {@link indexesToKeep} for the entry of the catalog. One with a known version and time is not even compared. */
  indexesIn(entry: TransactionEntry | undefined): readonly Index[] | undefined {
    const known = this.#acceptedEntry;
    const isKnown =
      known !== undefined && entry?.version === known.version && entry?.timestamp === known.timestamp;
    // A difference changes what is known of the same catalog.
    if (isKnown && this.#accepted === this.layout.latest) return this.#accepted.indexes;
    const indexes = this.indexesToKeep(this.layout.read(entry?.value));
    if (indexes !== undefined && indexes === this.#accepted?.indexes && entry?.version !== undefined)
      this.#acceptedEntry = entry;
    return indexes;
  }

  /** Whether the catalog has lost an index that this program needs. */
  hasLost({ catalog }: KnownCatalog): boolean {
    return this.#missing(catalog, 'query').length > 0;
  }

  /** Resolves when an index is usable, or it is worth looking again. */
  async whenComplete(known: KnownCatalog, name: string): Promise<void> {
    if (known.indexes.some((each) => each.name === name && each.difference !== undefined))
      return this.#checks.complete(name);
    if (this.hasLost(known)) await this.register('query');
    await this.builds.holdUp('queries', name, this.builds.complete(name));
  }

  /** Resolves when an index is complete and checked. */
  async whenReady(name: string): Promise<void> {
    const isBuilt = this.layout.latest.indexes.some((each) => each.name === name && each.isComplete);
    // A program with another source text may take part in the build, and a check may start another.
    if (!isBuilt) await this.builds.complete(name);
    await this.#checks.complete(name);
    await this.builds.complete(name);
  }

  /** Precedes a write of entries. It shortens the catalog, so a full store accepts it, and the deletes that follow. */
  async removeOtherSources(): Promise<void> {
    const { layout } = this;
    const { root, catalogKey: key } = layout;
    for (let attempt = 1; ; attempt = nextAttempt(attempt)) {
      const entry = await root.getEntry(key);
      const { catalog, indexes } = layout.read(entry?.value);
      const changed = withoutOtherSources(catalog, indexes);
      if (changed === undefined) return;
      const command = { type: 'set', key, value: catalogText(changed), ifVersion: entry!.version } as const;
      await root.commit([command], { freesRoom: true });
    }
  }

  /** The names of the indexes that this program needs, and of those on standby that the store has. */
  async activeNames(): Promise<string[]> {
    const { layout } = this;
    let known = layout.read(await layout.root.get(layout.catalogKey));
    if (this.hasLost(known)) known = await this.register('query');
    return [...layout.definitions.values()]
      .filter(({ name, standby }) => !standby || known.indexes.some((each) => each.name === name))
      .map(({ name }) => name);
  }

  /** False if there is no such index. */
  async drop(name: string): Promise<boolean> {
    // A program that defines the index adds it again at its next start, as one of its own.
    const isUnused = this.layout.definitions.get(name)?.standby !== false || undefined;
    const isDropped = await this.#change((catalog) => {
      const index = catalog.indexes.find((each) => each.name === name);
      if (index === undefined) return undefined;
      const others = (catalog.dropped ?? []).filter((each) => each.name !== name);
      return {
        ...without(catalog, [name]),
        dropped: [...others, { name, version: index.version, isRetired: isUnused }],
      };
    });
    await this.#clearObsolete();
    return isDropped;
  }

  async #rebuild(kept: Index): Promise<void> {
    const isReplaced = await this.#change((catalog, transaction) =>
      catalog.indexes.some((each) => each.id === kept.id && each.version === kept.version && isKept(each))
        ? this.#withAdded(catalog, [kept], 'start', transaction)
        : undefined,
    );
    if (isReplaced)
      emitWarning(
        'HTKV_INDEX_CHANGED',
        `the index ${JSON.stringify(kept.name)} of ${this.layout.name} is listed in unchangedIndexes, but a document's terms have changed, so it is built again`,
      );
    await this.register('query');
  }

  async #checkAtStart(known: KnownCatalog): Promise<void> {
    const { layout } = this;
    await this.#noteRetired(known);
    if (!layout.root.supports.writes) return;
    // A program that may only read does without. A write tries again.
    if (layout.writerKeys.addedTo(known.catalog) !== undefined)
      await this.#change((stored) => layout.writerKeys.addedTo(stored)).catch(() => undefined);
    const unknown = unknownIndex(known, this.#retired(known.catalog));
    if (unknown !== undefined) warn('writes of these documents will fail', layout.cannotKeep(unknown));
  }

  /** Warns of the retired indexes that this program needs, and records which of the others it has on standby. */
  async #noteRetired({ catalog, indexes }: KnownCatalog): Promise<void> {
    for (const index of indexes) {
      if (index.standby || !isRetired(catalog, index)) continue;
      this.#revived.add(index.name);
      const remedy =
        'this program still defines the index and rebuilds it, but programs that do not define it will ' +
        'drop it again when they write; remove its definition, or raise its version to keep the index';
      warn(
        `the index ${JSON.stringify(index.name)} was dropped`,
        new CodedError('DOCUMENTS_INDEX_UNKNOWN', remedy),
      );
    }
    // A program that may only read deploys nothing.
    if (this.#withExpected(catalog) !== undefined)
      await this.#change((stored) => this.#withExpected(stored)).catch(() => undefined);
  }

  /** Undefined if nothing changes. */
  #withExpected(catalog: IndexCatalog): IndexCatalog | undefined {
    const dropped = catalog.dropped?.map((drop) => {
      if (drop.isRetired !== true || catalog.indexes.some(({ name }) => name === drop.name)) return drop;
      const isExpected = this.layout.definitions.get(drop.name)?.standby === true || undefined;
      return isExpected === drop.isExpected ? drop : { ...drop, isExpected };
    });
    return dropped?.some((drop, at) => drop !== catalog.dropped![at]) ? { ...catalog, dropped } : undefined;
  }

  /** Deletes the entries of indexes that were dropped or replaced, except those from which a build has yet to inherit terms. */
  async #clearObsolete(): Promise<void> {
    const { layout } = this;
    const { root } = layout;
    const stored = catalogOf(await root.get(layout.catalogKey));
    for (const id of stored.obsolete) {
      if (stored.indexes.some((each) => each.replaces === id && !layout.gaps.has(each.id))) continue;
      await root.clear({ prefix: layout.entryPrefix(id) });
      for (const prefix of layout.isStrict ? [layout.skippedPrefix(id), layout.progressKey(id, '')] : [])
        await root.clear({ prefix });
      await this.#change((catalog, transaction) => {
        transaction.delete(layout.progressKey(id));
        if (catalog.obsolete.includes(id))
          return { ...catalog, obsolete: catalog.obsolete.filter((each) => each !== id) };
        // The store was cleared meanwhile, and a new index with this id may have lost entries.
        const indexes = inRepair(catalog).indexes.map((each, at) =>
          each.id === id ? each : catalog.indexes[at]!,
        );
        return indexes.some((each) => each.id === id) ? { ...catalog, indexes } : undefined;
      });
    }
  }

  #isAwaited(index: Index, occasion: Occasion): boolean {
    const isReliedOn =
      index.isRepair === true || (this.layout.isStrict && (occasion === 'write' || !index.standby));
    return index.unique && isReliedOn && this.builds.isDue(index);
  }

  /** Indexes that an older release has added again, and this one does not define. */
  #retired(catalog: IndexCatalog): string[] {
    return catalog.indexes
      .filter((each) => !this.layout.definitions.has(each.name) && isRetired(catalog, each))
      .map(({ name }) => name);
  }

  #missing(catalog: IndexCatalog, occasion: Occasion): CheckedDefinition[] {
    return [...this.layout.definitions.values()].filter((definition) => {
      const stored = catalog.indexes.find(({ name }) => name === definition.name);
      if (stored !== undefined) return stored.version < definition.version;
      return !definition.standby && (occasion === 'start' || dropOf(catalog, definition) === undefined);
    });
  }

  /**
   * Raises the versions of the indexes whose terms this program declares unchanged. After its start, they are from a previous release that
   * has built them again, without the documents that it cannot read.
   */
  #withKept(catalog: IndexCatalog, occasion: Occasion, transaction: StoreTransaction): IndexCatalog {
    const raised = occasion === 'start' ? this.#missing(catalog, occasion) : [];
    const indexes = catalog.indexes.map((old): StoredIndex => {
      const definition = raised.find(({ name }) => name === old.name);
      const isWhole = old.isComplete || isKept(old);
      if (!isWhole || definition?.unique !== old.unique || definition.keeps?.(old.version) !== true)
        return old;
      transaction.delete(this.layout.progressKey(old.id));
      const { version } = definition;
      return { ...old, version, isComplete: false, isRepair: true, replaces: old.id, sources: undefined };
    });
    return indexes.some((each, at) => each !== catalog.indexes[at]) ? { ...catalog, indexes } : catalog;
  }

  async #withAdded(
    catalog: IndexCatalog,
    added: readonly CheckedDefinition[],
    occasion: Occasion,
    transaction: StoreTransaction,
  ): Promise<IndexCatalog> {
    const { layout } = this;
    if (added.length === 0) return catalog;
    const first = transaction.entries(layout.keys.range({ limit: 1 }));
    const isComplete = await catchDamage(
      async () => (await first.toArray()).length === 0,
      () => false,
    );
    const forgotten = await forgottenIds(layout, catalog.lastId);
    // The ids that this program has seen before a loss are not used again either.
    const lastId = Math.max(catalog.lastId, layout.highestId, ...forgotten);
    const fresh = added.map(({ name, unique, version, source }, at): StoredIndex => {
      const old = catalog.indexes.find((each) => each.name === name);
      const wasEnforced = old?.unique === true && (old.isComplete || old.isRepair === true);
      const isRepair = !isComplete && (wasEnforced || forgotten.length > 0 || occasion !== 'start');
      const replaces =
        layout.isStrict && unique && wasEnforced && !isComplete ? (old.replaces ?? old.id) : undefined;
      return {
        name,
        id: lastId + 1 + at,
        unique,
        version,
        isComplete,
        isRepair: isRepair || undefined,
        replaces,
        sources: source === undefined ? undefined : [source],
      };
    });
    // A forgotten index may have progress and no entries.
    for (const { id } of isComplete ? [] : fresh) transaction.delete(layout.progressKey(id));
    const { indexes, obsolete } = without(
      catalog,
      added.map(({ name }) => name),
    );
    return {
      ...catalog,
      lastId: lastId + added.length,
      indexes: [...indexes, ...fresh],
      obsolete: [...obsolete, ...forgotten],
      dropped: catalog.dropped?.filter(({ name }) =>
        added.every((each) => each.name !== name || isRetired(catalog, each)),
      ),
    };
  }

  /** False if `change` returns undefined. */
  #change(
    change: (catalog: IndexCatalog, transaction: StoreTransaction) => Awaitable<IndexCatalog | undefined>,
    onDamage: (damage: Error) => Awaitable<undefined> = (damage) => Promise.reject(damage),
  ): Promise<boolean> {
    const { catalogKey } = this.layout;
    return runStep(this.layout, async (transaction) => {
      const stored = await catchDamage(() => transaction.get(catalogKey), onDamage);
      const changed = await change(catalogOf(stored), transaction);
      if (changed !== undefined) transaction.put(catalogKey, catalogText(changed));
      return changed !== undefined;
    });
  }
}

/** An index of the store that this program cannot keep. */
function unknownIndex(
  { catalog, indexes }: KnownCatalog,
  exempt: readonly string[],
): StoredIndex | undefined {
  return catalog.indexes.find(
    ({ id, name }) => !indexes.some((each) => each.id === id) && !exempt.includes(name),
  );
}
