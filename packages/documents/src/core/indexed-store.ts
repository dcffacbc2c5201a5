/** An encoded store whose writes keep indexes of its documents. */
import { ArgumentTypeError, copyBytes } from '@htkv/state/internal';
import {
  keyBytes,
  valueBytes,
  type Awaitable,
  type BytesLike,
  type EncodedTransaction,
  type KvStore,
  type TransactionOptions,
  type TransactionPutOptions,
} from '@htkv/store';
import {
  EncodedStore,
  encodedTransaction,
  PrefixedTransaction,
  whenReady,
  type AnyTransaction,
} from '@htkv/store/internal';

import type { ProgressOptions } from '../base/long-call.ts';
import { checkDefinitions, type IndexDefinition } from '../catalog/definitions.ts';
import { IndexLayout } from '../catalog/layout.ts';
import { checkEncoded } from '../encodings/check-encoded.ts';
import { TUPLE_RANGES, type DocumentIndex, type PagedIndex } from '../read/document-index.ts';
import { checkExpiry, type Expiry, type Revise, type TransactionScope } from '../write/transaction-scope.ts';
import { UpdateStep, WriteStep } from '../write/write-steps.ts';
import { checkUpdater, DocumentCore, requirePresent, type IndexCare } from './document-core.ts';
import { lazyIndexes } from './lazy-indexes.ts';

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
  const layout = new IndexLayout(documents.store, documents.codec, checkDefinitions(indexes), 'indexed');
  return new Documents(await DocumentCore.open(layout, TUPLE_RANGES)) as never;
}

type UntypedTransaction = DocumentsTransaction<unknown, unknown, unknown, unknown, string>;

class Documents
  extends EncodedStore<KvStore, unknown, unknown, unknown, unknown>
  implements IndexCare<unknown>
{
  readonly by: PagedIndexes<string, unknown, unknown>;
  readonly #core: DocumentCore;

  constructor(core: DocumentCore) {
    super(core.layout.documents, core.layout.codec, core.indexing);
    this.#core = core;
    this.by = core.indexesIn(core);
  }

  ready(options?: ProgressOptions): Promise<void> {
    return this.#core.ready(options);
  }

  dropIndex(name: string): Promise<boolean> {
    return this.#core.dropIndex(name);
  }

  verify(options?: ProgressOptions): ReturnType<DocumentCore['verify']> {
    return this.#core.verify(options);
  }

  repair(options?: ProgressOptions): ReturnType<DocumentCore['repair']> {
    return this.#core.repair(options);
  }

  keyOf(error: unknown): unknown {
    return this.#core.keyOf(error);
  }

  override transaction<Result>(
    body: (transaction: UntypedTransaction) => Result | Promise<Result>,
    options?: TransactionOptions,
  ): Promise<Result> {
    return this.#core.transaction(body, (scope) => this.#over(scope), options);
  }

  override in(transaction: AnyTransaction): UntypedTransaction {
    return this.#over(this.#core.join(transaction));
  }

  /** It copies all bytes, because an encoding may reuse its buffer, and a callback may change the value that it gets. */
  #over(scope: TransactionScope): UntypedTransaction {
    const { layout, whole } = scope;
    const { codec } = this;
    const write = (key: BytesLike, value?: BytesLike, options?: Expiry): Awaitable<void> => {
      const step = new WriteStep(
        scope,
        ownKey(key),
        value === undefined ? undefined : ownValue(value),
        checkExpiry(options),
      );
      // Programs use the writes of an engine's transaction without `await`, and those of the others as promises.
      return whole.readEntry === undefined ? scope.inOrder(step) : scope.promiseInOrder(step);
    };
    return {
      ...encodedTransaction(layout.ownKeysOf(new PrefixedTransaction(whole, layout.keys)), codec),
      by: lazyIndexes(this.#core, scope),
      put: (key, value, options) => write(codec.keyToWrite(key), codec.valueToWrite(value), options),
      delete: (key) => write(codec.key(key)),
      update: (key, change, options) => {
        checkUpdater(change);
        const [bytes, expiry] = [ownKey(codec.key(key)), checkExpiry(options)];
        const revise: Revise = (stored) => {
          const before = codec.decodeExactly(copyBytes(requirePresent(stored)));
          const value = ownValue(codec.valueToWrite(change(before)));
          return { value, result: value };
        };
        const step = new UpdateStep(scope, bytes, revise, expiry);
        return scope.promiseInOrder({
          run: () => whenReady(step.run(), (value) => codec.decodeValue(ownValue(value as Uint8Array))),
          readAhead: () => step.readAhead(),
          prepare: (written) => step.prepare(written),
        });
      },
    };
  }
}

function ownKey(key: BytesLike): Uint8Array {
  return copyBytes(keyBytes(key));
}

function ownValue(value: BytesLike): Uint8Array {
  return copyBytes(valueBytes(value));
}
