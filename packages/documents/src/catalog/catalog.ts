/** The catalog: the indexes that a store has for some documents. Every write of a document has its version as a condition. */
import { CodedError } from '@htkv/state';
import { firstForm } from '@htkv/state/internal';

/** An index as the catalog has it. Ids are never used again, so a new index meets no entry of an old one. */
export interface StoredIndex {
  readonly name: string;
  readonly id: number;
  readonly unique: boolean;
  readonly version: number;
  readonly isComplete: boolean;
  /** Set while it is built in place of one that was lost or replaced. Writers have relied on that, so they wait if it is unique. */
  readonly isRepair?: true | undefined;
  /** While a unique index of a collection is built: the id of its previous version. See also {@link isKept}. */
  readonly replaces?: number | undefined;
  /** For a collection: see `sources.ts`. */
  readonly sources?: readonly string[] | undefined;
}

export interface DroppedIndex {
  readonly name: string;
  readonly version: number;
  /** Set if the program that dropped it had no use for it. Then it stops no writer, even if an older release adds it again. */
  readonly isRetired?: true | undefined;
  /** Set if the last program to start had it on standby, which is how a deployment begins to add it again for good. */
  readonly isExpected?: true | undefined;
}

export interface IndexCatalog {
  readonly lastId: number;
  readonly indexes: readonly StoredIndex[];
  /** Ids of indexes whose entries are still to be deleted. */
  readonly obsolete: readonly number[];
  /** The `lastLossAt` of shards after which the indexes were built. */
  readonly lastLossAt?: number | undefined;
  /** An index that is neither here nor in `indexes` was lost, as by a `clear` of the store. */
  readonly dropped?: readonly DroppedIndex[] | undefined;
  /** The master keys with which programs have opened the collection for writing. A writer needs one of them. */
  readonly keyIds?: readonly string[] | undefined;
}

/** A collection's index has one number for the versions of the documents and of its function. */
export const INDEX_VERSIONS = 1_000_000;

export const NO_CATALOG: IndexCatalog = { lastId: 0, indexes: [], obsolete: [] };

const decoder = new TextDecoder();

/** Throws `ENGINE_NOT_DECODABLE` if another program has written to its key. */
export function catalogOf(value: Uint8Array | undefined): IndexCatalog {
  if (value === undefined) return NO_CATALOG;
  const text = decoder.decode(firstForm(value, 'the index catalog'));
  try {
    const catalog = JSON.parse(text) as IndexCatalog;
    return { ...catalog, indexes: [...catalog.indexes], obsolete: [...catalog.obsolete] };
  } catch {
    throw new CodedError(
      'ENGINE_NOT_DECODABLE',
      'the stored list of indexes (the index catalog) cannot be decoded; ' +
        'another program may have overwritten its key, so restore it from a backup',
    );
  }
}

/** With its members in a fixed order and of fixed types. */
export function catalogText({
  lastId,
  indexes,
  obsolete,
  lastLossAt,
  dropped = [],
  keyIds,
}: IndexCatalog): string {
  const nameOf = (name: unknown): string => (typeof name === 'string' ? name : '');
  return JSON.stringify({
    lastId: Math.trunc(lastId),
    indexes: indexes.map(({ name, id, unique, version, isComplete, isRepair, replaces, sources }) => ({
      name: nameOf(name),
      id: Math.trunc(id),
      unique: Object.is(unique, true),
      version: Math.trunc(version),
      isComplete: Object.is(isComplete, true),
      isRepair,
      replaces,
      sources,
    })),
    obsolete: obsolete.map(Math.trunc),
    lastLossAt,
    dropped: dropped.length === 0 ? undefined : dropped,
    keyIds,
  });
}

/** Undefined unless `value` is, byte for byte, what this package writes: any other belongs to a user. */
export function asCatalog(value: Uint8Array | undefined): IndexCatalog | undefined {
  const text = decoder.decode(value);
  try {
    const catalog = JSON.parse(text) as IndexCatalog;
    return catalogText(catalog) === text ? catalog : undefined;
  } catch {
    return undefined;
  }
}

export function without(catalog: IndexCatalog, names: readonly string[]): IndexCatalog {
  const ids = catalog.indexes.filter(({ name }) => names.includes(name)).map(({ id }) => id);
  return {
    ...catalog,
    indexes: catalog.indexes.filter(({ id }) => !ids.includes(id)),
    obsolete: [...catalog.obsolete, ...ids],
  };
}

/** The record of a drop of this version of an index, or of a later one. */
export function dropOf(catalog: IndexCatalog, { name, version }: DroppedIndex): DroppedIndex | undefined {
  return catalog.dropped?.find((each) => each.name === name && each.version >= version);
}

/** Whether a writer that lacks this version of an index drops it again. */
export function isRetired(catalog: IndexCatalog, index: DroppedIndex): boolean {
  const drop = dropOf(catalog, index);
  return drop?.isRetired === true && drop.isExpected !== true;
}

/**
 * Whether a new version of a collection has kept the entries of the index, which are yet to be checked. It is stored as a repair that
 * replaces itself, so version 0.7.0 trusts none of them, and builds the index over them.
 */
export function isKept({ id, isComplete, replaces }: StoredIndex): boolean {
  return !isComplete && replaces === id;
}

export function withComplete(catalog: IndexCatalog, id: number): IndexCatalog {
  const indexes = catalog.indexes.map((each) =>
    each.id === id ? { ...each, isComplete: true, isRepair: undefined, replaces: undefined } : each,
  );
  return { ...catalog, indexes };
}

/** The caller deletes the progress of earlier builds. */
export function inRepair(catalog: IndexCatalog): IndexCatalog {
  return {
    ...catalog,
    indexes: catalog.indexes.map((each) => ({
      ...each,
      isComplete: false,
      isRepair: true,
      replaces: isKept(each) ? undefined : each.replaces,
    })),
  };
}
