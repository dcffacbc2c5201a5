/** An encoded store whose writes keep indexes of its documents. */
import { ArgumentTypeError, CodedError, errorCode, withOwnBytes } from '@htkv/state';
import type {
  Awaitable,
  EncodedTransaction,
  KvStore,
  StoreTransaction,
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
import { Collection } from './collection.ts';
import { checkDefinitions, type IndexDefinition } from './definitions.ts';
import { documentIndex, type DocumentIndex, type QuerySource } from './document-index.ts';
import { IndexBuilds } from './index-builds.ts';
import { IndexingStore, writeInTransaction } from './indexing-writes.ts';

type Indexes<Name extends string, Key, Document> = Readonly<Record<Name, DocumentIndex<Key, Document>>>;

/** Its writes read the document before, so await them. One that fails has written nothing. */
export interface IndexedTransaction<Key, KeyRead, Value, ValueRead, Name extends string> extends Omit<
  EncodedTransaction<Key, Value, ValueRead, KeyRead>,
  'put' | 'delete'
> {
  readonly by: Indexes<Name, KeyRead, ValueRead>;
  put(key: Key, value: Value, options?: Omit<TransactionPutOptions, 'system'>): Awaitable<void>;
  delete(key: Key): Awaitable<void>;
}

/** An encoded store with indexes. Its writes reject with `DOCUMENTS_NOT_UNIQUE` and `DOCUMENTS_INDEX_UNKNOWN` too. */
export interface IndexedStore<
  Store extends KvStore,
  Key,
  KeyRead,
  Value,
  ValueRead,
  Name extends string,
> extends Omit<EncodedStore<Store, Key, KeyRead, Value, ValueRead>, 'in' | 'transaction'> {
  /** Queries wait until their index is complete. */
  readonly by: Indexes<Name, KeyRead, ValueRead>;
  transaction<Result>(
    body: (transaction: IndexedTransaction<Key, KeyRead, Value, ValueRead, Name>) => Result | Promise<Result>,
    options?: TransactionOptions,
  ): Promise<Result>;
  /** The documents in a transaction of the same store. A query there cannot wait, and rejects with `DOCUMENTS_INDEX_INCOMPLETE`. */
  in(transaction: AnyTransaction): IndexedTransaction<Key, KeyRead, Value, ValueRead, Name>;
  /** Resolves when all indexes are complete. Rejects with what has stopped a build, such as `DOCUMENTS_NOT_UNIQUE`. */
  ready(): Promise<void>;
  /** Deletes an index, also one that this program does not define; false if there is none. */
  dropIndex(name: string): Promise<boolean>;
}

/**
 * `documents`, which are in a prefixed view, with indexes. Those that are new are built in the background. From then on, write
 * only through the result: other writes of the same keys do not keep the indexes. Rejects with a `TypeError`, and as writes do.
 */
export async function indexed<Store extends KvStore, Key, KeyRead, Value, ValueRead, Name extends string>(
  documents: EncodedStore<Store, Key, KeyRead, Value, ValueRead>,
  indexes: Readonly<Record<Name, IndexDefinition<NoInfer<ValueRead>>>>,
): Promise<IndexedStore<Store, Key, KeyRead, Value, ValueRead, Name>> {
  checkEncoded(documents);
  if (documents instanceof Documents)
    throw new ArgumentTypeError('expected an encoded store without indexes');
  const { store, codec } = documents;
  const collection = new Collection(store, checkDefinitions(indexes), (value, key) =>
    codec.decodeValue(value, key),
  );
  const builds = new IndexBuilds(collection);
  await builds.register();
  const result = new Documents(documents, collection, builds);
  // A query, or `ready`, continues a build that has failed, and reports why.
  result
    .ready()
    .then(() => builds.clearObsolete())
    .catch(() => undefined);
  return result as never;
}

type Plain = EncodedStore<KvStore, unknown, unknown, unknown, unknown>;
type Transaction = IndexedTransaction<unknown, unknown, unknown, unknown, string>;

class Documents extends EncodedStore<KvStore, unknown, unknown, unknown, unknown> {
  readonly by: Indexes<string, unknown, unknown>;
  readonly #collection: Collection;
  readonly #builds: IndexBuilds;

  constructor({ store, codec }: Plain, collection: Collection, builds: IndexBuilds) {
    super(store, codec, new IndexingStore(collection));
    this.#collection = collection;
    this.#builds = builds;
    this.by = this.#indexes(collection.root, (name) => builds.complete(name));
  }

  async ready(): Promise<void> {
    await Promise.all([...this.#collection.definitions.keys()].map((name) => this.#builds.complete(name)));
  }

  async dropIndex(name: string): Promise<boolean> {
    if (typeof name !== 'string') throw new ArgumentTypeError('expected the name of an index');
    return this.#builds.drop(name);
  }

  override async transaction<Result>(
    body: (transaction: Transaction) => Result | Promise<Result>,
    options?: TransactionOptions,
  ): Promise<Result> {
    checkFunction(body, 'the transaction');
    const own = withOwnBytes(options);
    for (;;) {
      try {
        return await this.store.transaction((inner) => body(this.#over(inner as PrefixedTransaction)), own);
      } catch (error) {
        const { index } = error as { index?: string };
        if (
          errorCode(error) !== 'DOCUMENTS_INDEX_INCOMPLETE' ||
          (error as { store?: unknown }).store !== this
        )
          throw error;
        await this.#builds.complete(index!);
      }
    }
  }

  override in(transaction: AnyTransaction): Transaction {
    return this.#over(joinTransaction(this.store, transaction) as PrefixedTransaction);
  }

  #over(inner: PrefixedTransaction): Transaction {
    const { codec } = this;
    const { whole } = inner;
    const refuse = async (index: string): Promise<never> => {
      const message = `the index ${JSON.stringify(index)} is still being built; await ready() before the transaction`;
      throw Object.defineProperties(new CodedError('DOCUMENTS_INDEX_INCOMPLETE', message), {
        index: { value: index, enumerable: true },
        store: { value: this },
      });
    };
    return {
      ...encodedTransaction(inner, codec),
      by: this.#indexes(whole, refuse),
      put: (key, value, options) =>
        writeInTransaction(this.#collection, whole, {
          key: codec.keyToWrite(key),
          value: codec.valueToWrite(value),
          options,
        }),
      delete: (key) => writeInTransaction(this.#collection, whole, { key: codec.key(key) }),
    };
  }

  #indexes(
    reader: StoreTransaction | KvStore,
    whenComplete: QuerySource['whenComplete'],
  ): Indexes<string, unknown, unknown> {
    const collection = this.#collection;
    const source: QuerySource = {
      collection,
      reader,
      whenComplete,
      decodeKey: (key) => this.codec.decodeKey(key),
    };
    return Object.fromEntries(
      [...collection.definitions.keys()].map((name) => [name, documentIndex(source, name)]),
    );
  }
}
