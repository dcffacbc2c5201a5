/**
 * The names of the namespaces, each with its settings and the id of its keys, and the ids that have no name
 * while they are loaded or deleted. Every change is conditional, so several storages can share a catalog.
 */
import type {
  Awaitable,
  CommitOptions,
  Entry,
  KvStore,
  SingleInput,
  SyncStore,
  WatchOptions,
} from '@htkv/engine';
import { CodedError, startsWith, type KeyCondition } from '@htkv/state';
import { joinBytes } from '@htkv/state/internal';
import {
  NAMESPACE_COUNTED_FORM,
  NAMESPACE_KEYS,
  namespaceJsonOf,
  ResumingWatch,
  type WatchListener,
} from '@htkv/store/internal';

import { isUnreadableKey, orDamage, warnOfDamage } from '../base/damage.ts';
import type { NamespaceConfig, NamespaceStats } from '../base/namespace-config.ts';
import type { LocalKeys } from './local-keys.ts';

/** The snapshot file from which a namespace was loaded. */
export interface Loaded {
  readonly origin: string;
  readonly savedAt: number;
}

export interface CatalogEntry {
  readonly name: string;
  readonly id: string;
  readonly config: NamespaceConfig;
  /** The totals to which the records of the namespace add. In form 1, those of a clean close, if there was one. */
  readonly stats?: NamespaceStats | undefined;
  /** Only if it has kept the name that it has in that file. */
  readonly loaded?: Loaded | undefined;
}

export interface Listed extends CatalogEntry {
  readonly version: number;
  /** Whether it has form 1, whose writers keep no totals in the store. */
  readonly isFirstForm: boolean;
}

/** The synchronous reads of a catalog. */
export type LocalCatalog = Pick<SyncStore, 'getEntry' | 'keys'>;

export const NAMES: string = NAMESPACE_KEYS.names;
const UNNAMED = 'unnamed/';
const LOADING = 'loading';
const DELETING = 'deleting';
/** Like no mark, but with a version on which a change can depend. */
const KEPT = 'kept';

/** A byte order mark is part of a name. */
const text = new TextDecoder('utf-8', { ignoreBOM: true });

/** The catalog is synced whatever durability the engines have, so that no key is on disk before its name or mark. */
const ATOMIC_ON_DISK = { durability: 'disk', atomic: 'allOrNothing' } as const;

export class NamespaceCatalog {
  readonly #store: KvStore;
  readonly #local: LocalCatalog | undefined;
  readonly #keys: LocalKeys | undefined;
  readonly #isExclusive: boolean;
  /** The entries as they were last read or written. */
  #known = new Map<string, Listed>();
  /** The errors of the entries that {@link readAll} has found damaged, by name. */
  #damaged = new Map<string, Error>();
  #wasRead = false;
  /** The watches that {@link close} ends. */
  readonly #watches = new Set<ResumingWatch>();

  /** `local` reads what other storages have written; `'exclusive'` if there are none. `keys` are those of `store`. */
  constructor(store: KvStore, local: LocalCatalog | 'exclusive' | undefined, keys?: LocalKeys) {
    this.#store = store;
    this.#keys = keys;
    this.#isExclusive = local === 'exclusive';
    this.#local = local === 'exclusive' ? undefined : local;
  }

  /** The store of the catalog, for the other records of the storage. */
  get records(): KvStore {
    return this.#store;
  }

