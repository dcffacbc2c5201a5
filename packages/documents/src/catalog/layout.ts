/**
 * Documents and their indexes, as keys of the store below the prefixed view. For documents under `user/`:
 *
 * ```
 * user/<key>                          the document
 * user#/catalog                       JSON: the indexes, and whether each is complete
 * user#/progress/<id>                 the key of the last document that the build or check of an index has read
 * user#/progress/<id>/<source>        the same for the check of a new source text
 * user#/progress/0                    JSON: the position of a collection's `reencode()`
 * user#/skipped/<id>/<key>            empty: the build has skipped this document, which failed to migrate
 * user#/<id>/<terms> 00 <key>         an entry of an index, with the document's key as its value; a unique one has no <key>
 * ```
 *
 * They are ordinary keys, so transactions read them, and they work over HTTP.
 */
import { CodedError, KEY_BYTES_MAX, utf8 } from '@htkv/state';
import {
  ArgumentRangeError,
  ArgumentTypeError,
  copyBytes,
  equalBytes,
  joinBytes,
} from '@htkv/state/internal';
import type { KeyPart, KvStore } from '@htkv/store';
import {
  backendOf,
  isPrefixedView,
  pooledCopy,
  pooledJoin,
  pooledKey,
  type Backend,
  type EntryCodec,
  type KeyPrefix,
  type PrefixedView,
} from '@htkv/store/internal';

import { CallOrder } from '../base/call-order.ts';
import { ErrorSubject } from '../base/error-subject.ts';
import type { UsualReader } from '../encodings/usual-cbor-reader.ts';
import {
  catalogOf,
  INDEX_VERSIONS,
  isKept,
  NO_CATALOG,
  type IndexCatalog,
  type StoredIndex,
} from './catalog.ts';
import type { CheckedDefinition, Terms } from './definitions.ts';
import { IndexGaps } from './gaps.ts';
import { withoutNeighbour } from './neighbour.ts';
import { WriterKeys } from './writer-keys.ts';

export interface Index extends StoredIndex, CheckedDefinition {
  /** What the keys of its entries begin with. */
  readonly prefix: Uint8Array;
  /** Set for a write that does not wait for this unique index, because its build is paused. It must claim no new terms. */
  readonly isPaused?: true;
  /** Whether its entries are from an earlier version, and not checked yet. It counts as complete meanwhile. */
  readonly isKept: boolean;
  /** Set if this program's function yields other entries than the stored ones. A unique index then takes no new terms. */
  readonly difference: Difference | undefined;
  /** Whether it is complete, and has no known difference. */
  readonly isUsable: boolean;
}

/** An entry that a document lacks, or should not have. */
export interface Difference {
  readonly id: number;
  readonly entryKey: Uint8Array;
  readonly key: Uint8Array;
}

/** A catalog as this program sees it. */
export interface KnownCatalog {
  readonly catalog: IndexCatalog;
  /** The indexes that this program can keep. */
  readonly indexes: readonly Index[];
}

export interface Codec extends EntryCodec<unknown, unknown, unknown, unknown> {
  /** Whether the header of a stored document shows the version of its collection. */
  isCurrent?(value: Uint8Array): boolean;
  /** For a document of another version of its collection: the forms that it has without validation, newest first. */
  draftsOf?(value: Uint8Array): unknown[] | undefined;
  readonly inPlace?: InPlaceCodec | undefined;
  /** That of its collection. */
  readonly version?: number | undefined;
}

/** The parts of a codec that need no array for each call. Its keys are tuples or single parts, and its documents CBOR. */
export interface InPlaceCodec {
  /** Throws a `TypeError`. */
  partsOfKey(key: unknown): readonly KeyPart[];
  /** `UNUSUAL` for a document that needs `decodeValue`. */
  readUsual(reader: UsualReader, start: number, end: number): unknown;
}

const HASH = 0x23;
export const CATALOG = 'catalog';
const NONE_KNOWN: KnownCatalog = { catalog: NO_CATALOG, indexes: [] };

