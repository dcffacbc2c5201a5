/** Queries by an index, of a store or in a transaction. */
import { ArgumentTypeError, joinBytes } from '@htkv/state/internal';
import {
  encodings,
  tuple,
  type Awaitable,
  type DurabilityOption,
  type EncodedRange,
  type RangeOptions,
  type StoreRange,
} from '@htkv/store';
import {
  checkRange,
  encodeTuple,
  EntryCodec,
  isInside,
  isPromise,
  NOT_JSON,
  plainRange,
  requireOutside,
  shown,
  whenReady,
} from '@htkv/store/internal';

import { checkOffset, splitPage, type DocumentPage, type CursorOptions } from '../base/cursor.ts';
import type { ErrorSubject } from '../base/error-subject.ts';
import { readBeforeClose } from '../base/reads.ts';
import type { Terms } from '../catalog/definitions.ts';
import { ownTerms } from '../catalog/entry-changes.ts';
import type { Index, IndexLayout } from '../catalog/layout.ts';
import { BoundTypes, type TermRange } from './bound-types.ts';
import { Results, type ResultForm } from './fetched.ts';
import { checkFilter } from './filter.ts';
import { countEntries } from './index-count.ts';
import { AFTER_TERMS, END_OF_TERMS } from './index-entries.ts';
import { collectByIndex, loopByIndex } from './index-reads.ts';
import { isTransaction, usableIndex, type Query, type QuerySource } from './query-source.ts';
import { findUnique } from './unique-lookup.ts';

/** A range of index terms. Documents with equal terms are sorted by key. */
export type IndexRange = EncodedRange<Terms>;

/** Reads documents in term order. A document appears once for each of its terms in the range. */
export interface DocumentIndex<Key, Document> {
  /** The first document with exactly these terms; in a unique index, the only one. */
  get(terms: Terms): Promise<Document | undefined>;
  entries(range?: IndexRange): StoreRange<[key: Key, document: Document]>;
  keys(range?: IndexRange): StoreRange<Key>;
  values(range?: IndexRange): StoreRange<Document>;
  count(range?: IndexRange): Promise<number>;
}

export interface Distinct {
  /** Return each document only once, at its first term in the range. */
  readonly distinct?: boolean | undefined;
}

/** The results of a query: iterate with `for await`, or collect them with `toArray()`. */
export interface QueryResults<Item> extends StoreRange<Item> {
  toArray(): Promise<Item[]>;
}

/** An index with pages and distinct results. */
export interface PagedIndex<Key, Document, Term = Terms, Range = IndexRange> {
  /** The first document with exactly these terms; in a unique index, the only one. */
  get(terms: Term): Promise<Document | undefined>;
  /**
   * Returns a page of results. For the next page, repeat the call with the returned `cursor`, which also
   * works within a run of equal terms.
   */
  page(range?: Range & Distinct & CursorOptions): Promise<DocumentPage<Key, Document>>;
  entries(range?: Range & Distinct): QueryResults<[key: Key, document: Document]>;
  keys(range?: Range & Distinct): QueryResults<Key>;
  values(range?: Range & Distinct): QueryResults<Document>;
  count(range?: Range & Distinct): Promise<number>;
}

/** How the ranges of a program become those of the keys of an index. They throw a `TypeError` or `RangeError`. */
export interface RangeSyntax {
  /** The options that a range accepts. */
  readonly names: readonly string[];
  /** With each bound as a tuple of its own. */
  terms(range: object): TermRange;
  termsOf(given: unknown): Terms;
  bounds(range: TermRange): RangeOptions;
  /** The `clear` of an index, which only a collection has. */
  clear?(
    index: IndexQueries,
    source: QuerySource,
    range?: object,
    options?: DurabilityOption,
  ): Promise<number>;
}

const termCodec = new EntryCodec(tuple(), encodings.bytes);

export const TUPLE_RANGES: RangeSyntax = {
  names: [
    'gt',
    'gte',
    'lt',
    'lte',
    'prefix',
    'through',
    'startsWith',
    'reverse',
    'limit',
    'signal',
    'distinct',
  ],
  terms: (range) => range as TermRange,
  termsOf: (given) => given as Terms,
  bounds(range) {
    const { gt, lte, ...others } = termCodec.bounds(range) as RangeOptions & {
      gt?: Uint8Array;
      lte?: Uint8Array;
    };
    return { ...others, gt: gt && joinBytes(gt, AFTER_TERMS), lte: lte && joinBytes(lte, AFTER_TERMS) };
  },
};

