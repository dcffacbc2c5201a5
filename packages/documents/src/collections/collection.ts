/** A collection: indexed documents with a schema, keys of their own, and a stored form that can change. */
import { ArgumentTypeError } from '@htkv/state/internal';
import {
  prefixed,
  type ChangeStream,
  type DurabilityOption,
  type EncodedChange,
  type ExpiryOptions,
  type KeyPart,
  type KvStore,
  type Position,
  type TransactionOptions,
  type WatchOptions,
} from '@htkv/store';
import { EncodedStore, type AnyTransaction, type EncodedExpiryChange } from '@htkv/store/internal';

import type { DocumentPage, CursorOptions } from '../base/cursor.ts';
import { ErrorSubject } from '../base/error-subject.ts';
import type { ProgressOptions } from '../base/long-call.ts';
import { asCatalog } from '../catalog/catalog.ts';
import { IndexLayout } from '../catalog/layout.ts';
import { WriterKeys } from '../catalog/writer-keys.ts';
import { DocumentCore, type IndexCare } from '../core/document-core.ts';
import type { PagedIndex, QueryResults } from '../read/document-index.ts';
import type { FilterOption } from '../read/filter.ts';
import { readCatalogEarly } from '../write/document-writes.ts';
import type { Expiry } from '../write/transaction-scope.ts';
import { COLLECTION_RANGES } from './clear-matches.ts';
import {
  checkDeclaration,
  type CollectionOptions,
  type ShortKeyOption,
  type TermsOf,
} from './declaration.ts';
import type { ValueEntry } from './keyed-documents.ts';
import {
  CollectionCodec,
  type PartBounds,
  type KeyInput,
  type CollectionRange,
  type QueryRange,
  type TermsRange,
} from './keys.ts';
import { OpenCollection } from './open-collection.ts';
import { sampleDocuments } from './sample.ts';

export interface KeyOption<Key> {
  /** The key to use instead of a generated id. Not allowed if the collection has a `key` function. */
  readonly key?: Key | undefined;
}

export interface InitialOption<Document> {
  /**
   * If the key is absent, the callback gets a copy of this. `ttl` and `expiresAt` then apply only to a new
   * document, and an existing one keeps its expiry time.
   */
  readonly initial?: Document | undefined;
}

export interface WatchFilter<Key>
  extends PartBounds<Key>, Pick<WatchOptions<Position>, 'since' | 'signal' | 'persistent'> {
  readonly key?: Key | undefined;
}

/** An index of a collection, such as `users.by.email`. */
export interface CollectionIndex<Document, Key, Term> extends PagedIndex<
  Key,
  Document,
  Term,
  TermsRange<Term> & FilterOption<Document>
> {
  /** The distinct terms in a range, in order. Reads no document. */
  terms(range?: TermsRange<Term>): QueryResults<Term>;
  /**
   * Deletes the documents that match when they are deleted, and resolves with their number. Outside a transaction, it
   * may take several commits; in one, it takes no `options`. Rejects if a bound is `undefined` or has a different type than the terms.
   */
  clear(
    range?: Omit<TermsRange<Term>, 'offset'> & FilterOption<Document>,
    options?: DurabilityOption,
  ): Promise<number>;
}

/** The methods common to a collection and its transactions. If a write rejects, nothing was written. */
interface DocumentCalls<Document, Key, IndexTerms, Input, WriteOptions> {
  /**
   * The collection's indexes. Results are sorted by term and then by key. Each document appears once, unless
   * `distinct` is false.
   */
  readonly by: { readonly [Name in keyof IndexTerms]: CollectionIndex<Document, Key, IndexTerms[Name]> };
  get(key: Key): Promise<Document | undefined>;
  getMany(keys: Iterable<Key>): Promise<(Document | undefined)[]>;
  has(key: Key): Promise<boolean>;
  entries(range?: QueryRange<Key> & FilterOption<Document>): QueryResults<[key: Key, document: Document]>;
  keys(range?: QueryRange<Key> & FilterOption<Document>): QueryResults<Key>;
  values(range?: QueryRange<Key> & FilterOption<Document>): QueryResults<Document>;
  count(range?: QueryRange<Key> & FilterOption<Document>): Promise<number>;
  /**
   * Returns a page of documents in key order. For the next page, repeat the call with the returned `cursor`.
   */
  page(
    range?: QueryRange<Key> & FilterOption<Document> & CursorOptions,
  ): Promise<DocumentPage<Key, Document>>;
  /** Inserts or replaces a document, and resolves with its key. Rejects with `DOCUMENTS_INVALID` and `DOCUMENTS_NOT_UNIQUE`. */
  put(document: Input, options?: WriteOptions & KeyOption<Key>): Promise<Key>;
  /** Like {@link put}, but rejects with `DOCUMENTS_EXISTS` if the key already exists. */
  add(document: Input, options?: WriteOptions & KeyOption<Key>): Promise<Key>;
  /** Puts all documents or none, and resolves with their keys. */
  putMany(documents: Iterable<Input>, options?: WriteOptions): Promise<Key[]>;
  /**
   * Atomically replaces a document with the result of `change`, and resolves with the new document. `change`
   * may be called more than once, must not change the key, and must return valid input for the schema. The
   * expiry time is preserved unless `options` sets one.
   *
   * Rejects with `ENGINE_KEY_ABSENT` if the document does not exist and there is no `initial`, and with `DOCUMENTS_INVALID` if the
   * schema would remove a stored value or transform it a second time.
   */
  update(
    key: Key,
    change: (document: Document) => Input,
    options?: WriteOptions & InitialOption<Document>,
  ): Promise<Document>;
}

