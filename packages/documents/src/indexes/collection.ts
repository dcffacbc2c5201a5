/**
 * Documents and their indexes, as keys of the store below the prefixed view. For documents under `user/`:
 *
 * ```
 * user/<key>                          the document
 * user#/catalog                       JSON: the indexes, and whether each is complete
 * user#/progress/<id>                 the key of the last document that the build of an index has read
 * user#/<id>/<terms> 00 <key>         an entry of an index, with the document's key as its value; a unique one has no <key>
 * ```
 *
 * They are ordinary keys, so transactions read them, and they work over HTTP.
 */
import { ArgumentTypeError, CodedError, firstForm, joinBytes, utf8 } from '@htkv/state';
import { PartOfStore, type Awaitable, type KvStore, type TransactionEntry } from '@htkv/store';

import type { CheckedDefinition } from './definitions.ts';

/** An index as the catalog has it. Ids are never used again, so a new index meets no entry of an old one. */
export interface StoredIndex {
  readonly name: string;
  readonly id: number;
  readonly unique: boolean;
  readonly version: number;
  readonly isComplete: boolean;
  /** Set while it is built again because keys were lost. Writers have relied on it, so they wait if it is unique. */
  readonly isRepair?: true | undefined;
}

export interface Catalog {
  readonly lastId: number;
  readonly indexes: readonly StoredIndex[];
  /** Ids of indexes whose entries are still to be deleted. */
  readonly obsolete: readonly number[];
  /** The `lastLossAt` of shards after which the indexes were built. */
  readonly lastLossAt?: number | undefined;
}

export interface Index extends StoredIndex, CheckedDefinition {
  /** What the keys of its entries begin with. */
  readonly prefix: Uint8Array;
}

/** A store, or a transaction of it. */
export interface EntryReader {
  getEntry(key: Uint8Array): Awaitable<TransactionEntry | undefined>;
}

const HASH = 0x23;
export const CATALOG = 'catalog';
export const PROGRESS = 'progress/';
export const NO_CATALOG: Catalog = { lastId: 0, indexes: [], obsolete: [] };

export class Collection {
  /** The store below the view. */
  readonly root: KvStore;
  readonly view: PartOfStore;
  readonly catalogKey: Uint8Array;
  readonly definitions: ReadonlyMap<string, CheckedDefinition>;
  readonly decode: (value: Uint8Array, key: Uint8Array) => unknown;
  readonly indexPrefix: Uint8Array;
  #last: { readonly version: number; readonly indexes: readonly Index[] } | undefined;

  /** Throws a `TypeError` unless `view` has a prefix. */
  constructor(view: KvStore, definitions: Collection['definitions'], decode: Collection['decode']) {
    if (!(view instanceof PartOfStore) || view.whole.keys.bytes.length === 0) {
      throw new ArgumentTypeError(
        "expected documents in a prefixed view, such as prefixed(store, 'user/'): indexes are stored beside it",
      );
    }
    const { store, keys } = view.whole;
    this.root = store;
    this.view = view;
    this.definitions = definitions;
    this.decode = decode;
    this.indexPrefix = indexPrefixOf(keys.bytes);
    this.catalogKey = this.#own(CATALOG);
  }

  /** Never written, but within what a writer of these documents may write. */
  get unusedKey(): Uint8Array {
    return this.#own('unused');
  }

  documentKey(key: Uint8Array): Uint8Array {
    return this.view.whole.keys.add(key);
  }

  progressKey(id: number): Uint8Array {
    return this.#own(`${PROGRESS}${id}`);
  }

  entryPrefix(id: number): Uint8Array {
    return this.#own(`${id}/`);
  }

  /** The indexes that a write has to keep. Throws `DOCUMENTS_INDEX_UNKNOWN` if this program does not define one of them. */
  indexesToKeep(catalog: TransactionEntry | undefined): readonly Index[] {
    const version = catalog?.version;
    if (version !== undefined && this.#last?.version === version) return this.#last.indexes;
    const indexes = catalogOf(catalog).indexes.map((stored) => this.#defined(stored));
    if (version !== undefined) this.#last = { version, indexes };
    return indexes;
  }

  /** Throws `DOCUMENTS_INDEX_UNKNOWN` if it was dropped, or defined in another way, since this store was opened. */
  index(catalog: TransactionEntry | undefined, name: string): Index {
    const stored = catalogOf(catalog).indexes.find((each) => each.name === name);
    if (stored !== undefined) return this.#defined(stored);
    throw new CodedError('DOCUMENTS_INDEX_UNKNOWN', `the index ${JSON.stringify(name)} was dropped`);
  }

  /** The keys of a document's entries in an index. Throws what decoding and the index's function throw. */
  entryKeys({ prefix, unique, termsOf }: Index, document: unknown, key: Uint8Array): Uint8Array[] {
    return termsOf(document).map((terms) => {
      const entryKey = new Uint8Array(prefix.length + terms.length + 1 + (unique ? 0 : key.length));
      entryKey.set(prefix);
      entryKey.set(terms, prefix.length);
      if (!unique) entryKey.set(key, prefix.length + terms.length + 1);
      return entryKey;
    });
  }

  #defined(stored: StoredIndex): Index {
    const definition = this.definitions.get(stored.name);
    if (definition !== undefined && isDefinedAs(stored, definition))
      return { ...stored, ...definition, prefix: this.entryPrefix(stored.id) };
    throw new CodedError(
      'DOCUMENTS_INDEX_UNKNOWN',
      `the store has an index ${JSON.stringify(stored.name)} in version ${stored.version}, which this program cannot keep: define it, or drop it`,
    );
  }

  #own(name: string): Uint8Array {
    return joinBytes(this.indexPrefix, utf8(name));
  }
}

/** `user#/` for `user/`. */
export function indexPrefixOf(documentPrefix: Uint8Array): Uint8Array {
  const last = documentPrefix.at(-1)!;
  return joinBytes(documentPrefix.subarray(0, -1), Uint8Array.of(last === HASH ? HASH + 1 : HASH, last));
}

function isDefinedAs(stored: StoredIndex, { unique, version }: CheckedDefinition): boolean {
  return stored.unique === unique && stored.version === version;
}

/** Throws `ENGINE_NOT_DECODABLE` if another program has written to its key. */
export function catalogOf(entry: TransactionEntry | undefined): Catalog {
  if (entry === undefined) return NO_CATALOG;
  const text = new TextDecoder().decode(firstForm(entry.value, 'the catalog of indexes'));
  try {
    const catalog = JSON.parse(text) as Catalog;
    return { ...catalog, indexes: [...catalog.indexes], obsolete: [...catalog.obsolete] };
  } catch {
    throw new CodedError('ENGINE_NOT_DECODABLE', 'expected the catalog of indexes, found another value');
  }
}