export class IndexLayout {
  /** The store below the view. */
  readonly root: KvStore;
  readonly backend: Backend;
  /** The prefix of the view. */
  readonly keys: KeyPrefix;
  readonly view: KvStore & PrefixedView;
  /** The view without the indexes of other documents, which it may contain. */
  readonly documents: KvStore;
  readonly codec: Codec;
  readonly definitions: ReadonlyMap<string, CheckedDefinition>;
  /**
   * Set for a collection, which has its keys to itself: no write leaves a stale entry, so entries can be counted. Its errors
   * have decoded keys, and it waits for every unique index.
   */
  readonly isStrict: boolean;
  /** False for plain values, which never have indexes, so that a write reads nothing first. */
  readonly hasCatalog: boolean;
  /** Of the store, whose `supports` makes a new object each time. */
  readonly isSynchronous: boolean;
  readonly catalogKey: Uint8Array;
  readonly indexPrefix: Uint8Array;
  /** By the ids of the indexes whose build has found a document that it cannot index. */
  readonly gaps: Map<number, IndexGaps> = new Map();
  /** By the names of the indexes whose build is paused: the store's refusal, or undefined if memory is only short. */
  readonly pauses: Map<string, Error | undefined> = new Map();
  /** The documents whose migration gives them another's unique terms, as found at the start. */
  readonly migratedDuplicates: IndexGaps = new IndexGaps();
  /** Those that are known to omit no document. Only a build can change that, and the catalog then yields new objects. */
  readonly wholeIndexes: WeakSet<Index> = new WeakSet();
  readonly errors: ErrorSubject;
  readonly order: CallOrder;
  writerKeys: WriterKeys = new WriterKeys();
  /** How many documents a step of a build or repair takes; lowered if the store refuses its commit. */
  keysPerStep = 128;
  /** How many such steps were not the last of their work. */
  inspections = 0;
  /** The catalog that was read last. */
  latest: KnownCatalog = NONE_KNOWN;
  /** The highest id in any catalog that was read. */
  highestId = 0;
  /** The bytes of {@link latest}. */
  latestValue: Uint8Array | undefined;
  /** Starts the checks that are due. It is called whenever {@link latest} has changed. */
  onChange: (() => void) | undefined;
  /** Set while a document is known to be stored under another key than the key function yields. Returns the error for that. */
  misplacement: (() => Error) | undefined;
  /** By the ids of their indexes. */
  readonly #differences = new Map<number, Difference>();

  /** Throws a `TypeError` unless `view` has a prefix. */
  constructor(
    view: KvStore,
    codec: Codec,
    definitions: IndexLayout['definitions'],
    kind: 'values' | 'collection' | 'indexed',
    errors: ErrorSubject = new ErrorSubject(undefined),
  ) {
    if (!isPrefixedView(view) || view.whole.keys.bytes.length === 0) {
      throw new ArgumentTypeError(
        "indexed documents must be in a prefixed view, such as prefixed(store, 'user/'), " +
          'because indexes are stored outside that prefix',
      );
    }
    const { store, keys } = view.whole;
    this.root = store;
    this.backend = backendOf(store);
    this.keys = keys;
    this.view = view;
    this.codec = codec;
    this.definitions = definitions;
    this.errors = errors;
    this.order = CallOrder.of(store, keys.bytes);
    this.isStrict = kind !== 'indexed';
    this.hasCatalog = kind !== 'values';
    this.isSynchronous = store.supports.synchronous;
    this.indexPrefix = indexPrefixOf(keys.bytes);
    this.catalogKey = this.#own(CATALOG);
    this.documents = this.ownKeysOf(view);
  }

  /** The prefix of the documents, for messages. */
  get name(): string {
    return new TextDecoder().decode(this.keys.bytes);
  }

  /** Never written, but within what a writer of these documents may write. */
  get unusedKey(): Uint8Array {
    return this.#own('unused');
  }

  documentKey(key: Uint8Array): Uint8Array {
    return pooledKey(this.keys.bytes, key);
  }

  progressKey(id: number, source?: string): Uint8Array {
    return source === undefined ? progressKeyOf(this.indexPrefix, id) : this.#own(`progress/${id}/${source}`);
  }

  skippedPrefix(id: number): Uint8Array {
    return this.#own(`skipped/${id}/`);
  }

  entryPrefix(id: number): Uint8Array {
    return entryPrefixOf(this.indexPrefix, id);
  }

  /** `reader`, which has the keys of the view, with ranges that have only documents. */
  ownKeysOf<Reader extends object>(reader: Reader): Reader {
    if (documentPrefixOf(this.keys.bytes) === undefined) return reader;
    return withoutNeighbour(reader, () => this.view.get(CATALOG));
  }

  /** The same object for the same bytes. Throws `ENGINE_NOT_DECODABLE`. */
  read(value: Uint8Array | undefined): KnownCatalog {
    if (value === undefined) return NONE_KNOWN;
    const { latestValue } = this;
    if (value === latestValue || (latestValue !== undefined && equalBytes(value, latestValue)))
      return this.latest;
    const catalog = catalogOf(value);
    this.latestValue = copyBytes(value);
    this.highestId = Math.max(this.highestId, catalog.lastId);
    return this.#know(catalog);
  }

