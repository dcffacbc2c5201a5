/** The `filter` of a query. With one, `offset` counts its matches, so a scan cannot skip entries without their documents. */
import { types } from 'node:util';
import { ArgumentTypeError } from '@htkv/state/internal';
import { checkFunction, isPromise } from '@htkv/store/internal';

export interface FilterOption<Document> {
  /**
   * Keeps only the documents for which this synchronous function returns true, before `offset` and `limit` apply. It
   * may be called more than once for a document, and must not change it.
   */
  readonly filter?: ((document: Document) => boolean | null | undefined) | undefined;
}

export type Filter = (document: unknown) => unknown;

/** A filtered read takes this many entries more than it wants results. */
export const FILTERED_FIRST = 16;
/** The greatest size of a filtered read that may be a request. */
export const FILTERED_MAX = 1_000;

/** The size of a read that is likely to have `wanted` results, if one of `asked` entries has lacked `left`. Undefined if none is. */
export function sizeAfter(asked: number, wanted: number, left: number): number | undefined {
  if (Math.max(asked, wanted) >= FILTERED_MAX) return undefined;
  return Math.min(Math.ceil((2 * asked * wanted) / (wanted - left)), FILTERED_MAX);
}

/** The filter and the offset of one scan. */
export class Sieve {
  readonly #filter: Filter;
  readonly #signal: AbortSignal | undefined;
  #toSkip: number;

  constructor(filter: Filter, offset: number, signal: AbortSignal | undefined) {
    this.#filter = filter;
    this.#toSkip = offset;
    this.#signal = signal;
  }

  /** Whether the next document is a result. Throws like {@link matches}, or the signal's reason. */
  takes(document: unknown): boolean {
    this.#signal?.throwIfAborted();
    return matches(this.#filter, document) && (this.#toSkip -= 1) < 0;
  }
}

/** Throws a `TypeError`. */
export function checkFilter(filter: unknown): Filter {
  checkFunction(filter, 'filter');
  if (types.isAsyncFunction(filter)) throw notSynchronous();
  return filter as Filter;
}

/** Throws what the filter throws, or a `TypeError` for a promise, which would match every document. */
export function matches(filter: Filter, document: unknown): boolean {
  const result = filter(document);
  if (!isPromise(result)) return Boolean(result);
  result.then(undefined, () => undefined);
  throw notSynchronous();
}

function notSynchronous(): Error {
  return new ArgumentTypeError(
    'filter must return a boolean, not a promise; await what it needs before the query, or test each document in a loop',
  );
}
