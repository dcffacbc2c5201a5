/** An encoded store whose writes keep indexes of its documents. */
import { ArgumentTypeError, CodedError, errorCode, withOwnBytes } from '@htkv/state';
import type {
  Awaitable,
  EncodedTransaction,
  KvStore,
  TransactionOptions,
  TransactionPutOptions,
} from '@htkv/store';
import {
  checkFunction,
  EncodedStore,
  encodedTransaction,
  joinTransaction,
  type AnyTransaction,
  type PrefixedTransaction,
} from '@htkv/store/internal';

import { checkEncoded } from '../encodings/check-encoded.ts';
import { BoundTypes } from './bound-types.ts';
import { checkDefinitions, type IndexDefinition } from './definitions.ts';
import {
  pagedIndex,
  TUPLE_RANGES,
  type DocumentIndex,
  type PagedIndex,
  type RangeSyntax,
} from './document-index.ts';
import { isMigrationFailure } from './failed-migrations.ts';
import type { QuerySource } from './index-scan.ts';
import { IndexingStore } from './indexing-writes.ts';
import { inspect, type IndexFault } from './inspection.ts';
import { IndexLayout, type KnownCatalog } from './layout.ts';
import { IndexRegistry } from './registry.ts';
import {
  documentWrite,
  inTurn,
  newerCatalog,
  useNewerCatalog,
  writeInTransaction,
  type Expiry,
} from './transaction-writes.ts';

type Indexes<Name extends string, Key, Document> = Readonly<Record<Name, DocumentIndex<Key, Document>>>;
type PagedIndexes<Name extends string, Key, Document> = Readonly<Record<Name, PagedIndex<Key, Document>>>;

/**
 * A transaction on indexed documents. Await each write, because it reads the previous document first. A
 * failed write changes nothing.
 */
export interface IndexedTransaction<Key, KeyRead, Value, ValueRead, Name extends string> extends Omit<
  EncodedTransaction<Key, Value, ValueRead, KeyRead>,
  'put' | 'delete'
> {
  readonly by: Indexes<Name, KeyRead, ValueRead>;
  put(key: Key, value: Value, options?: Omit<TransactionPutOptions, 'system'>): Awaitable<void>;
  delete(key: Key): Awaitable<void>;
}

/** A subset of {@link IndexedDocuments}, which has more methods and needs fewer type arguments. */
export interface IndexedStore<
  Store extends KvStore,
  Key,
  KeyRead,
  Value,
  ValueRead,
  Name extends string,
> extends Omit<EncodedStore<Store, Key, KeyRead, Value, ValueRead>, 'in' | 'transaction'> {
  readonly by: Indexes<Name, KeyRead, ValueRead>;
  transaction<Result>(
    body: (transaction: IndexedTransaction<Key, KeyRead, Value, ValueRead, Name>) => Result | Promise<Result>,
    options?: TransactionOptions,
  ): Promise<Result>;
  in(transaction: AnyTransaction): IndexedTransaction<Key, KeyRead, Value, ValueRead, Name>;
  ready(): Promise<void>;
  dropIndex(name: string): Promise<boolean>;
}

/** Index maintenance methods. */
export interface IndexCare<Key> {
  /**
   * Resolves when all indexes are built. Rejects with the error that stopped a build, such as
   * `DOCUMENTS_NOT_UNIQUE`.
   */
  ready(): Promise<void>;
  /**
   * Drops an index, even one that this program does not define. Resolves with `false` if it does not exist.
   */
  dropIndex(name: string): Promise<boolean>;
  /**
   * Compares the indexes with the documents, and resolves with the inconsistencies. Concurrent writes are
   * safe. O(documents + entries).
   */
  verify(): Promise<IndexFault<Key>[]>;
  /**
   * Adds missing index entries and deletes stale ones. The remaining `faults` can be fixed only by changing
   * the documents.
   */
  repair(): Promise<{ readonly repaired: number; readonly faults: IndexFault<Key>[] }>;
  /** Returns the key of the document that caused `error`, if known. */
  keyOf(error: unknown): Key | undefined;
}

interface DocumentsTransaction<
  Key,
  KeyRead,
  Value,
  ValueRead,
  Name extends string,
> extends IndexedTransaction<Key, KeyRead, Value, ValueRead, Name> {
  readonly by: PagedIndexes<Name, KeyRead, ValueRead>;
  /**
   * Updates a document, preserving its expiry time unless `options` sets one. Rejects with
   * `ENGINE_KEY_ABSENT` if it does not exist.
   */
  update(key: Key, change: (value: ValueRead) => Value, options?: Expiry): Promise<ValueRead>;
}

