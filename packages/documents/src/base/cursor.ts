/** Cursors of pages: a form byte and the key at which a page has ended, in base64url. */
import { Buffer } from 'node:buffer';
import { compareBytes, KEY_BYTES_MAX, prefixEnd } from '@htkv/state';
import { ArgumentRangeError, ArgumentTypeError, joinBytes } from '@htkv/state/internal';
import {
  checkInteger,
  isInside,
  optionsOf,
  plainRange,
  rangeAfter,
  shown,
  type Backend,
  type CheckedRange,
} from '@htkv/store/internal';

export interface CursorOptions {
  /** The maximum number of items in the page. Default: 100. */
  readonly limit?: number | undefined;
  /** The `cursor` of the previous page. For the first page, omit it or pass `null` or `''`. */
  readonly cursor?: string | null | undefined;
}

export interface DocumentPage<Key, Document> {
  readonly items: Document[];
  /** The key of each item. */
  readonly keys: Key[];
  /**
   * The cursor for the next page; absent on the last page. It is URL-safe but not encrypted, and contains the
   * last item's terms and key.
   */
  readonly cursor?: string;
}

const FORM = 1;
const LIMIT = 100;

/** Separates a range with the options `names` from the position of its cursor. Throws a `TypeError` or `RangeError`. */
export function splitPage<Options extends CursorOptions>(
  options: Options | undefined,
  names: readonly string[],
): { range: Omit<Options, 'cursor'> & { limit: number }; position: Uint8Array | undefined } {
  const own = options === undefined ? undefined : plainRange(options, [...names, 'cursor']);
  const { cursor, limit = LIMIT, ...range } = own ?? {};
  if (limit === 0) throw new ArgumentRangeError('the page limit must be at least 1, received 0');
  return { range: { ...(range as Options), limit }, position: positionOf(cursor) };
}

/** The limit that also covers the skipped results. */
export function limitWith(limit: number, offset: number): number {
  return Number.isSafeInteger(limit + offset) ? limit + offset : Number.POSITIVE_INFINITY;
}

/** Throws a `TypeError` or `RangeError`. */
export function checkOffset(offset: unknown = 0): number {
  checkInteger('offset', offset, 0, Number.MAX_SAFE_INTEGER);
  return offset as number;
}

/** The rest of a range after a position, which may be outside of it: a cursor can only narrow a range. */
export function restOf(range: CheckedRange, position: Uint8Array | undefined): CheckedRange {
  if (position === undefined) return range;
  if (isInside(position, range.keys)) return { ...range, keys: rangeAfter(range, position) };
  const start = range.reverse ? range.keys.upper : range.keys.lower;
  const isBefore = start !== undefined && compareBytes(position, start) * (range.reverse ? -1 : 1) <= 0;
  return isBefore ? range : { ...range, isEmpty: true };
}

/** The first `limit` entries of a range of the keys after `prefix`, as one of the store. */
export function withPrefix(prefix: Uint8Array, range: CheckedRange, limit: number): CheckedRange {
  const { keys, reverse, signal, isEmpty } = range;
  const { lower, upper } = keys;
  const whole = {
    lower: lower === undefined ? prefix : joinBytes(prefix, lower),
    lowerInclusive: lower === undefined || keys.lowerInclusive,
    upper: upper === undefined ? prefixEnd(prefix) : joinBytes(prefix, upper),
    upperInclusive: upper !== undefined && keys.upperInclusive,
  };
  return { keys: whole, reverse, limit, signal, isEmpty };
}

/**
 * What follows the first `offset` entries of a range of the keys after `prefix`, if the store can tell without listing them.
 * Otherwise undefined.
 */
export async function restAfterOffset(
  backend: Backend,
  prefix: Uint8Array,
  range: CheckedRange,
  offset: number,
): Promise<CheckedRange | undefined> {
  const skipped = await backend.skip(optionsOf(withPrefix(prefix, range, offset), offset));
  if (skipped === undefined) return undefined;
  return skipped.last === undefined
    ? { ...range, isEmpty: true }
    : restOf(range, skipped.last.subarray(prefix.length));
}

/** The cursor of the key from `start` to `end`. */
export function cursorOf(key: Uint8Array, start: number, end: number): string {
  const bytes = Buffer.allocUnsafe(1 + end - start);
  bytes[0] = FORM;
  for (let at = start; at < end; at += 1) bytes[1 + at - start] = key[at]!;
  return bytes.toString('base64url');
}

/** Throws a `TypeError` or `RangeError`. */
export function positionOf(cursor: unknown): Uint8Array | undefined {
  if (cursor === undefined || cursor === null || cursor === '') return undefined;
  if (typeof cursor !== 'string')
    throw new ArgumentTypeError(`the cursor must be a string, received ${shown(cursor)}`);
  const bytes = Buffer.from(cursor, 'base64url');
  if (bytes[0] !== FORM || bytes.length > KEY_BYTES_MAX || bytes.toString('base64url') !== cursor)
    throw new ArgumentRangeError('the cursor is invalid; pass the cursor of the previous page unchanged');
  return new Uint8Array(bytes.subarray(1));
}