interface UntypedIndex extends PagedIndex<unknown, unknown, unknown, object> {
  terms?: UntypedIndex['keys'];
  clear?: (range?: object, options?: DurabilityOption) => Promise<number>;
}

/** The queries of one index. */
export class IndexQueries {
  readonly name: string;
  readonly #layout: IndexLayout;
  readonly #syntax: RangeSyntax;
  readonly #types: BoundTypes;
  readonly #errors: ErrorSubject;

  constructor(layout: IndexLayout, name: string, syntax: RangeSyntax) {
    this.name = name;
    this.#layout = layout;
    this.#syntax = syntax;
    this.#types = new BoundTypes(layout.root, name);
    this.#errors = layout.errors.ofIndex(name);
  }

  /** Its methods also work without their object. */
  of(source: QuerySource): UntypedIndex {
    const index: UntypedIndex = {
      get: (terms) => this.#get(source, terms),
      page: (options) => this.#page(source, options),
      count: (range) => this.#count(source, range),
      entries: (range) => this.#results(source, 'entries', range),
      keys: (range) => this.#results(source, 'keys', range),
      values: (range) => this.#results(source, 'values', range),
    };
    const terms: UntypedIndex['keys'] = (range) => this.#results(source, 'terms', range);
    // Only a collection has no stale entries.
    if (this.#layout.isStrict) index.terms = terms;
    const clear: UntypedIndex['clear'] = (range, options) =>
      this.#syntax.clear!(this, source, range, options);
    if (this.#syntax.clear !== undefined) index.clear = clear;
    return index;
  }

  /** A test of whether a document has a term within the bounds of `range`. */
  async membership(
    source: QuerySource,
    range: object,
  ): Promise<(document: unknown, key: Uint8Array) => boolean> {
    const { keys } = await this.#queryOf(source, range)();
    const index = await usableIndex(source, this.name);
    return (document, key) =>
      this.#layout
        .entryKeys(index, document, key)
        .some((entry) => isInside(entry.subarray(index.prefix.length), keys));
  }

  async #get(source: QuerySource, given: unknown): Promise<unknown> {
    try {
      if (!isTransaction(source)) requireOutside(source.whole);
      const range = { get: this.#syntax.termsOf(given) };
      let terms = range.get;
      let index = this.#types.areConfirmed(range) ? this.#latest() : undefined;
      if (index === undefined) {
        // Invalid terms are refused at once.
        encodeTuple(terms);
        terms = ownTerms(terms);
        if (!this.#types.areConfirmed(range))
          terms = (await this.#adapted(source, { get: terms }))['get'] as Terms;
        index = this.#latest() ?? (await usableIndex(source, this.name));
      }
      const lookup = this.#lookUp(source, index, terms);
      if (lookup !== undefined && !isPromise(lookup)) return lookup;
      if (lookup !== undefined) terms = ownTerms(terms);
      const found = lookup && (await lookup);
      if (found !== undefined || this.#latestWhole() !== undefined) return found;
      const query = { ...firstWith(encodeTuple((terms = ownTerms(terms)))), isLookup: false };
      // The omitted document may have been corrected since the lookup.
      return await this.#lookUp(source, await usableIndex(source, this.name, query), terms);
    } catch (error) {
      throw this.#errors.forCaller(error);
    }
  }

  #lookUp(source: QuerySource, index: Index, terms: Terms): Awaitable<unknown> {
    if (index.unique) return findUnique(source, index, terms);
    const [query, form] = [firstWith(encodeTuple(terms)), new Results(this.#layout, 'values')];
    return whenReady(
      collectByIndex({ source, index, query, form, position: undefined }),
      ({ items }) => items[0],
    );
  }

  async #page(
    source: QuerySource,
    options: CursorOptions | undefined,
  ): Promise<DocumentPage<unknown, unknown>> {
    try {
      const { range, position } = splitPage(options, this.#syntax.names);
      const prepared = this.#queryOf(source, range)();
      const query = isPromise(prepared) ? await prepared : prepared;
      const found = this.#collect(source, query, new Results(this.#layout, 'page', query.limit), position);
      return (isPromise(found) ? await found : found).page;
    } catch (error) {
      throw this.#errors.forCaller(error);
    }
  }

  async #count(source: QuerySource, range: object = {}): Promise<number> {
    try {
      const query = await this.#queryOf(source, plainRange(range, this.#syntax.names))();
      if (this.#layout.isStrict && query.filter === undefined)
        return await countEntries(source, this.name, query);
      // In `indexed`, other writes of the same keys leave stale entries, which only their documents show.
      return (await this.#collect(source, query, new Results(this.#layout, 'count'))).count;
    } catch (error) {
      throw this.#errors.forCaller(error);
    }
  }

  #results<Item>(source: QuerySource, form: ResultForm, given: object = {}): QueryResults<Item> {
    const errors = this.#errors;
    let query: () => Awaitable<Query>;
    try {
      const range = plainRange(given, this.#syntax.names);
      if (form === 'terms' && (range as TermRange)['filter'] !== undefined)
        throw new ArgumentTypeError(
          'terms() cannot take a filter, because it reads no documents; use values() instead',
        );
      query = this.#queryOf(source, range);
    } catch (error) {
      throw errors.forCaller(error);
    }
    const layout = this.#layout;
    const start = async (): Promise<AsyncIterable<Item>> => {
      const ready = await query();
      const index = await this.#indexFor(source, ready);
      return loopByIndex({
        source,
        index,
        query: ready,
        form: new Results(layout, form),
        position: undefined,
      });
    };
    return {
      async *[Symbol.asyncIterator]() {
        try {
          yield* await start();
        } catch (error) {
          throw errors.forCaller(error);
        }
      },
      ...NOT_JSON,
      toArray: async () => {
        try {
          const prepared = query();
          const found = this.#collect(
            source,
            isPromise(prepared) ? await prepared : prepared,
            new Results(layout, form),
          );
          return (isPromise(found) ? await found : found).items as Item[];
        } catch (error) {
          throw errors.forCaller(error);
        }
      },
    };
  }

  #queryOf(source: QuerySource, given: object): () => Awaitable<Query> {
    if (!isTransaction(source)) requireOutside(source.whole);
    const terms = this.#syntax.terms(given);
    return this.#prepare(source, terms, ({ distinct = false, offset, filter, ...range }) => {
      if (typeof distinct !== 'boolean')
        throw new ArgumentTypeError(`distinct must be a boolean, received ${shown(distinct)}`);
      const bounds = this.#syntax.bounds(range);
      const { keys, reverse, limit, signal, isEmpty } = checkRange(bounds);
      return {
        keys,
        reverse,
        limit,
        signal,
        isEmpty,
        distinct,
        offset: checkOffset(offset),
        filter: filter === undefined ? undefined : checkFilter(filter),
        isLookup: false,
        term: 'eq' in range ? (bounds.prefix as Uint8Array) : undefined,
      };
    });
  }

  /** Checks and copies the range at once. The types of its bounds may have to be looked up before it is used. */
  #prepare<Result>(
    source: QuerySource,
    range: TermRange,
    convert: (range: TermRange) => Result,
  ): () => Awaitable<Result> {
    const converted = convert(range);
    if (this.#types.areConfirmed(range)) return () => converted;
    const own = ownBounds(range);
    return async () => convert(await this.#adapted(source, own));
  }

  async #adapted(source: QuerySource, range: TermRange): Promise<TermRange> {
    return this.#types.adapted(await usableIndex(source, this.name), range);
  }

  #collect(source: QuerySource, query: Query, form: Results, position?: Uint8Array): Awaitable<Results> {
    return whenReady(this.#indexFor(source, query), (index) =>
      readBeforeClose(this.#layout.root, collectByIndex({ source, index, query, form, position })),
    );
  }

  #indexFor(source: QuerySource, query: Query): Awaitable<Index> {
    return (query.isEmpty ? undefined : this.#latestWhole()) ?? usableIndex(source, this.name, query);
  }

  /** {@link #latest}, if that is known to omit no document. */
  #latestWhole(): Index | undefined {
    const index = this.#latest();
    return index !== undefined && this.#layout.wholeIndexes.has(index) ? index : undefined;
  }

  /** The index in the catalog that was read last, if usable. A query that reads anything finds out whether it is still current. */
  #latest(): Index | undefined {
    for (const index of this.#layout.latest.indexes)
      if (index.name === this.name && index.isUsable) return index;
    return undefined;
  }
}

function ownBounds(range: TermRange): TermRange {
  return Object.fromEntries(
    Object.entries(range).map(([name, bound]) => [
      name,
      Array.isArray(bound) ? structuredClone(bound) : bound,
    ]),
  );
}

function firstWith(terms: Uint8Array): Query {
  const [lower, upper] = [joinBytes(terms, END_OF_TERMS), joinBytes(terms, AFTER_TERMS)];
  const keys = { lower, lowerInclusive: true, upper, upperInclusive: false };
  return {
    keys,
    reverse: false,
    limit: 1,
    signal: undefined,
    isEmpty: false,
    distinct: false,
    offset: 0,
    filter: undefined,
    isLookup: true,
    term: lower,
  };
}