/** An encoded store with indexes. Its writes reject with `DOCUMENTS_NOT_UNIQUE` and `DOCUMENTS_INDEX_UNKNOWN` too. */
export interface IndexedDocuments<
  Key,
  Value,
  Name extends string = never,
  Store extends KvStore = KvStore,
  KeyRead = Key,
  ValueRead = Value,
>
  extends EncodedStore<Store, Key, KeyRead, Value, ValueRead>, IndexCare<KeyRead> {
  /** Queries wait until their index is complete. */
  readonly by: PagedIndexes<Name, KeyRead, ValueRead>;
  transaction<Result>(
    body: (
      transaction: DocumentsTransaction<Key, KeyRead, Value, ValueRead, Name>,
    ) => Result | Promise<Result>,
    options?: TransactionOptions,
  ): Promise<Result>;
  /**
   * Joins a transaction on the same store. Queries in it cannot wait for an index build, and reject with
   * `DOCUMENTS_INDEX_INCOMPLETE` instead.
   */
  in(transaction: AnyTransaction): DocumentsTransaction<Key, KeyRead, Value, ValueRead, Name>;
}

/**
 * Adds indexes to `documents`, which must be in a prefixed view. New indexes are built in the background.
 * Write only through the returned store: writes that bypass it do not update the indexes. Rejects with a
 * `TypeError` or the store's write errors.
 */
export async function indexed<Store extends KvStore, Key, KeyRead, Value, ValueRead, Name extends string>(
  documents: EncodedStore<Store, Key, KeyRead, Value, ValueRead>,
  indexes: Readonly<Record<Name, IndexDefinition<NoInfer<ValueRead>>>>,
): Promise<IndexedDocuments<Key, Value, Name, Store, KeyRead, ValueRead>> {
  checkEncoded(documents);
  if (documents instanceof Documents)
    throw new ArgumentTypeError('the store already has indexes; pass the underlying encoded store');
  const layout = new IndexLayout(documents.store, documents.codec, checkDefinitions(indexes), false);
  return (await Documents.open(layout, TUPLE_RANGES)) as never;
}

type UntypedTransaction = DocumentsTransaction<unknown, unknown, unknown, unknown, string>;

/** For each `DOCUMENTS_INDEX_INCOMPLETE`, what a transaction can wait for before it runs again. */
const remedies = new WeakMap<object, () => Promise<void>>();

