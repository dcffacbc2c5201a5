/** Queries by an index, of a store or in a transaction. */
import { ArgumentTypeError, joinBytes } from '@htkv/state';
import {
  checkRange,
  encodings,
  tuple,
  type Awaitable,
  type EncodedRange,
  type RangeOptions,
  type StoreRange,
} from '@htkv/store';
import {
  checkRangeNames,
  encodeTuple,
  EntryCodec,
  JSON_WARNING,
  shown,
  whenReady,
} from '@htkv/store/internal';

import type { BoundTypes, TermRange } from './bound-types.ts';
import {
  checkOffset,
  pageOf,
  splitPage,
  type FoundDocument,
  type DocumentPage,
  type CursorOptions,
} from './cursor.ts';
import type { Terms } from './definitions.ts';
import {
  AFTER_TERMS,
  END_OF_TERMS,
  completeIndex,
  countEntries,
  IndexScan,
  type Query,
  type QuerySource,
} from './index-scan.ts';
import { textPrefixOf } from './text-prefixes.ts';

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
  /** With each bound as a tuple of its own. */
  terms(range: object): TermRange;
  termsOf(given: unknown): Terms;
  bounds(range: TermRange): RangeOptions;
}

const NAMES = [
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
];
const termCodec = new EntryCodec(tuple(), encodings.bytes);

export const TUPLE_RANGES: RangeSyntax = {
  terms(range) {
    checkRangeNames(range, NAMES);
    return range as TermRange;
  },
  termsOf: (given) => given as Terms,
  bounds(range) {
    const { gt, lte, ...others } = termCodec.bounds(range) as RangeOptions & {
      gt?: Uint8Array;
      lte?: Uint8Array;
    };
    return { ...others, gt: gt && joinBytes(gt, AFTER_TERMS), lte: lte && joinBytes(lte, AFTER_TERMS) };
  },
};

export function pagedIndex(
  source: QuerySource,
  name: string,
  syntax: RangeSyntax,
  types: BoundTypes,
): PagedIndex<unknown, unknown, unknown, object> {
  const { layout } = source;
  const decodeKey = (key: Uint8Array): unknown => layout.codec.decodeKey(key);
  const queryOf = ({ distinct = false, offset, ...range }: TermRange): Query => {
    if (typeof distinct !== 'boolean')
      throw new ArgumentTypeError(`distinct must be a boolean, received ${shown(distinct)}`);
    return {
      ...checkRange(syntax.bounds(range)),
      distinct,
      offset: checkOffset(offset),
      yields: 'documents',
    };
  };
  /** Checks and copies the range at once. */
  const prepare = (range: TermRange, toQuery = queryOf): (() => Awaitable<Query>) => {
    const query = toQuery(range);
    if (types.areConfirmed(range)) return () => query;
    const own = Object.fromEntries(
      Object.entries(range).map(([each, bound]) => [
        each,
        Array.isArray(bound) ? structuredClone(bound) : bound,
      ]),
    );
    return async () => toQuery(await types.adapted(await completeIndex(source, name), own));
  };
  const scan = (query: Query, position?: Uint8Array): Awaitable<IndexScan> => {
    // A scan that reads anything finds out whether the index is still current.
    const latest = query.isEmpty ? undefined : layout.latest.indexes.find((each) => each.name === name);
    const index = latest?.isComplete === true ? latest : completeIndex(source, name);
    return whenReady(index, (current) => new IndexScan(source, current, query, position));
  };
  const termRange = (range: object): TermRange => {
    const terms = syntax.terms(range);
    const index = textPrefixOf(range) && layout.latest.indexes.find((each) => each.name === name);
    if (index) types.checkPrefix(index, range);
    return terms;
  };
  const items = <Item>(
    range: object,
    yields: Query['yields'],
    toItem: (found: FoundDocument) => Item,
  ): QueryResults<Item> => {
    const query = prepare(termRange(range), (terms) => ({ ...queryOf(terms), yields }));
    return {
      async *[Symbol.asyncIterator]() {
        for await (const batch of (await scan(await query())).batches())
          for (let found = batch(); found !== undefined; found = batch()) yield toItem(found);
      },
      ...JSON_WARNING,
      toArray: async () => (await whenReady(whenReady(query(), scan), (each) => each.all())).map(toItem),
    };
  };
  return {
    entries: (range = {}) => items(range, 'documents', ({ key, document }) => [decodeKey(key), document]),
    keys: (range = {}) => items(range, 'keys', ({ key }) => decodeKey(key)),
    values: (range = {}) => items(range, 'documents', ({ document }) => document),
    // Only a collection has no stale entries. It encodes terms as it does keys.
    ...(layout.isStrict && {
      terms: (range = {}) => items(range, 'terms', ({ document }) => decodeKey(document as Uint8Array)),
    }),
    async get(given) {
      const started = whenReady(prepare({ terms: syntax.termsOf(given) }, exactQuery)(), scan);
      return (await whenReady(started, (each) => each.all()))[0]?.document;
    },
    async page(options) {
      const { range, position } = splitPage(options);
      const started = whenReady(prepare(termRange(range))(), (query) =>
        scan({ ...query, limit: query.limit + 1 }, position),
      );
      return pageOf(await whenReady(started, (each) => each.all()), range.limit, decodeKey);
    },
    async count(range = {}) {
      const query = await prepare(termRange(range))();
      if (layout.isStrict) return countEntries(source, name, query);
      // Other writes of the same keys leave stale entries, which only their documents show.
      let count = 0;
      for (const each = await scan({ ...query, yields: 'keys' }); !each.isDone;)
        for (const batch = await each.next(); batch() !== undefined;) count += 1;
      return count;
    },
  };
}

function exactQuery({ terms }: TermRange): Query {
  const bytes = encodeTuple(terms as Terms);
  const [lower, upper] = [joinBytes(bytes, END_OF_TERMS), joinBytes(bytes, AFTER_TERMS)];
  const keys = { lower, lowerInclusive: true, upper, upperInclusive: false };
  return {
    keys,
    reverse: false,
    limit: 1,
    signal: undefined,
    isEmpty: false,
    distinct: false,
    offset: 0,
    yields: 'documents',
    exactly: lower,
  };
}
