/** The `clear` calls that select documents by their contents: with a filter, or by an index. */
import { compareBytes } from '@htkv/state';
import { joinBytes } from '@htkv/state/internal';
import { checkKnownOptions, keyBytes, prefixed, type DurabilityOption, type RangeOptions } from '@htkv/store';
import {
  checkRange,
  checkSubmitOptions,
  durabilityOf,
  plainRange,
  requireOutside,
  unheld,
} from '@htkv/store/internal';

import { positionOf, type CursorOptions, type DocumentPage } from '../base/cursor.ts';
import { rejectedWith } from '../base/rejected-with.ts';
import { termBytesOf } from '../catalog/layout.ts';
import type { DocumentCore } from '../core/document-core.ts';
import { copyOf } from '../encodings/structured.ts';
import type { IndexQueries, RangeSyntax } from '../read/document-index.ts';
import { checkFilter, matches, type Filter } from '../read/filter.ts';
import { usableIndex, type QuerySource } from '../read/query-source.ts';
import type { Condition } from '../write/conditional-deletes.ts';
import { TransactionScope } from '../write/transaction-scope.ts';
import { boundsToClear, type KeyLister } from './bounds-to-clear.ts';
import { KEY_NAMES, TERM_RANGES, textPrefixOf, undefinedBound } from './keys.ts';

interface Queries {
  page(range: CursorOptions & ClearRange): Promise<DocumentPage<unknown, unknown>>;
  keys(range: object): AsyncIterable<unknown>;
}

interface ClearRange extends Pick<RangeOptions, 'reverse' | 'limit' | 'signal'> {
  readonly filter?: Filter | undefined;
  readonly prefix?: unknown;
}

/** A range of a `clear`, with bounds that have yet to be compared with the stored keys or terms. */
export interface Clearing {
  readonly range: ClearRange;
  readonly bounds: RangeOptions;
}

export const CLEAR_NAMES: readonly string[] = [...KEY_NAMES, 'filter'];
const INDEX_NAMES = [...CLEAR_NAMES, 'eq'];
/** So many matches are found before they are deleted. */
const PAGE_SIZE = 1_000;

export const COLLECTION_RANGES: RangeSyntax = { ...TERM_RANGES, clear: clearByIndex };

/** Checks and copies the range. Throws a `TypeError` or `RangeError`. */
export function clearingOf(given: object, names: readonly string[] = CLEAR_NAMES): Clearing {
  const range = copyOf({ ...plainRange(given, names) }) as ClearRange;
  const { filter, ...others } = range;
  if ('filter' in range) {
    if (filter === undefined) throw undefinedBound('filter');
    checkFilter(filter);
  }
  const { distinct: _, ...terms } = TERM_RANGES.terms(others);
  const bounds = TERM_RANGES.bounds(terms);
  checkRange(bounds);
  return { range, bounds };
}

/** The range to query. Rejects like {@link boundsToClear}. */
export async function rangeToClear(
  lister: KeyLister,
  { range, bounds }: Clearing,
  hasMixedKeys = false,
): Promise<ClearRange> {
  const isNarrowed = (await boundsToClear(lister, range, bounds, hasMixedKeys)) !== bounds;
  return isNarrowed ? { ...range, prefix: [textPrefixOf(range)] } : range;
}

/** Outside a transaction. Deletes the results of the query that still pass its filter, and `isMember`, when they are deleted. */
export async function clearMatches(
  core: DocumentCore,
  queries: Queries,
  range: ClearRange,
  options: DurabilityOption,
  isMember: Condition = () => true,
): Promise<number> {
  const { filter, reverse = false, limit = Infinity, signal } = range;
  const deletes = core.deletesIf(
    (document, key) => isMember(document, key) && (filter === undefined || matches(filter, document)),
    options,
  );
  let deleted = 0;
  let cursor: string | undefined;
  let end: Uint8Array | undefined;
  while (deleted < limit) {
    const page = await queries.page({ ...range, cursor, limit: Math.min(PAGE_SIZE, limit - deleted) });
    // A long range ends near what was its last entry, or the deletes could follow a writer for ever.
    if (cursor === undefined && page.cursor !== undefined)
      end = positionOf(
        (await queries.page({ ...range, filter: undefined, reverse: !reverse, limit: 1 })).cursor,
      );
    const keys = page.keys.map((key) => keyBytes(core.layout.codec.key(key)));
    deleted += await deletes.delete(keys, signal);
    cursor = page.cursor;
    if (cursor === undefined || (end && compareBytes(positionOf(cursor)!, end) * (reverse ? -1 : 1) >= 0))
      break;
  }
  return deleted;
}

/** For a step of a transaction, which conflicts if a document has changed since the query read it. */
export function clearMatchesIn(scope: TransactionScope, keys: AsyncIterable<unknown>): Promise<number> {
  async function* encoded(): AsyncGenerator<Uint8Array> {
    for await (const key of keys) yield keyBytes(scope.layout.codec.key(key));
  }
  return scope.clear(encoded());
}

/** In a transaction, a wrong argument throws. */
function clearByIndex(
  index: IndexQueries,
  source: QuerySource,
  given: object = {},
  options: DurabilityOption = {},
): Promise<number> {
  const errors = source.layout.errors.ofIndex(index.name);
  const queries = index.of(source);
  try {
    const clearing = clearingOf(given, INDEX_NAMES);
    const checked = async (): Promise<ClearRange> =>
      rangeToClear(await termsOf(source, index.name), clearing);
    if (source instanceof TransactionScope) {
      checkKnownOptions(options, [], 'options');
      return source.promiseInOrder({
        run: async () => clearMatchesIn(source, queries.keys(await checked())).catch(errors.rethrowNamed),
      });
    }
    requireOutside(source.layout.root);
    checkSubmitOptions(options);
    const [core, own] = [source as DocumentCore, durabilityOf(options)];
    const clear = async (range: ClearRange): Promise<number> =>
      clearMatches(core, queries, range, own, await index.membership(source, range));
    return core.calls.clear(() => errors.after(checked(), clear));
  } catch (error) {
    if (source instanceof TransactionScope) throw errors.forCaller(error);
    return rejectedWith(errors.forCaller(error));
  }
}

/** Lists the terms of the entries of an index as if they were keys. It reads the store, so it makes no transaction conflict. */
async function termsOf(source: QuerySource, name: string): Promise<KeyLister> {
  const index = await usableIndex(source, name);
  const entries = prefixed(source.layout.root, index.prefix);
  return {
    async *keys(range) {
      for await (const [entry, key] of unheld(entries.entries(range)))
        yield termBytesOf(index, joinBytes(index.prefix, entry), key);
    },
  };
}