  setDifference(id: number, difference: Difference | undefined): void {
    if (difference === undefined) this.#differences.delete(id);
    else this.#differences.set(id, difference);
    this.#know(this.latest.catalog);
  }

  #know(catalog: IndexCatalog): KnownCatalog {
    const indexes = catalog.indexes.flatMap((stored): Index | [] => {
      const definition = this.definitions.get(stored.name);
      if (definition?.unique !== stored.unique || definition.version !== stored.version) return [];
      const isComplete = stored.isComplete || isKept(stored);
      const difference = isComplete ? this.#differences.get(stored.id) : undefined;
      const state = { isKept: isKept(stored), isComplete, isUsable: isComplete && !difference, difference };
      return { ...stored, ...definition, ...state, prefix: this.entryPrefix(stored.id) };
    });
    // Only a collection skips documents.
    if (!this.isStrict) for (const index of indexes) this.wholeIndexes.add(index);
    this.latest = { catalog, indexes };
    this.onChange?.();
    return this.latest;
  }

  /** Throws `DOCUMENTS_INDEX_UNKNOWN` if the catalog lacks it, or has it in another version. */
  index({ catalog, indexes }: KnownCatalog, name: string): Index {
    const index = indexes.find((each) => each.name === name);
    if (index !== undefined) return index;
    const stored = catalog.indexes.find((each) => each.name === name);
    if (stored !== undefined) throw this.cannotKeep(stored);
    const state =
      this.definitions.get(name)?.standby === true
        ? 'is on standby and cannot be queried; remove standby: true from its definition'
        : 'was dropped';
    throw this.indexError('DOCUMENTS_INDEX_UNKNOWN', name, `the index ${JSON.stringify(name)} ${state}`);
  }

  /** For a call that could duplicate or miss a document. Throws `DOCUMENTS_KEY_CHANGED`. */
  requireKeysInPlace(): void {
    if (this.misplacement !== undefined) throw this.misplacement();
  }

  /** Decodes bytes that others use too. A program's own encoding may keep or change what it gets, and rely on its buffer. */
  decodeShared(value: Uint8Array, key: Uint8Array): unknown {
    return this.codec.decodeValue(this.isStrict ? value : copyBytes(value), key);
  }

  /** The keys of a document's entries in an index, however long. Throws what the index's function throws. */
  entryKeys(index: Index, document: unknown, key: Uint8Array): Uint8Array[] {
    return entryKeysOf(index, index.partsOf(document), key);
  }

  /** The same for a document that is to be indexed. Throws a `RangeError` too. */
  entryKeysToWrite(index: Index, document: unknown, key: Uint8Array): Uint8Array[] {
    const keys = this.entryKeys(index, document, key);
    for (const entryKey of keys) this.checkLength(index, entryKey, key);
    return keys;
  }

  checkLength(index: Index, { length }: Uint8Array, key: Uint8Array): void {
    if (length <= KEY_BYTES_MAX) return;
    const message =
      `the indexed value is too long for the index ${JSON.stringify(index.name)}: ` +
      `an index entry must be at most ${KEY_BYTES_MAX} bytes long, received ${length}`;
    throw this.withKey(
      this.errors.named(Object.assign(new ArgumentRangeError(message), { index: index.name })),
      key,
    );
  }

  cannotKeep(index: StoredIndex): Error {
    const version = Math.floor(index.version / INDEX_VERSIONS);
    const state = index.isComplete || isKept(index) ? '' : ' (its build is running or has failed)';
    const message =
      version > (this.codec.version ?? Infinity)
        ? `the index ${JSON.stringify(index.name)} belongs to version ${version} of the collection, but this program has version ${this.codec.version}; ` +
          `upgrade the program, or roll back by deploying it as version ${version + 1}, with a migrate function that converts version ${version} back`
        : `the store has an index ${JSON.stringify(index.name)}${state} that this program does not define, ` +
          'or defines differently; add a matching definition, or call dropIndex()';
    return this.indexError('DOCUMENTS_INDEX_UNKNOWN', index.name, message);
  }

  /** `cause` is why the document that has the entry could not be read. */
  notUnique(index: Index, key: Uint8Array, cause?: unknown): Error {
    const other = cause === undefined ? 'another document' : 'a document that this program cannot read';
    const message = `${other} already has this value in the unique index ${JSON.stringify(index.name)}`;
    return this.withKey(this.indexError('DOCUMENTS_NOT_UNIQUE', index.name, message, cause), key);
  }

  buildFailed(index: Index, key: Uint8Array, cause: unknown): Error {
    const message = `the index ${JSON.stringify(index.name)} cannot be built, because a document cannot be decoded, migrated or indexed; see the error's cause, and keyOf(error) for its key`;
    return this.withKey(this.indexError('DOCUMENTS_BUILD_FAILED', index.name, message, cause), key);
  }

  /** `cause` is why the document has no entry, if that is known. */
  omits(index: Index, key: Uint8Array, cause: unknown): Error {
    const message =
      `the index ${JSON.stringify(index.name)} omits a document that fails to migrate, or that its migration has made a duplicate, so queries that might miss it are refused; ` +
      'correct migrate and reopen the collection, or correct or delete the documents that verify() lists';
    return this.withKey(this.indexError('DOCUMENTS_BUILD_FAILED', index.name, message, cause), key);
  }

  changed({ name }: Index, { key }: Difference): Error {
    const message =
      `the function of the index ${JSON.stringify(name)} does not yield the entries that are stored for a document; ` +
      'if you have changed it, or anything that it depends on, raise the version of the index. After raw writes, call repair(), and correct the documents that it lists';
    return this.withKey(this.indexError('DOCUMENTS_INDEX_CHANGED', name, message), key);
  }

  buildPaused(name: string): CodedError {
    const cause = this.pauses.get(name);
    const reason =
      cause === undefined
        ? 'while the process is near its memory limit; raise the limit, delete documents, or drop the index'
        : `while the store refuses new keys: ${cause.message}`;
    const message = `the build of the index ${JSON.stringify(name)} is paused ${reason}`;
    return this.indexError('DOCUMENTS_BUILD_PAUSED', name, message, cause);
  }

  indexError(code: string, index: string, message: string, cause?: unknown): CodedError {
    return this.errors.named(
      Object.assign(new CodedError(code, message, { cause, details: { index } }), { index }),
    );
  }

  /** `key` is not enumerable, so that a logged error does not show it. */
  withKey(error: Error, key: Uint8Array): Error {
    return Object.defineProperty(error, 'key', { value: this.isStrict ? this.decodedKey(key) : key });
  }

  /** Undefined for bytes that are no key of the program. */
  decodedKey(key: Uint8Array): unknown {
    try {
      return this.codec.decodeKey(new Uint8Array(key));
    } catch {
      return undefined;
    }
  }

  #own(name: string): Uint8Array {
    return joinBytes(this.indexPrefix, utf8(name));
  }
}

