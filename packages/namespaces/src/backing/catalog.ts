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
  StoreWatch,
  SyncStore,
} from '@htkv/engine';
import { CodedError, firstForm, joinBytes, startsWith } from '@htkv/state';

import type { NamespaceConfig, NamespaceStats } from '../base/namespace-config.ts';

export interface CatalogEntry {
  readonly name: string;
  readonly id: string;
  readonly config: NamespaceConfig;
  /** The totals to which the records of the namespace add. In form 1, those of a clean close, if there was one. */
  readonly stats?: NamespaceStats | undefined;
}

export interface Listed extends CatalogEntry {
  readonly version: number;
  /** Whether it has form 1, whose writers keep no totals in the store. */
  readonly isFirstForm: boolean;
}

/** The synchronous reads of a catalog. */
export type LocalCatalog = Pick<SyncStore, 'getEntry' | 'keys'>;

const NAMES = 'names/';
const UNNAMED = 'unnamed/';
const LOADING = 'loading';
const DELETING = 'deleting';
/** Versions that keep totals in memory refuse this form, so they cannot write past the totals in the store. */
const COUNTED_FORM = Uint8Array.of(0xff, 0x48, 0x54, 0x4b, 0x56, 3);

/** A byte order mark is part of a name. */
const text = new TextDecoder('utf-8', { ignoreBOM: true });

/** The catalog is synced whatever durability the engines have, because opening deletes keys that have no name in it. */
const ATOMIC_ON_DISK = { durability: 'disk', atomic: 'allOrNothing' } as const;

export class Catalog {
  readonly #store: KvStore;
  readonly #local: LocalCatalog | undefined;
  readonly #isExclusive: boolean;
  /** The entries as they were last read or written. */
  #known = new Map<string, Listed>();
  #wasRead = false;
  /** The watches that {@link close} ends. */
  readonly #watches = new Set<StoreWatch>();
  #isFollowing = false;
  #isClosed = false;

  /** `local` reads what other storages have written; `'exclusive'` if there are none. */
  constructor(store: KvStore, local: LocalCatalog | 'exclusive' | undefined) {
    this.#store = store;
    this.#isExclusive = local === 'exclusive';
    this.#local = local === 'exclusive' ? undefined : local;
  }

