/** Writes of documents, as bytes, that keep the indexes in the same commit: by themselves, and in a transaction. */
import { copyBytes, keyText, withOwnBytes, type SingleCommand } from '@htkv/state';
import {
  BaseStore,
  checkKnownOptions,
  commitCommand,
  keyBytes,
  valueBytes,
  type Awaitable,
  type BytesLike,
  type Commit,
  type CommitOptions,
  type Entry,
  type RangeOptions,
  type SingleInput,
  type StoreRange,
  type StoreSupport,
  type StoreTransaction,
  type StoreWatch,
  type TransactionEntry,
  type TransactionPutOptions,
} from '@htkv/store';
import { KeyLocks, partOf, unsupported, whenReady } from '@htkv/store/internal';

import type { Collection, EntryReader } from './collection.ts';
import { entryChanges, readAll, type DocumentChange, type EntryChange } from './entry-changes.ts';

/** Remembers the versions that it has read. */
class Reads implements EntryReader {
  readonly conditions: { readonly key: Uint8Array; readonly version: number | undefined }[] = [];
  readonly #store: EntryReader;

  constructor(store: EntryReader) {
    this.#store = store;
  }

  getEntry(key: Uint8Array): Awaitable<TransactionEntry | undefined> {
    return whenReady(this.#store.getEntry(key), (entry) => {
      this.conditions.push({ key, version: entry?.version });
      return entry;
    });
  }

  async areCurrent(): Promise<boolean> {
    const entries = await readAll(
      this.#store,
      this.conditions.map(({ key }) => key),
    );
    return entries.every((entry, at) => entry?.version === this.conditions[at]!.version);
  }
}

/** The view of the documents, whose commits also write their index entries. */
export class IndexingStore extends BaseStore {
  readonly #collection: Collection;
  /** Writers of one document take turns, where reads take time. */
  readonly #locks = new KeyLocks();

  constructor(collection: Collection) {
    super();
    this.#collection = collection;
  }

  get supports(): StoreSupport {
    return this.#collection.view.supports;
  }

  getEntry(key: BytesLike): Awaitable<Entry | undefined> {
    return this.#collection.view.getEntry(key);
  }

  fullEntries(range?: RangeOptions): StoreRange<[key: Uint8Array, entry: Entry]> {
    return this.#collection.view.fullEntries(range);
  }

  override versions(range?: RangeOptions): StoreRange<[key: Uint8Array, version: number]> {
    return this.#collection.view.versions(range);
  }

  watch(): StoreWatch {
    return this.#collection.view.watch();
  }

  async close(): Promise<void> {}

  /** On an engine it has written when it returns, as a plain write has. */
  async commit(given: readonly SingleInput[], options: CommitOptions = {}): Promise<Commit> {
    const { root, view } = this.#collection;
    const { keys } = view.whole;
    const commands = withOwnBytes(commitCommand(given, options).commands);
    const prefixed = keys.commitOptions(options);
    const release = root.supports.synchronous ? undefined : await this.#locks.lock({ commands });
    try {
      for (;;) {
        const reads = new Reads(root);
        const planned = this.#plan(commands, reads);
        const entries = planned instanceof Promise ? await planned : planned;
        const conditions = [...(prefixed.conditions ?? []), ...reads.conditions];
        const commit = await root.commit([...keys.commands(commands), ...entries], {
          ...prefixed,
          conditions,
        });
        // If nothing that was read has changed, a condition of the caller does not hold.
        if (!commit.applied && !(await reads.areCurrent())) continue;
        const own = <Item>(items: readonly Item[]): Item[] => items.slice(0, commands.length);
        return {
          ...commit,
          outcomes: own(commit.outcomes),
          existed: own(commit.existed),
          versions: own(commit.versions),
        };
      }
    } finally {
      release?.();
    }
  }

  protected override now(): number {
    return (this.#collection.root as { now?(): number }).now?.() ?? super.now();
  }

  #plan(commands: readonly SingleCommand[], reads: Reads): Awaitable<EntryChange[]> {
    const collection = this.#collection;
    const keys = commands.map(({ key }) => collection.documentKey(key));
    return whenReady(readAll(reads, [collection.catalogKey, ...keys]), ([catalog, ...stored]) => {
      const changes = new Map<string, DocumentChange>();
      commands.forEach((command, at) => {
        const { key, ifVersion, ifPresent } = command;
        const ifAbsent = command.type === 'set' && command.ifAbsent;
        const earlier = changes.get(keyText(key));
        const isPresent = (earlier === undefined ? stored[at] : earlier.after) !== undefined;
        if (ifVersion !== undefined && earlier !== undefined)
          throw unsupported('ifVersion after another write of the same document in one commit');
        if (ifVersion !== undefined && ifVersion !== stored[at]?.version) return;
        if (isPresent ? ifAbsent === true : ifPresent === true) return;
        changes.set(keyText(key), {
          key,
          before: stored[at],
          after: command.type === 'set' ? command : undefined,
        });
      });
      return entryChanges(collection, reads, collection.indexesToKeep(catalog), [...changes.values()]);
    });
  }
}

/** The last write of each transaction whose reads take time. They run one after the other, so that each sees those before. */
const pending = new WeakMap<StoreTransaction, Promise<void>>();

/** Writes a document, or without `value` deletes it, in a transaction of the store below the view. */
export function writeInTransaction(
  collection: Collection,
  whole: StoreTransaction,
  given: { key: BytesLike; value?: BytesLike; options?: TransactionPutOptions | undefined },
): Awaitable<void> {
  const key = copyBytes(keyBytes(given.key));
  const value = given.value === undefined ? undefined : copyBytes(valueBytes(given.value));
  const documentKey = collection.documentKey(key);
  const lent = given.options ?? {};
  checkKnownOptions(lent, ['expiresAt', 'ttl'], 'options');
  const options = { expiresAt: lent.expiresAt, ttl: lent.ttl };
  const write = (): Awaitable<void> =>
    whenReady(readAll(whole, [collection.catalogKey, documentKey]), ([catalog, before]) => {
      // A `ttl` ends at a time that only the transaction knows, and that differs from any stored one.
      const after = value && { value, expiresAt: options.ttl === undefined ? options.expiresAt : -1 };
      const indexes = collection.indexesToKeep(catalog);
      return whenReady(entryChanges(collection, whole, indexes, [{ key, before, after }]), (entries) => {
        if (value === undefined) whole.delete(documentKey);
        else whole.put(documentKey, value, options);
        for (const entry of entries) {
          if (entry.type === 'delete') whole.delete(entry.key);
          else whole.put(entry.key, entry.value, options);
        }
      });
    });
  const earlier = pending.get(whole);
  const written = earlier === undefined ? write() : earlier.then(write, write);
  if (!(written instanceof Promise)) return written;
  pending.set(whole, written);
  return partOf(whole, written);
}
