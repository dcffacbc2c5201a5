/** What a query of an index reads from, and which index may answer it. */
import type { Awaitable } from '@htkv/store';
import {
  loopInOneState,
  nextAttempt,
  readInOneState,
  whenReady,
  type CheckedRange,
  type TransactionHooks,
} from '@htkv/store/internal';

import type { Index, IndexLayout, KnownCatalog } from '../catalog/layout.ts';
import { omissionIn } from '../maintenance/omissions.ts';
import type { DirectReads } from './direct-reads.ts';
import type { Reader } from './fetched.ts';
import type { Filter } from './filter.ts';

export interface KeySource {
  readonly layout: IndexLayout;
  /** The store below the view, or a transaction of it. */
  readonly whole: Reader;
  /** What to try first. A transaction has none. */
  readonly direct?: DirectReads | undefined;
}

export interface QuerySource extends KeySource {
  /** The caller must not change it. */
  value(key: Uint8Array): Awaitable<Uint8Array | undefined>;
  /** The catalog that holds for this source, given the one that it has read. */
  catalogFor(value: Uint8Array | undefined): KnownCatalog;
  /** Resolves when the index is complete and matches its function, or it is worth looking again. */
  whenComplete(known: KnownCatalog, name: string): Promise<void>;
}

/** A range of the keys of an index without its prefix. */
export interface Query extends CheckedRange {
  /** Whether a document comes only at the first of its terms in the range. */
  readonly distinct: boolean;
  /** How many results to skip. They are counted by their entries, so only a collection has it. */
  readonly offset: number;
  readonly filter: Filter | undefined;
  /** Set if any document that it finds will do. Its caller then deals with the documents that the index omits. */
  readonly isLookup: boolean;
  /** Set if it selects one term: the bytes that the entries of that term begin with. */
  readonly term: Uint8Array | undefined;
}

/** A transaction reads one state, or runs again. */
export function isTransaction({ whole, layout }: KeySource): boolean {
  return whole !== layout.root;
}

/** The result of a scan of several reads, which all show one state. It is called again if that is lost. */
export function scanOneState<Result>(
  source: KeySource,
  scan: (reader: Reader) => Awaitable<Result>,
): Awaitable<Result> {
  return isTransaction(source) ? scan(soFar(source.whole)) : readInOneState(source.layout.root, scan);
}

/** {@link scanOneState} for a loop, which may write between its results. */
export function loopOneState<Item>(
  source: KeySource,
  scan: (reader: Reader) => AsyncGenerator<Item, void, undefined>,
): AsyncGenerator<Item, void, undefined> {
  return isTransaction(source) ? scan(soFar(source.whole)) : loopInOneState(source.layout.root, scan);
}

function soFar(transaction: Reader): Reader {
  return (transaction as TransactionHooks).withoutLaterWrites?.() ?? transaction;
}

/** Waits until the index is complete. Rejects if its function has changed, or if `query` might miss a document that it omits. */
export async function usableIndex(source: QuerySource, name: string, query?: Query): Promise<Index> {
  const { layout } = source;
  for (let attempt = 1; ; attempt = nextAttempt(attempt)) {
    const known = await whenReady(source.value(layout.catalogKey), (value) => source.catalogFor(value));
    const index = known.indexes.find((each) => each.name === name);
    if (index?.isUsable !== true) {
      await source.whenComplete(known, name);
      continue;
    }
    if (query === undefined || query.isLookup || query.isEmpty) return index;
    let omission = await omissionIn(layout, index, query);
    // The transaction may have corrected the document.
    if (omission !== undefined && isTransaction(source))
      omission = await omissionIn(layout, index, query, source.whole);
    if (omission !== undefined) throw omission;
    return index;
  }
}

export function isCurrent(index: Index, { indexes }: KnownCatalog): boolean {
  return (index.isUsable && indexes.includes(index)) || indexes.some((each) => isSame(each, index));
}

export function isSame(one: Index, other: Index): boolean {
  return one.isUsable && one.id === other.id && one.name === other.name;
}
