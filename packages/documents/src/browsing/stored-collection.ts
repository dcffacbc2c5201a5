/** Reads a collection without its schema, key function and index definitions, for the command line and the console. */
import { Buffer } from 'node:buffer';
import { KEY_BYTES_MAX, utf8 } from '@htkv/state';
import { joinBytes } from '@htkv/state/internal';
import { encodings, type KeyPart, type KvStore } from '@htkv/store';
import { countInSlices, encodeTuple, pagesOf, unheld } from '@htkv/store/internal';

import { asCatalog, isKept } from '../catalog/catalog.ts';
import { CATALOG, indexPrefixOf } from '../catalog/layout.ts';
import { checkDeclaration } from '../collections/declaration.ts';
import { CollectionCodec, partsOf } from '../collections/keys.ts';
import { indexTasks, type IndexTask } from '../maintenance/index-tasks.ts';
import { jsonFormOf, parseKey, type Json } from './json-form.ts';
import { documentAsJson, UNREADABLE } from './stored-values.ts';

/** Each collection has one folder below this prefix, such as `collections/users/`. */
export const COLLECTIONS = 'collections/';

export interface DocumentJson {
  readonly key: Json;
  readonly value: Json;
  readonly expiresAt?: number | undefined;
  /** Only for an unreadable entry: its key in the store, in hexadecimal. */
  readonly rawKey?: string | undefined;
}

export interface CollectionSummary {
  readonly name: string;
  readonly documents: number;
  readonly indexes: readonly { readonly name: string; readonly unique: boolean; readonly ready: boolean }[];
}

/** Where the entries of an index are. The value of each is the key of its document, without the collection's prefix. */
export interface IndexEntries {
  readonly prefix: Uint8Array;
  readonly unique: boolean;
}

const ENTRIES_AT_ONCE = 1000;

const codec = new CollectionCodec(encodings.bytes);

export class StoredCollection {
  readonly name: string;
  /** The prefix of its documents. */
  readonly prefix: Uint8Array;
  /** The prefix of its index entries and their catalog. */
  readonly indexPrefix: Uint8Array;
  readonly catalogKey: Uint8Array;

  constructor(name: string) {
    this.name = name;
    this.prefix = utf8(checkDeclaration(name, {}).prefix);
    this.indexPrefix = indexPrefixOf(this.prefix);
    this.catalogKey = joinBytes(this.indexPrefix, utf8(CATALOG));
  }

  /** Undefined if no collection name maps to this folder. */
  static inFolder(folder: string): StoredCollection | undefined {
    const name = folder
      .slice(COLLECTIONS.length, -1)
      .replaceAll(/%(25|2F|D[\dA-F]{3})/g, (_, code: string) =>
        String.fromCharCode(Number.parseInt(code, 16)),
      );
    return checkDeclaration(name, {}).prefix.startsWith(folder) ? new StoredCollection(name) : undefined;
  }

  /** Undefined if it has neither documents nor indexes. */
  async summary(
    store: KvStore,
    options: { readonly countMax?: number; readonly withIndexes?: boolean } = {},
  ): Promise<CollectionSummary | undefined> {
    const documents = await store.count({ prefix: this.prefix, limit: options.countMax });
    const catalog = options.withIndexes === false ? undefined : asCatalog(await store.get(this.catalogKey));
    if (documents === 0 && catalog === undefined) return undefined;
    const indexes = catalog?.indexes.map((index) => ({
      name: index.name,
      unique: index.unique,
      ready: index.isComplete || isKept(index),
    }));
    return { name: this.name, documents, indexes: indexes ?? [] };
  }

  /** Its unfinished builds and checks, also if no process runs them. */
  async tasks(store: KvStore): Promise<IndexTask[]> {
    return this.tasksIn(store, await store.get(this.catalogKey));
  }

  /** The same, with the value of {@link catalogKey}. */
  async tasksIn(store: KvStore, value: Uint8Array | undefined): Promise<IndexTask[]> {
    const catalog = value && asCatalog(value);
    if (catalog === undefined) return [];
    // An engine's own `count` would block the event loop.
    const reader: Pick<KvStore, 'getEntry' | 'count'> = {
      getEntry: (key) => store.getEntry(key),
      count: (range) => countInSlices(store, range),
    };
    return indexTasks(reader as KvStore, this.prefix, catalog);
  }