/** Throws a `TypeError` or `RangeError` for terms that are no tuples. */
export function entryKeysOf(index: Index, terms: readonly Terms[], key: Uint8Array): Uint8Array[] {
  return terms.map((parts) => entryKeyOf(index, parts, key));
}

export function entryKeyOf(index: Index, terms: Terms, key: Uint8Array): Uint8Array {
  const start = index.lend(index.prefix, terms);
  return index.unique ? pooledCopy(start) : pooledJoin(start, key);
}

/** The terms of an entry, as the bytes of a tuple. */
export function termBytesOf({ prefix, unique }: Index, entryKey: Uint8Array, key: Uint8Array): Uint8Array {
  return entryKey.subarray(prefix.length, unique ? -1 : -1 - key.length);
}

export function progressKeyOf(indexPrefix: Uint8Array, id: number): Uint8Array {
  return joinBytes(indexPrefix, utf8(`progress/${id}`));
}

export function entryPrefixOf(indexPrefix: Uint8Array, id: number): Uint8Array {
  return joinBytes(indexPrefix, utf8(`${id}/`));
}

/** `user#/` for `user/`. */
export function indexPrefixOf(documentPrefix: Uint8Array): Uint8Array {
  const last = documentPrefix.at(-1)!;
  return joinBytes(documentPrefix.subarray(0, -1), Uint8Array.of(last === HASH ? HASH + 1 : HASH, last));
}

/** `user/` for `user#/`; undefined unless indexes could have this prefix. */
export function documentPrefixOf(indexPrefix: Uint8Array): Uint8Array | undefined {
  if (indexPrefix.length < 2) return undefined;
  const prefix = joinBytes(indexPrefix.subarray(0, -2), indexPrefix.subarray(-1));
  return equalBytes(indexPrefixOf(prefix), indexPrefix) ? prefix : undefined;
}
