/**
 * Keys and terms are tuples that are sorted by type first, so a query with another type silently
 * matches everything or nothing. This compares a query with samples of what is stored, so that it can be refused.
 */
import { types } from 'node:util';
import { ArgumentTypeError, joinBytes } from '@htkv/state/internal';
import type { Awaitable, KeyPart } from '@htkv/store';
import { all, encodeTuple, wait, type Steps } from '@htkv/store/internal';

import type { Terms } from '../catalog/definitions.ts';

/** The last `limit` stored tuples that begin with these bytes. */
export type Sampler = (start: Uint8Array, limit: number) => Awaitable<Terms[]>;

/** A stored tuple that differs from the query in the type of part `at`. */
export interface Mismatch {
  readonly at: number;
  readonly stored: Terms;
}

/** What a tuple is used for. It is `exact` unless it is the bound of that name. */
const ROLES: Readonly<Record<string, 'lower' | 'upper' | 'start'>> = {
  gt: 'lower',
  gte: 'lower',
  lt: 'upper',
  lte: 'upper',
  through: 'upper',
  prefix: 'start',
  startsWith: 'start',
};
/** In the order in which they are sorted. */
const TYPES = ['null', 'boolean', 'number', 'bigint', 'Date', 'string', 'Uint8Array'];
/** Programs use these as bounds below or above all values. */
const EXTREMES: ReadonlySet<string> = new Set(['null', 'boolean', 'Uint8Array']);
/** So many tuples are searched for the shape of a query before it counts as wrong. */
const SAMPLES = 100;
const ALL = new Uint8Array();

export const ISO_DATE: RegExp = /^(?:\d{4}|[+-]\d{6})-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/;

/** `use` is the name of a bound, or of a call that takes a whole tuple. `unknown` if too little is stored to decide. */
export function* compareShape(
  use: string,
  given: Terms,
  sample: Sampler,
): Steps<Mismatch | 'fits' | 'unknown'> {
  const role = ROLES[use];
  const fitsAt = (stored: Terms, at: number): boolean => {
    // Tuples may be paths, and a part may be optional, so neither another length nor a `null` is a mistake.
    if (at >= stored.length || (given[at] === null && role !== 'upper')) return true;
    const [type, storedType] = [typeOf(given[at]!), typeOf(stored[at]!)];
    const side = TYPES.indexOf(type) < TYPES.indexOf(storedType) ? 'lower' : 'upper';
    return type === storedType || (EXTREMES.has(type) && role === side);
  };
  const fits = (stored: Terms): boolean => given.every((_, at) => fitsAt(stored, at));
  for (let at = 0; at < given.length; at += 1) {
    const before = encodeTuple(given.slice(0, at));
    const [stored] = yield* wait(sample(before, 1));
    if (stored === undefined) break;
    if (fits(stored)) return 'fits';
    // A `null` does not show which type the part has otherwise.
    if (fitsAt(stored, at) || stored[at] === null) continue;
    const found = yield* wait(all(startsOf(given[at]!).map((start) => sample(joinBytes(before, start), 1))));
    if (found.flat().length > 0) continue;
    return (yield* wait(sample(ALL, SAMPLES))).some(fits) ? 'fits' : { at, stored };
  }
  return 'unknown';
}

/** `subject` is a plural, such as "the keys". */
export function shapeError(subject: string, use: string, given: Terms, { at, stored }: Mismatch): Error {
  const received = use in ROLES || use === 'eq' ? `${use} has` : `${use} received`;
  const place = Math.max(given.length, stored.length) > 1 ? ` in part ${at + 1}` : '';
  const remedy = given[at] === null ? 'omit an absent bound' : 'convert it to that type';
  return new ArgumentTypeError(
    `${received} the type ${typeOf(given[at]!)}${place}, but ${subject} have the type ${typeOf(stored[at]!)}; ${remedy}`,
  );
}

export function typeOf(part: KeyPart): string {
  if (typeof part !== 'object') return typeof part;
  if (part === null) return 'null';
  return types.isDate(part) ? 'Date' : 'Uint8Array';
}

/** The bytes that parts of this type begin with. */
function startsOf(part: KeyPart): Uint8Array[] {
  return (typeof part === 'boolean' ? [false, true] : [part]).map((each) =>
    encodeTuple([each]).subarray(0, 1),
  );
}

export function typesOf(parts: Terms): string {
  return parts.length === 1 ? typeOf(parts[0]!) : parts.map(typeOf).join();
}