  /** The names, as far as they are known without waiting. */
  get names(): string[] {
    this.follow();
    const keys = this.#local?.keys({ prefix: NAMES }).toArray();
    return keys?.map((key) => text.decode(key).slice(NAMES.length)) ?? [...this.#known.keys()];
  }

  /** The entry, as far as it is known without waiting. */
  peek(name: string): Listed | undefined {
    this.follow();
    if (this.#local === undefined) return this.#known.get(name);
    // Such a name would be encoded like another one, or not at all.
    if (typeof name !== 'string' || !name.isWellFormed()) return undefined;
    return this.#note(name, this.#local.getEntry(NAMES + name));
  }

  read(name: string): Awaitable<Listed | undefined> {
    if (this.#isExclusive || typeof name !== 'string' || !name.isWellFormed()) return this.#known.get(name);
    const entry = this.#store.getEntry(NAMES + name);
    return entry instanceof Promise
      ? entry.then((found) => this.#note(name, found))
      : this.#note(name, entry);
  }

  /** The entry as of the last change that a watch here has seen. A node of a cluster asks no other. */
  readLocally(name: string): Awaitable<Listed | undefined> {
    return this.#local === undefined ? this.read(name) : this.peek(name);
  }

  async readAll(): Promise<ReadonlyMap<string, Listed>> {
    if (this.#isExclusive && this.#wasRead) return new Map(this.#known);
    const found = new Map<string, Listed>();
    for await (const [key, entry] of this.#store.fullEntries({ prefix: NAMES })) {
      const name = text.decode(key).slice(NAMES.length);
      found.set(name, this.#note(name, entry)!);
    }
    [this.#known, this.#wasRead] = [new Map(found), true];
    return found;
  }

  /** Over a store without synchronous reads, keeps what is known up to date with other storages. After a failure, the next call begins again. */
  follow(): void {
    if (this.#isFollowing || this.#isClosed || this.#isExclusive || this.#local !== undefined) return;
    if (!this.#store.supports.watch) return;
    const watch = this.#store.watch({ prefix: NAMES, persistent: false });
    this.#isFollowing = true;
    this.#during(watch, async () => {
      if (this.#wasRead) await this.readAll();
      for await (const { key } of watch) await this.read(text.decode(key).slice(NAMES.length));
    })
      .catch(() => undefined)
      .finally(() => (this.#isFollowing = false));
  }

  /** Calls `end` once the name no longer has this id, the catalog is closed, or the returned function is called. */
  onUnnamed({ name, id }: CatalogEntry, end: () => void): () => void {
    // A folder closes the shards of such a namespace, which ends their watches.
    if (this.#isExclusive) return () => undefined;
    const watch = this.#store.watch({ key: NAMES + name, persistent: false });
    // A failure of the store ends the namespace's own watch too, with its error.
    this.#during(watch, async () => {
      for await (const change of watch) if (change.type !== 'set' || listedOf(name, change).id !== id) break;
    }).then(end, () => undefined);
    return () => void watch.return();
  }

  close(): void {
    this.#isClosed = true;
    for (const watch of this.#watches) void watch.return();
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
   * The ids to delete: those that are marked so, those whose load began before `loadedBefore`, and those of
   * `ids` that have neither mark nor name. An id goes from loading to named to deleting, so reading the marks
   * before the names misses no id that is in use.
   */
  async abandoned(ids: readonly string[], loadedBefore: number): Promise<string[]> {
    const abandoned = new Set(ids);
    for (const [key, entry] of await this.#store.fullEntries({ prefix: UNNAMED }).toArray()) {
      const id = text.decode(key).slice(UNNAMED.length);
      const isAbandoned =
        text.decode(entry.value) === DELETING ||
        (entry.timestamp < loadedBefore &&
          (await this.#store.put(key, DELETING, { ifVersion: entry.version })) === 'applied');
      if (isAbandoned) abandoned.add(id);
      else abandoned.delete(id);
    }
    for (const { id } of (await this.readAll()).values()) abandoned.delete(id);
    return [...abandoned];
  }

  async #during(watch: StoreWatch, use: () => Promise<void>): Promise<void> {
    this.#watches.add(watch);
    try {
      await use();
    } finally {
      this.#watches.delete(watch);
      await watch.return();
    }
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

  #note(name: string, entry: Entry | undefined): Listed | undefined {
    if (entry === undefined) this.#known.delete(name);
    else if (this.#known.get(name)?.version !== entry.version) this.#known.set(name, listedOf(name, entry));
    return this.#known.get(name);
  }
}

export function conditionOf({ name, version }: Listed): { readonly key: string; readonly version: number } {
  return { key: NAMES + name, version };
}

export function commandOf({ name, id, config, stats }: CatalogEntry): SingleInput {
  const json = new TextEncoder().encode(JSON.stringify({ id, config, stats }));
  return { type: 'set', key: NAMES + name, value: joinBytes(COUNTED_FORM, json) };
}

function markOf(id: string, state: string): SingleInput {
  return { type: 'set', key: UNNAMED + id, value: state };
}

function listedOf(name: string, { value, version }: Pick<Entry, 'value' | 'version'>): Listed {
  const isFirstForm = !startsWith(value, COUNTED_FORM);
  const json = isFirstForm
    ? firstForm(value, 'the settings of a namespace')
    : value.subarray(COUNTED_FORM.length);
  try {
    const { id, config, stats } = JSON.parse(text.decode(json)) as CatalogEntry;
    return { name, id, config, stats, version, isFirstForm };
  } catch (error) {
    const message = 'expected the settings of a namespace, found other bytes';
    throw new CodedError('NAMESPACES_CATALOG_CORRUPT', message, { cause: error });
  }
}