export class Documents
  extends EncodedStore<KvStore, unknown, unknown, unknown, unknown>
  implements IndexCare<unknown>
{
  readonly by: PagedIndexes<string, unknown, unknown>;
  /** The documents as bytes. Unlike those of `store`, its writes keep the indexes. */
  readonly indexing: IndexingStore;
  readonly layout: IndexLayout;
  readonly #registry: IndexRegistry;
  readonly #syntax: RangeSyntax;
  readonly #boundTypes: ReadonlyMap<string, BoundTypes>;

  static async open(layout: IndexLayout, syntax: RangeSyntax): Promise<Documents> {
    const registry = new IndexRegistry(layout);
    await registry.register('start');
    return new Documents(registry, syntax);
  }

  constructor(registry: IndexRegistry, syntax: RangeSyntax) {
    const { layout } = registry;
    const indexing = new IndexingStore(registry);
    super(layout.documents, layout.codec, indexing);
    this.indexing = indexing;
    this.layout = layout;
    this.#registry = registry;
    this.#syntax = syntax;
    this.#boundTypes = new Map(
      [...layout.definitions.keys()].map((name) => [name, new BoundTypes(layout.root)]),
    );
    this.by = this.#indexes({
      layout,
      reader: layout.root,
      catalogFor: (value) => layout.read(value),
      whenComplete: (known, name) => this.#whenComplete(known, name),
    });
  }

  async ready(): Promise<void> {
    const registry = this.#registry;
    await Promise.all((await registry.activeNames()).map((name) => registry.builds.complete(name)));
  }

  async dropIndex(name: string): Promise<boolean> {
    if (typeof name !== 'string') throw new ArgumentTypeError('the index name must be a string');
    return this.#registry.drop(name);
  }

  async verify(): Promise<IndexFault<unknown>[]> {
    return this.#inspect('verify');
  }

  async repair(): Promise<{ readonly repaired: number; readonly faults: IndexFault<unknown>[] }> {
    const all = await this.#inspect('repair');
    const faults = all.filter(({ error }) => error !== undefined);
    return { repaired: all.length - faults.length, faults };
  }

  keyOf(error: unknown): unknown {
    if (errorCode(error) === undefined && !isMigrationFailure(error)) return undefined;
    const { key } = error as { key?: unknown };
    return key instanceof Uint8Array ? this.layout.decodedKey(key) : key;
  }

  override async transaction<Result>(
    body: (transaction: UntypedTransaction) => Result | Promise<Result>,
    options?: TransactionOptions,
  ): Promise<Result> {
    checkFunction(body, 'the transaction callback');
    const own = withOwnBytes(options);
    for (;;) {
      try {
        return await this.store.transaction((inner) => body(this.#over(inner as PrefixedTransaction)), own);
      } catch (error) {
        const remedy = remedies.get(error as object);
        if (remedy === undefined) throw error;
        await remedy();
      }
    }
  }

  override in(transaction: AnyTransaction): UntypedTransaction {
    return this.#over(joinTransaction(this.layout.view, transaction) as PrefixedTransaction);
  }

  /** Runs `step` in turn with the other writes of a transaction. It writes through its argument; without a value, that deletes. */
  inTurn<Result>(
    transaction: AnyTransaction,
    step: (write: (...given: Parameters<typeof documentWrite>) => Awaitable<void>) => Awaitable<Result>,
  ): Awaitable<Result> {
    const { whole } = joinTransaction(this.layout.view, transaction) as PrefixedTransaction;
    return inTurn(whole, () =>
      step((...given) => writeInTransaction(this.#registry, whole, documentWrite(...given))),
    );
  }

  async #inspect(mode: 'verify' | 'repair'): Promise<IndexFault<unknown>[]> {
    const layout = this.layout;
    const faults: IndexFault<unknown>[] = [];
    for (const name of await this.#registry.activeNames()) {
      // What stops the build is among the faults.
      await this.#registry.builds.complete(name).catch(() => undefined);
      for (const { kind, index, key, error } of await inspect(layout, name, mode))
        faults.push({ kind, index, key: key && layout.decodedKey(key), ...(error && { error }) });
    }
    return faults;
  }

  async #whenComplete(known: KnownCatalog, name: string): Promise<void> {
    if (this.#registry.hasLost(known)) await this.#registry.register('query');
    await this.#registry.builds.complete(name);
  }

  #over(inner: PrefixedTransaction): UntypedTransaction {
    const { codec } = this;
    const { whole } = inner;
    const write = (...given: Parameters<typeof documentWrite>): Awaitable<void> => {
      const own = documentWrite(...given);
      return inTurn(whole, () => writeInTransaction(this.#registry, whole, own));
    };
    return {
      ...encodedTransaction(this.layout.ownKeysOf(inner), codec),
      by: this.#indexes(this.#sourceIn(inner)),
      put: (key, value, options) => write(codec.keyToWrite(key), codec.valueToWrite(value), options),
      delete: (key) => write(codec.key(key)),
      update: (key, change, options) => {
        checkFunction(change, 'the update callback');
        const own = documentWrite(codec.key(key), undefined, options);
        return inTurn(whole, async () => {
          const entry = requirePresent(await inner.getEntry(own.key));
          const value = codec.valueToWrite(change(codec.decodeExactly(entry.value)));
          const changed = documentWrite(own.key, value, expiryAfter(entry, own.expiry));
          await writeInTransaction(this.#registry, whole, changed);
          return codec.decodeValue(changed.value!);
        }) as Promise<unknown>;
      },
    };
  }

  #sourceIn(inner: PrefixedTransaction): QuerySource {
    const [layout, registry, { whole }] = [this.layout, this.#registry, inner];
    return {
      layout,
      reader: whole,
      catalogFor: (value) => newerCatalog(registry, whole) ?? layout.read(value),
      whenComplete: async (known, name) => {
        if (!registry.hasLost(known)) layout.index(known, name);
        // After a `clear` of the store, any index is right about no documents.
        else if ((await inner.entries({ limit: 1 }).toArray()).length === 0)
          return useNewerCatalog(registry, whole, await registry.register('query'));
        const message = `the index ${JSON.stringify(name)} is still being built; await ready() before the transaction`;
        const error = new CodedError('DOCUMENTS_INDEX_INCOMPLETE', message, { details: { index: name } });
        remedies.set(error, () => this.#whenComplete(known, name));
        throw Object.assign(error, { index: name });
      },
    };
  }

  #indexes(source: QuerySource): PagedIndexes<string, unknown, unknown> {
    return Object.fromEntries(
      [...this.#boundTypes].map(([name, types]) => [name, pagedIndex(source, name, this.#syntax, types)]),
    );
  }
}

/** Throws `ENGINE_KEY_ABSENT`. */
export function requirePresent<Entry>(entry: Entry | undefined): Entry {
  if (entry === undefined)
    throw new CodedError('ENGINE_KEY_ABSENT', 'cannot update a document that does not exist');
  return entry;
}

/** The expiry time that is given, or else that of the entry. */
export function expiryAfter({ expiresAt }: Expiry, given: Expiry): Expiry {
  return (given.ttl ?? given.expiresAt) === undefined ? { expiresAt } : given;
}
