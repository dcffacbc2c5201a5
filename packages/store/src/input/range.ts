/** Checks key ranges that callers pass, and converts them for the store. */
import { compareBytes, prefixEnd, type KeyBounds } from '@htkv/state';
import { ArgumentTypeError, checkTimestamp, copyBytes } from '@htkv/state/internal';

import { checkKnownOptions, shown } from '../base/known-options.ts';
import { keyBytes, type BytesLike } from './key-bytes.ts';

/** Selects the keys that satisfy all bounds and the prefix. By default, all keys are selected. */
export interface RangeOptions {
  readonly gt?: BytesLike | undefined;
  readonly gte?: BytesLike | undefined;
  readonly lt?: BytesLike | undefined;
  readonly lte?: BytesLike | undefined;
  readonly prefix?: BytesLike | undefined;
  /** Iterates from the last key to the first. */
  readonly reverse?: boolean | undefined;
  /** The maximum number of entries. */
  readonly limit?: number | undefined;
  /** Aborts the iteration, which then throws the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

/** The keys between two bounds; a side without a bound is open. */
export interface KeyRange {
  readonly lower: Uint8Array | undefined;
  readonly lowerInclusive: boolean;
  readonly upper: Uint8Array | undefined;
  readonly upperInclusive: boolean;
}

/** A checked range. `isEmpty` if no key can satisfy its bounds. */
export interface CheckedRange {
  readonly keys: KeyRange;
  readonly reverse: boolean;
  readonly limit: number;
  readonly signal: AbortSignal | undefined;
  readonly isEmpty: boolean;
}

interface Bound {
  readonly key: Uint8Array;
  readonly inclusive: boolean;
}

export const RANGE_NAMES: readonly string[] = [
  'gt',
  'gte',
  'lt',
  'lte',
  'prefix',
  'reverse',
  'limit',
  'signal',
];

const BUILT_IN: ReadonlySet<string> = new Set([
  'Promise',
  'Map',
  'Set',
  'Date',
  'RegExp',
  'URLSearchParams',
  'URL',
  'ArrayBuffer',
  'Uint8Array',
]);
const ONE: RangeOptions = { limit: 1 };

/**
 * Throws a `TypeError` unless `range` is an object with no other properties than those of a range. A promise, a `Map` and the
 * like have none, and would mean every key.
 */
function checkRangeNames(range: unknown, names: readonly string[] = RANGE_NAMES): asserts range is object {
  checkKnownOptions(range, names, 'the range');
  if (Object.getPrototypeOf(range) === Object.prototype) return;
  const tag = Object.prototype.toString.call(range).slice('[object '.length, -1);
  if (!BUILT_IN.has(tag)) return;
  throw new ArgumentTypeError(`the range must be a plain object with bounds, received an instance of ${tag}`);
}

/** Checks like {@link checkRangeNames}, and returns a range that can be spread. */
export function plainRange<Range extends object>(
  range: Range,
  names: readonly string[] = RANGE_NAMES,
): Range {
  checkRangeNames(range, names);
  return withInherited(range, names);
}

/** Options that can be spread. The methods and getters of a class are inherited, and a copy without them would select more keys. */
export function withInherited<Options extends object>(given: Options, names: readonly string[]): Options {
  if (Object.getPrototypeOf(given) === Object.prototype) return given;
  const own = { ...given } as Record<string, unknown>;
  for (const name of names) {
    if (!(name in Object(given)) || Object.hasOwn(own, name)) continue;
    const value: unknown = given[name as keyof Options];
    own[name] = typeof value === 'function' ? value.bind(given) : value;
  }
  return own as Options;
}

/** Throws a `TypeError` or `RangeError` for an invalid range. Bounds that exclude each other are valid. */
export function checkRange(range: RangeOptions = {}): CheckedRange {
  checkRangeNames(range);
  if (range.reverse !== undefined && typeof range.reverse !== 'boolean') {
    throw new ArgumentTypeError(`reverse must be a boolean, received ${shown(range.reverse)}`);
  }
  if (range.limit !== undefined && range.limit !== Number.POSITIVE_INFINITY)
    checkTimestamp(range.limit, 'limit');
  if (range.signal !== undefined && !(range.signal instanceof AbortSignal)) {
    throw new ArgumentTypeError(`signal must be an AbortSignal, received ${shown(range.signal)}`);
  }
  let lower = tighter(bound(range.gt, 'gt', false), bound(range.gte, 'gte', true), 1);
  let upper = tighter(bound(range.lt, 'lt', false), bound(range.lte, 'lte', true), -1);
  if (range.prefix !== undefined) {
    const prefix = ownKey(range.prefix, 'prefix');
    lower = tighter(lower, { key: prefix, inclusive: true }, 1);
    const end = prefixEnd(prefix);
    if (end !== undefined) upper = tighter(upper, { key: end, inclusive: false }, -1);
  }
  return {
    keys: {
      lower: lower?.key,
      lowerInclusive: lower?.inclusive ?? true,
      upper: upper?.key,
      upperInclusive: upper?.inclusive ?? true,
    },
    reverse: range.reverse ?? false,
    limit: range.limit ?? Number.POSITIVE_INFINITY,
    signal: range.signal,
    isEmpty: excludeEachOther(lower, upper),
  };
}

/** The same range with at most its first entry. A wrong limit is left for {@link checkRange} to refuse. */
export function firstOf(given: RangeOptions = {}): RangeOptions {
  const range = plainRange(given);
  const { limit = Number.POSITIVE_INFINITY } = range;
  const isLimit = limit === Number.POSITIVE_INFINITY || Number.isSafeInteger(limit);
  return isLimit && limit > 1 ? Object.assign({}, range, ONE) : range;
}

/** The part of a checked range that follows `key` in the range's direction. */
export function rangeAfter(range: CheckedRange, key: Uint8Array): KeyRange {
  if (range.reverse) return { ...range.keys, upper: key, upperInclusive: false };
  return { ...range.keys, lower: key, lowerInclusive: false };
}

/** The options of a checked range, for the store below. With `last`, those of its part after that key. */
export function optionsOf(
  range: CheckedRange,
  limit: number = range.limit,
  last?: Uint8Array,
): RangeOptions & { readonly limit: number } {
  const { reverse, signal, isEmpty } = range;
  const keys = last === undefined ? range.keys : rangeAfter(range, last);
  return { ...boundsOf(keys), reverse, signal, limit: isEmpty ? 0 : limit };
}

/** Whether a key is in a range. */
export function isInside(key: Uint8Array, range: KeyRange): boolean {
  const { lower, lowerInclusive, upper, upperInclusive } = range;
  if (lower !== undefined && compareBytes(key, lower) < (lowerInclusive ? 0 : 1)) return false;
  return upper === undefined || compareBytes(key, upper) <= (upperInclusive ? 0 : -1);
}

/** Converts a `KeyRange` to range options without copying the bytes. */
export function boundsOf({ lower, lowerInclusive, upper, upperInclusive }: KeyRange): KeyBounds {
  return {
    ...(lower === undefined ? {} : { [lowerInclusive ? 'gte' : 'gt']: lower }),
    ...(upper === undefined ? {} : { [upperInclusive ? 'lte' : 'lt']: upper }),
  };
}

function bound(key: BytesLike | undefined, name: string, inclusive: boolean): Bound | undefined {
  return key === undefined ? undefined : { key: ownKey(key, name), inclusive };
}

/** Copies a bound: a range is read after its call has returned, so it cannot borrow it. */
function ownKey(key: BytesLike, name: string): Uint8Array {
  const bytes = keyBytes(key, name);
  return bytes === key ? copyBytes(bytes) : bytes;
}

/** The bound that leaves fewer keys: the greater of two lower ones (`side` 1), the lesser of two upper ones (-1). */
function tighter(left: Bound | undefined, right: Bound | undefined, side: 1 | -1): Bound | undefined {
  if (left === undefined || right === undefined) return left ?? right;
  const order = compareBytes(left.key, right.key) * side;
  if (order === 0) return left.inclusive ? right : left;
  return order > 0 ? left : right;
}

function excludeEachOther(lower: Bound | undefined, upper: Bound | undefined): boolean {
  if (lower === undefined || upper === undefined) return false;
  const order = compareBytes(lower.key, upper.key);
  return order > 0 || (order === 0 && !(lower.inclusive && upper.inclusive));
}
