/** A collection: indexed documents with a schema, keys of their own, and a stored form that can change. */
import { ArgumentTypeError } from '@htkv/state';
import {
  prefixed,
  type ChangeStream,
  type DurabilityOption,
  type EncodedChange,
  type ExpiryOptions,
  type KvStore,
  type Position,
  type TransactionOptions,
  type WatchOptions,
} from '@htkv/store';
import { EncodedStore, type AnyTransaction, type EncodedExpiryChange } from '@htkv/store/internal';

import type { DocumentPage, CursorOptions } from '../indexes/cursor.ts';
import type { PagedIndex, QueryResults } from '../indexes/document-index.ts';
import { Documents, type IndexCare } from '../indexes/indexed-store.ts';
import { IndexLayout } from '../indexes/layout.ts';
import type { Expiry } from '../indexes/transaction-writes.ts';
import { checkDeclaration, type CollectionOptions, type TermsOf } from './declaration.ts';
import {
  CollectionCodec,
  TERM_RANGES,
  type PartBounds,
  type CollectionKey,
  type CollectionRange,
  type QueryRange,
  type TermsRange,
} from './keys.ts';
import { OpenCollection } from './open-collection.ts';

interface KeyOption<Key> {
  /** Only in a collection without a `key` function: the key to use instead of a new id. */
  readonly key?: Key | undefined;
}

interface WatchFilter<Key>
  extends PartBounds<Key>, Pick<WatchOptions<Position>, 'since' | 'signal' | 'persistent'> {
  readonly key?: Key | undefined;
}

/** An index of a collection, such as `users.by.email`. */
export interface CollectionIndex<Document, Key, Term> extends PagedIndex<
  Key,
  Document,
  Term,
  TermsRange<Term>
> {
  /** The distinct terms in a range, in order. Reads no document. */
  terms(range?: TermsRange<Term>): QueryResults<Term>;
}

/** The calls of a collection that a transaction has too. A write that rejects has written nothing. */
interface DocumentCalls<Document, Key, IndexTerms, Input, WriteOptions> {
  /** The indexes. Their results are sorted by term and then by key, and have each document once unless `distinct` is false. */
  readonly by: { readonly [Name in keyof IndexTerms]: CollectionIndex<Document, Key, IndexTerms[Name]> };
  get(key: Key): Promise<Document | undefined>;
  has(key: Key): Promise<boolean>;
  entries(range?: QueryRange<Key>): QueryResults<[key: Key, document: Document]>;
  keys(range?: QueryRange<Key>): QueryResults<Key>;
  values(range?: QueryRange<Key>): QueryResults<Document>;
  count(range?: QueryRange<Key>): Promise<number>;
  /** Inserts or replaces a document, and resolves with its key. Rejects with `DOCUMENTS_INVALID` and `DOCUMENTS_NOT_UNIQUE`. */
  put(document: Input, options?: WriteOptions & KeyOption<Key>): Promise<Key>;
  /** The same, but rejects with `DOCUMENTS_EXISTS` instead of replacing. */
  add(document: Input, options?: WriteOptions & KeyOption<Key>): Promise<Key>;
  /**
   * Replaces a document by what `change` makes of it, atomically, and resolves with that. `change` may be called more than once,
   * and must keep the key. It returns the schema's input: `DOCUMENTS_INVALID` if the schema would transform a stored value again, or remove it.
   * The expiry time is kept unless another is given. An absent key is `ENGINE_KEY_ABSENT`.
   */
  update(key: Key, change: (document: Document) => Input, options?: WriteOptions): Promise<Document>;
}

/** A collection in a transaction. Await each write before reading what it has written. */
export interface CollectionTransaction<Document, Key = string, IndexTerms = object, Input = Document>
  extends DocumentCalls<Document, Key, IndexTerms, Input, Expiry>, AnyTransaction {
  /** False if there was no such document. */
  delete(key: Key): Promise<boolean>;
  /** Deletes the documents of a range, and resolves with their number. */
  clear(range?: CollectionRange<Key>): Promise<number>;
}

/** `IndexTerms` has the type of the terms of each index, such as `{ email: string }`. `Input` is what the schema accepts. */
export interface Collection<Document, Key = string, IndexTerms = object, Input = Document>
  extends DocumentCalls<Document, Key, IndexTerms, Input, ExpiryOptions>, IndexCare<Key> {
  getMany(keys: Iterable<Key>): Promise<(Document | undefined)[]>;
  /** In the order of the keys. The same call with the page's `cursor` continues. */
  page(range?: QueryRange<Key> & CursorOptions): Promise<DocumentPage<Key, Document>>;
  /** Puts all documents or none, and resolves with their keys. */
  putMany(documents: Iterable<Input>, options?: ExpiryOptions): Promise<Key[]>;
  /** False if there was no such document. */
  delete(key: Key, options?: DurabilityOption): Promise<boolean>;
  /** Deletes the documents of a range, in commits of up to 1,024, and resolves with their number. Refuses a bound that is undefined, or of another type than the keys. */
  clear(range?: CollectionRange<Key>, options?: DurabilityOption): Promise<number>;
  /** A watch that also reports documents that expire. */
  watch(
    options: WatchFilter<Key> & { readonly expiry: true },
  ): ChangeStream<EncodedExpiryChange<Key, Document>, Position>;
  watch(options?: WatchFilter<Key>): ChangeStream<EncodedChange<Key, Document>, Position>;
  /** `body` may run several times. Other collections of the store join it with {@link in}. */
  transaction<Result>(
    body: (transaction: CollectionTransaction<Document, Key, IndexTerms, Input>) => Result | Promise<Result>,
    options?: TransactionOptions,
  ): Promise<Result>;
  /** This collection in a transaction of the same store, or of another of its collections. */
  in(transaction: AnyTransaction): CollectionTransaction<Document, Key, IndexTerms, Input>;
  /**
   * Rewrites every document with the current version, compression and master key, and resolves with their number. With `applySchema`,
   * documents of the current version pass through the schema too. If some are invalid, it rewrites the others and then rejects.
   */
  reencode(options?: { readonly applySchema?: boolean | undefined }): Promise<number>;
}

/**
 * Opens the collection with this name, which is empty if it is new. Waits for the build of new unique indexes; the others are
 * built in the background. Rejects with a `TypeError` or `RangeError`, and as writes do.
 *
 * ```ts
 * const users = await collection(store, 'users', { schema: User, key: (user) => user.id, indexes: { joined: (user) => user.joined } });
 * ```
 */
export async function collection<
  Document = unknown,
  Key extends CollectionKey = string,
  Indexes = object,
  Input = Document,
>(
  store: KvStore,
  name: string,
  options: CollectionOptions<Document, Key, Indexes, Input> = {},
): Promise<Collection<Document, Key, TermsOf<Indexes>, Input>> {
  if (store instanceof EncodedStore)
    throw new ArgumentTypeError('a collection cannot be opened on an encoded store; pass the underlying store');
  const declaration = checkDeclaration(name, options as never);
  const { prefix, format, definitions } = declaration;
  const layout = new IndexLayout(prefixed(store, prefix), new CollectionCodec(format), definitions, true);
  return new OpenCollection(await Documents.open(layout, TERM_RANGES), declaration) as never;
}