  /** Undefined if the collection has no such index. */
  async index(store: KvStore, name: string): Promise<IndexEntries | undefined> {
    const index = asCatalog(await store.get(this.catalogKey))?.indexes.find((each) => each.name === name);
    return index && { prefix: joinBytes(this.indexPrefix, utf8(`${index.id}/`)), unique: index.unique };
  }

  /** The indexed value in an entry of `index`; undefined if the entry is invalid. */
  termOf({ prefix, unique }: IndexEntries, entryKey: Uint8Array, key: Uint8Array): Json | undefined {
    const terms = entryKey.subarray(prefix.length, unique ? -1 : -1 - key.length);
    return orUndefined(() => jsonFormOf(codec.decodeKey(terms)));
  }

  /**
   * The prefix of the documents, or of the entries of `index`, that begin with the parts a person has typed. If none do, the last
   * part counts as the start of a string. Undefined if that finds none either.
   */
  async prefixFor(store: KvStore, text: string, index?: IndexEntries): Promise<Uint8Array | undefined> {
    for (const encode of [encodeTuple, encodeStart]) {
      for (const parse of parsersOf(text)) {
        const prefix = orUndefined(() => joinBytes((index ?? this).prefix, encode(partsOf(parse(text)))));
        if (prefix === undefined || prefix.length > KEY_BYTES_MAX) continue;
        if ((await store.count({ prefix, limit: 1 })) > 0) return prefix;
      }
    }
    return undefined;
  }

  /** Looks up a key that a person has typed. */
  async find(store: KvStore, text: string, bytesMax?: number): Promise<DocumentJson | undefined> {
    for (const parse of parsersOf(text)) {
      const key = orUndefined(() => joinBytes(this.prefix, codec.key(parse(text)) as Uint8Array));
      if (key === undefined || key.length > KEY_BYTES_MAX) continue;
      const entry = await store.getEntry(key);
      if (entry !== undefined) return this.decode(key, entry, bytesMax);
    }
    return undefined;
  }

  /** `key` includes {@link prefix}. An entry whose key is invalid is unreadable, and its key is shown as bytes. */
  decode(
    key: Uint8Array,
    { value, expiresAt }: { readonly value: Uint8Array; readonly expiresAt?: number | undefined },
    bytesMax?: number,
  ): DocumentJson {
    const own = key.subarray(this.prefix.length);
    const decoded = orUndefined(() => jsonFormOf(codec.decodeKey(own)));
    const json = decoded === undefined ? UNREADABLE : documentAsJson(value, bytesMax);
    const rawKey = json === UNREADABLE ? Buffer.from(key).toString('hex') : undefined;
    return { key: decoded ?? jsonFormOf(own), value: json, expiresAt, rawKey };
  }

  /**
   * Whether all documents decode, and all index entries have their documents and catalog. Missing entries cannot be found without
   * the index functions, unless all are missing. O(documents + entries).
   */
  async isConsistent(store: KvStore): Promise<boolean> {
    const { prefix, catalogKey } = this;
    let documents = 0;
    for await (const [key, entry] of unheld(store.fullEntries({ prefix }))) {
      if (this.decode(key, entry).value === UNREADABLE) return false;
      documents += 1;
    }
    const stored = await store.get(catalogKey);
    const catalog = asCatalog(stored);
    // The ids of indexes are digits, which sort before the catalog.
    const range = { prefix: this.indexPrefix, lt: catalogKey };
    if (catalog === undefined)
      return stored === undefined && (await store.count({ ...range, limit: 1 })) === 0;
    if (catalog.indexes.length === 0) return true;
    let count = 0;
    for await (const entries of pagesOf(range, ENTRIES_AT_ONCE, (rest) => store.entries(rest).toArray())) {
      if ((await store.hasMany(entries.map(([, key]) => joinBytes(prefix, key)))).includes(false))
        return false;
      count += entries.length;
    }
    return count > 0 || documents === 0;
  }
}

/** Typed text is tried first as a JSON form, then as a string, then as a bigint. */
function parsersOf(text: string): ((text: string) => unknown)[] {
  return [parseKey, String, ...(/^-?\d+$/.test(text) ? [BigInt] : [])];
}

function encodeStart(startsWith: readonly KeyPart[]): Uint8Array {
  return codec.range({ startsWith }).prefix as Uint8Array;
}

function orUndefined<Result>(convert: () => Result): Result | undefined {
  try {
    return convert();
  } catch {
    return undefined;
  }
}