  /** The names, as far as they are known without waiting. */
  get names(): string[] {
    const keys = this.#local?.keys({ prefix: NAMES }).toArray();
    if (keys === undefined) return [...this.#known.keys(), ...this.#damaged.keys()];
    return keys.map((key) => text.decode(key).slice(NAMES.length));
  }

  /** The entry, as far as it is known without waiting. */
  peek(name: string): Listed | undefined {
    if (this.#local === undefined) return this.#recall(name);
    // Such a name would be encoded like another one, or not at all.
    if (typeof name !== 'string' || !name.isWellFormed()) return undefined;
    return this.#local === (this.#store as object)
      ? (this.read(name) as Listed | undefined)
      : this.#note(name, this.#local.getEntry(NAMES + name));
  }

  read(name: string): Awaitable<Listed | undefined> {
    if (this.#isExclusive || typeof name !== 'string' || !name.isWellFormed()) return this.#recall(name);
    const entry = this.#keys ? this.#keys.readEntry(NAMES + name) : this.#store.getEntry(NAMES + name);
    return entry instanceof Promise
      ? entry.then((found) => this.#note(name, found))
      : this.#note(name, entry);
  }

  /** For a commit through `LocalKeys`, the conditions that `listed` is still there. */
  localConditions(listed: Listed): KeyCondition[] {
    return this.#keys === undefined ? [] : [this.#keys.condition(conditionOf(listed))];
  }

  /** The entry as of the last change that a watch here has seen. A node of a cluster asks no other. */
  readLocally(name: string): Awaitable<Listed | undefined> {
    return this.#local === undefined ? this.read(name) : this.peek(name);
  }

  /** All entries that are not damaged. */
  async readAll(): Promise<ReadonlyMap<string, Listed>> {
    if (this.#isExclusive && this.#wasRead) return new Map(this.#known);
    const [found, damaged] = [new Map<string, Listed>(), new Map<string, Error>()];
    for (const [name, entry] of await this.#entriesBelow(NAMES)) {
      if (isUnreadableKey(entry)) {
        damaged.set(name, entry);
        warnOfDamage(`the namespace ${JSON.stringify(name)} cannot be used`, entry);
      } else found.set(name, this.#note(name, entry)!);
    }
    [this.#known, this.#damaged, this.#wasRead] = [new Map(found), damaged, true];
    return found;
  }

  /** Throws `STORAGE_CORRUPT` if {@link readAll} has left out an entry. */
  requireUndamaged(): void {
    for (const damage of this.#damaged.values()) throw damage;
  }

  /** Over a store without synchronous reads, keeps what is known up to date with other storages. */
  follow(): void {
    if (this.#isExclusive || this.#local !== undefined || !this.#store.supports.watch) return;
    this.#watch(
      { prefix: NAMES },
      {
        onChange: ({ key }) => this.read(text.decode(key).slice(NAMES.length)),
        onGap: () => this.readAll(),
      },
    );
  }

  /** Calls `end` once the name no longer has this id, the catalog is closed, or the returned function is called. */
  onUnnamed({ name, id }: CatalogEntry, end: () => void): () => void {
    // A folder closes the shards of such a namespace, which ends their watches.
    if (this.#isExclusive) return () => undefined;
    const watch: ResumingWatch = this.#watch(
      { key: NAMES + name },
      {
        onChange: (change) => (change.type !== 'set' || listedOf(name, change).id !== id) && watch.stop(),
        onGap: async () => (await this.readLocally(name))?.id !== id && watch.stop(),
      },
    );
    void watch.ended.then(end);
    return () => watch.stop();
  }

  close(): void {
    for (const watch of this.#watches) watch.stop();
  }

  /**
   * Names ids in one commit, and marks the ids that had these names in `before` for deletion. Resolves with
   * false if one of these names has changed since, or with `isWhole` any name.
   */
  async add(
    entries: readonly CatalogEntry[],
    before: ReadonlyMap<string, Listed>,
    {
      isWhole,
      wereLoading,
    }: { readonly isWhole: boolean; readonly wereLoading?: ReadonlyMap<string, number> },
  ): Promise<boolean> {
    const replaced = entries.flatMap(({ name }) => before.get(name) ?? []);
    const marks = [
      ...replaced.map(({ id }) => markOf(id, DELETING)),
      ...Array.from(wereLoading ?? [], ([id, ifVersion]): SingleInput => {
        return { type: 'delete', key: UNNAMED + id, ifVersion };
      }),
    ];
    const versions = Array.from(before.values(), ({ name, version }) => [NAMES + name, version] as const);
    return this.#write(entries, marks, {
      conditions: entries.map(({ name }) => ({ key: NAMES + name, version: before.get(name)?.version })),
      ranges: isWhole ? [{ prefix: NAMES, versions }] : undefined,
    });
  }

  /** Writes `listed` in form 3, if the catalog still has its version. */
  replace(listed: Listed): Promise<boolean> {
    return this.#write([listed], [], { conditions: [conditionOf(listed)], freesRoom: true });
  }

  /** Takes the name away and marks its id for deletion, if the catalog still has `listed`. */
  async unname(listed: Listed): Promise<boolean> {
    const { applied } = await this.#store.commit(
      [{ type: 'delete', key: NAMES + listed.name, ifVersion: listed.version }, markOf(listed.id, DELETING)],
      { ...ATOMIC_ON_DISK, freesRoom: true },
    );
    if (applied) this.#known.delete(listed.name);
    return applied;
  }

  /** Keeps other storages from deleting the keys of `id`, and returns the version that {@link add} needs. */
  async markLoading(id: string): Promise<number> {
    return (await this.#store.commit([markOf(id, LOADING)], ATOMIC_ON_DISK)).versions[0]!;
  }

  /** Whether a mark of {@link markLoading} still has its version. */
  async isLoading(id: string, version: number): Promise<boolean> {
    return (await this.#store.getEntry(UNNAMED + id))?.version === version;
  }

  /** Removes the mark of an id whose keys are deleted. */
  async forget(id: string): Promise<void> {
    await this.#store.delete(UNNAMED + id);
  }

  /**
   * The ids to delete: those that are marked so, and those whose load began before `loadedBefore` and broke off. After a
   * complete load the mark proves nothing, because it comes back if the commit that named the id is lost.
   */
  async abandoned(loadedBefore: number, wasLoaded: (id: string) => Promise<boolean>): Promise<string[]> {
    const abandoned = new Set<string>();
    for (const [id, entry] of await this.#entriesBelow(UNNAMED)) {
      if (isUnreadableKey(entry)) {
        warnOfDamage(
          'the leftover keys of a namespace that was being loaded or deleted are kept on disk, ' +
            'because its status record is damaged',
          entry,
        );
        continue;
      }
      let state = text.decode(entry.value);
      if (state === LOADING && entry.timestamp < loadedBefore) {
        state = (await wasLoaded(id)) ? KEPT : DELETING;
        if ((await this.#mark(id, state, entry.version)) === undefined) continue;
      }
      if (state === DELETING) abandoned.add(id);
    }
    if (abandoned.size > 0) for (const { id } of (await this.readAll()).values()) abandoned.delete(id);
    return [...abandoned];
  }

  /** After a loss of records: the end of any load may be among them, so its keys are kept as those of an unnamed namespace. */
  async keepLoads(): Promise<void> {
    for (const [id, entry] of await this.#entriesBelow(UNNAMED))
      if (!isUnreadableKey(entry) && text.decode(entry.value) === LOADING)
        await this.#mark(id, KEPT, entry.version);
  }

  /**
   * Those of `ids` that no readable record names, or marks as being loaded or deleted. An id goes from loading to named, so
   * reading the marks before the names misses no id that is in use.
   */
  async withoutOwner(ids: readonly string[]): Promise<string[]> {
    const left = new Set(ids);
    // In a store that has lost writes, a mark may be outdated.
    if (this.#store.supports.uncertainUpToVersion === undefined) {
      for (const [id, entry] of await this.#entriesBelow(UNNAMED))
        if (!isUnreadableKey(entry) && text.decode(entry.value) !== KEPT) left.delete(id);
    }
    for (const { id } of (await this.readAll()).values()) left.delete(id);
    return [...left];
  }

  /** Gives an id without owner a new mark, and returns its version; undefined if it has an owner by now. */
  async claim(id: string): Promise<number | undefined> {
    await this.#removeIfDamaged(UNNAMED + id);
    const entry = await this.#store.getEntry(UNNAMED + id);
    if (entry !== undefined && text.decode(entry.value) !== KEPT) return undefined;
    const version = await this.#mark(id, KEPT, entry?.version);
    if (version === undefined || (await this.withoutOwner([id])).length > 0) return version;
    await this.#store.delete(UNNAMED + id, { ifVersion: version });
    return undefined;
  }

  /** Marks an id for deletion, if its mark still has the version of {@link claim}. */
  async markDeleting(id: string, version: number): Promise<boolean> {
    return (await this.#mark(id, DELETING, version)) !== undefined;
  }

  /** Frees a name whose record is damaged. Its keys stay. */
  async freeIfDamaged(name: string): Promise<void> {
    if (await this.#removeIfDamaged(NAMES + name)) this.#note(name, undefined);
  }

  async #removeIfDamaged(key: string): Promise<boolean> {
    if (!isUnreadableKey(await orDamage(() => this.#store.getEntry(key)))) return false;
    await this.#store.delete(key, { durability: 'disk' });
    return true;
  }

  /** Replaces the mark that has `version`, or none, and returns the new version; undefined if it has changed. */
  async #mark(id: string, state: string, version: number | undefined): Promise<number | undefined> {
    const options = { ...ATOMIC_ON_DISK, freesRoom: true, conditions: [{ key: UNNAMED + id, version }] };
    const { applied, versions } = await this.#store.commit([markOf(id, state)], options);
    return applied ? versions[0] : undefined;
  }

  /** The entries by the rest of their keys, with the error in place of each that is damaged. */
  async #entriesBelow(prefix: string): Promise<Map<string, Entry | Error>> {
    const restOf = (key: Uint8Array): string => text.decode(key).slice(prefix.length);
    const all = await orDamage(() => this.#store.fullEntries({ prefix }).toArray());
    if (!isUnreadableKey(all)) return new Map(all.map(([key, entry]) => [restOf(key), entry]));
    const found = new Map<string, Entry | Error>();
    for await (const key of this.#store.keys({ prefix })) {
      const entry = await orDamage(() => this.#store.getEntry(key));
      if (entry !== undefined) found.set(restOf(key), entry);
    }
    return found;
  }

  #watch(keys: WatchOptions, listener: WatchListener): ResumingWatch {
    const watch = new ResumingWatch(this.#store, { ...keys, persistent: false }, listener);
    this.#watches.add(watch);
    void watch.ended.then(() => this.#watches.delete(watch));
    return watch;
  }

  async #write(
    entries: readonly CatalogEntry[],
    more: readonly SingleInput[],
    options: CommitOptions,
  ): Promise<boolean> {
    const commands = [...entries.map(commandOf), ...more];
    const { applied, versions } = await this.#store.commit(commands, { ...options, ...ATOMIC_ON_DISK });
    for (const [index, entry] of applied ? entries.entries() : []) {
      this.#known.set(entry.name, { ...entry, version: versions[index]!, isFirstForm: false });
    }
    return applied;
  }

  #recall(name: string): Listed | undefined {
    const damage = this.#damaged.get(name);
    if (damage !== undefined) throw damage;
    return this.#known.get(name);
  }

  #note(name: string, entry: Entry | undefined): Listed | undefined {
    this.#damaged.delete(name);
    if (entry === undefined) this.#known.delete(name);
    else if (this.#known.get(name)?.version !== entry.version) this.#known.set(name, listedOf(name, entry));
    return this.#known.get(name);
  }
}

export function conditionOf({ name, version }: Listed): { readonly key: string; readonly version: number } {
  return { key: NAMES + name, version };
}

export function commandOf({ name, id, config, stats, loaded }: CatalogEntry): SingleInput {
  const json = new TextEncoder().encode(JSON.stringify({ id, config, stats, loaded }));
  return { type: 'set', key: NAMES + name, value: joinBytes(NAMESPACE_COUNTED_FORM, json) };
}

function markOf(id: string, state: string): SingleInput {
  return { type: 'set', key: UNNAMED + id, value: state };
}

function listedOf(name: string, { value, version }: Pick<Entry, 'value' | 'version'>): Listed {
  const isFirstForm = !startsWith(value, NAMESPACE_COUNTED_FORM);
  const json = namespaceJsonOf(value);
  try {
    const { id, config, stats, loaded } = JSON.parse(text.decode(json)) as CatalogEntry;
    return { name, id, config, stats, loaded, version, isFirstForm };
  } catch (error) {
    const message = 'the stored namespace settings are corrupt; restore the storage from a backup';
    throw new CodedError('NAMESPACES_CATALOG_CORRUPT', message, { cause: error });
  }
}