/** A collection in a transaction. Await each write before reading what it has written. */
export interface CollectionTransaction<Document, Key = string, IndexTerms = object, Input = Document>
  extends DocumentCalls<Document, Key, IndexTerms, Input, Expiry>, AnyTransaction {
  /** Runs `task`, and all that it starts, outside the transaction. Any other call on the store without `tx` fails the transaction. */
  readonly outside: <Result>(task: () => Result) => Result;
  getEntry(key: Key): Promise<ValueEntry<Document, number | undefined> | undefined>;
  /** Deletes a document. Resolves with `false` if it did not exist. */
  delete(key: Key): Promise<boolean>;
  /** Deletes the documents in a range, and resolves with the number deleted. */
  clear(range?: CollectionRange<Key> & FilterOption<Document>): Promise<number>;
}

/**
 * A named set of documents. `IndexTerms` maps each index to its term type, such as `{ email: string }`.
 * `Input` is the type that the schema accepts.
 */
export interface Collection<Document, Key = string, IndexTerms = object, Input = Document>
  extends DocumentCalls<Document, Key, IndexTerms, Input, ExpiryOptions>, IndexCare<Key> {
  getEntry(key: Key): Promise<ValueEntry<Document> | undefined>;
  /** Deletes a document. Resolves with `false` if it did not exist. */
  delete(key: Key, options?: DurabilityOption): Promise<boolean>;
  /**
   * Deletes the documents in a range, in commits of up to 1,024 (or 4 MiB, with indexes), and resolves with
   * the number deleted. A `filter` is tested again at the deletion. Rejects if a bound is `undefined` or has a different type than the keys.
   */
  clear(range?: CollectionRange<Key> & FilterOption<Document>, options?: DurabilityOption): Promise<number>;
  /** A watch that also reports documents that expire. */
  watch(
    options: WatchFilter<Key> & { readonly expiry: true },
  ): ChangeStream<EncodedExpiryChange<Key, Document>, Position>;
  watch(options?: WatchFilter<Key>): ChangeStream<EncodedChange<Key, Document>, Position>;
  /**
   * Runs `body` as a transaction, which may be retried. Other collections in the same store can join it with
   * {@link in}.
   */
  transaction<Result>(
    body: (transaction: CollectionTransaction<Document, Key, IndexTerms, Input>) => Result | Promise<Result>,
    options?: TransactionOptions,
  ): Promise<Result>;
  /** Joins a transaction that was started on the same store or on another of its collections. */
  in(transaction: AnyTransaction): CollectionTransaction<Document, Key, IndexTerms, Input>;
  /**
   * Rewrites every document that lacks the current version, compression or master key, and resolves with the
   * number that this call has rewritten. After an interruption, the next call continues from a stored position. With `applySchema`, the schema is also applied to documents that already have the
   * current version. If some documents are invalid, it rewrites the rest and then rejects. With `applyKey`, it moves
   * each document to the key that the `key` function returns, even if that may not come from the document alone.
   */
  reencode(
    options?: ProgressOptions & {
      readonly applySchema?: boolean | undefined;
      readonly applyKey?: boolean | undefined;
    },
  ): Promise<number>;
}

/** For a `key` function that returns arrays of any length. Reads return a key of one part as that part. */
export function collection<
  Document,
  Key extends readonly KeyPart[] | readonly [KeyPart],
  Indexes = object,
  Input = Document,
>(
  store: KvStore,
  name: string,
  options: CollectionOptions<Document, Key, Indexes, Input> & ShortKeyOption<Key>,
): Promise<Collection<Document, Key | Key[number], TermsOf<Indexes>, Input>>;
/**
 * Opens the named collection, creating it if necessary. Waits for new unique indexes to be built; other
 * indexes are built in the background. Rejects with a `TypeError`, a `RangeError` or the store's write
 * errors.
 *
 * ```ts
 * const users = await collection(store, 'users', { schema: User, key: (user) => user.id, indexes: { joined: (user) => user.joined } });
 * ```
 */
export function collection<
  Document = unknown,
  Key extends KeyInput = string,
  Indexes = object,
  Input = Document,
>(
  store: KvStore,
  name: string,
  options?: CollectionOptions<Document, Key, Indexes, Input>,
): Promise<Collection<Document, Key, TermsOf<Indexes>, Input>>;
export async function collection(store: KvStore, name: string, options: object = {}): Promise<unknown> {
  if (store instanceof EncodedStore)
    throw new ArgumentTypeError(
      'a collection cannot be opened on an encoded store; pass the underlying store',
    );
  const errors = new ErrorSubject(typeof name === 'string' ? name : undefined);
  try {
    const declaration = checkDeclaration(name, options);
    const { prefix, format, definitions } = declaration;
    const layout = new IndexLayout(
      prefixed(store, prefix),
      new CollectionCodec(format),
      definitions,
      'collection',
      errors,
    );
    // It shares the first request of the opening.
    const catalog = readCatalogEarly(layout);
    layout.writerKeys = new WriterKeys(format.keyIds);
    const documents = await sampleDocuments(layout);
    // For an encrypted collection whose catalog does not name its keys, because it was stored without them, or lost.
    const hasKeys = new Set(documents.map(({ value }) => format.hasKeyOf(value)));
    layout.writerKeys.hasForeignDocuments = hasKeys.has(false) && !hasKeys.has(true);
    const stored = (await catalog)?.value;
    const sample = { catalog: asCatalog(stored) && stored, documents };
    const core = await DocumentCore.open(layout, COLLECTION_RANGES, sample);
    await core.writes.noteCatalog(catalog);
    return new OpenCollection(core, declaration, documents);
  } catch (error) {
    throw errors.forCaller(error);
  }
}
