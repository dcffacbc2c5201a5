/** Decides which values the structured encoding accepts, and finds what in them needs a special form. */
import { types } from 'node:util';
import { VALUE_BYTES_MAX } from '@htkv/state';
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/state/internal';

import { ARRAY_LENGTH_MAX, DEPTH_MAX, excessOf, leafBytes, UNMEASURED_BYTES } from './extent.ts';
import { isTaggedBytes } from './typed-arrays.ts';

/** The subclasses that the fake timers of Jest and Vitest install as `Date`. Their instances can outlive the fake timers. */
const FAKE_DATES: ReadonlySet<unknown> = new Set(['ClockDate', 'MockDate']);

const TOO_DEEP = `a circular reference, or more than ${DEPTH_MAX} levels of nesting`;

const PROTOTYPES: ReadonlySet<unknown> = new Set([
  null,
  ...[Object, Array, Set, Map, Date].map(({ prototype }) => prototype as unknown),
]);

/** What a value has that needs another encoding. */
export interface Findings {
  hasNegativeZero: boolean;
  hasByteOrderMark: boolean;
  /**
   * The encoder needs a copy, because the value has a dictionary, a typed array or an object of another realm. Under Jest, Node's
   * functions return such objects.
   */
  needsCopy: boolean;
  readonly whole: unknown;
  /** How much more may be checked before {@link checkExtent} is due. */
  unmeasuredBytes: number;
}

export function noFindings(whole: unknown): Findings {
  return {
    hasNegativeZero: false,
    hasByteOrderMark: false,
    needsCopy: false,
    whole,
    unmeasuredBytes: UNMEASURED_BYTES,
  };
}

/** Throws for a value that is certain to exceed a limit. Only the first call for a value measures it. */
export function checkExtent(found: Findings): void {
  if (found.unmeasuredBytes < 0) return;
  found.unmeasuredBytes = -1;
  const excess = excessOf(found.whole);
  if (excess === 'depth') refuse(TOO_DEEP);
  if (excess === undefined) return;
  throw new ArgumentRangeError(
    excess === 'length'
      ? `an array can have at most ${ARRAY_LENGTH_MAX} items, including its holes; use a Map for large indexes`
      : `value must be at most ${VALUE_BYTES_MAX} bytes long, counting a shared part each time it occurs; split it`,
  );
}

/** Throws a `TypeError` for a value that would not survive a round trip. */
export function check(value: unknown, depth: number, found: Findings): void {
  count(ArrayBuffer.isView(value) ? 1 + value.byteLength : leafBytes(value), found);
  if (typeof value !== 'object' || value === null) {
    if (typeof value === 'string') checkText(value, 'a string');
    if (typeof value === 'function' || typeof value === 'symbol') refuse(`a ${typeof value}`);
    found.hasByteOrderMark ||= typeof value === 'string' && value.startsWith('\ufeff');
    found.hasNegativeZero ||= Object.is(value, -0);
    return;
  }
  if (depth === DEPTH_MAX) refuse(TOO_DEEP);
  let prototype: unknown = Object.getPrototypeOf(value);
  if (!PROTOTYPES.has(prototype) && !(value instanceof Uint8Array)) {
    prototype = counterpartOf(value) ?? refuse(`an instance of ${value.constructor?.name ?? 'a class'}`);
    found.needsCopy = true;
    if (types.isArrayBuffer(value)) count(value.byteLength, found);
  }
  if (prototype === Object.prototype || prototype === null) {
    for (const name of Object.keys(value)) {
      checkName(name, found);
      check((value as Record<string, unknown>)[name], depth + 1, found);
    }
    // The encoder would take such an object for a list.
    if (Symbol.iterator in value || Symbol.asyncIterator in value) refuse('an iterable');
  } else if (prototype === Array.prototype || prototype === Set.prototype || prototype === Map.prototype) {
    if (Array.isArray(value) && value.length > UNMEASURED_BYTES) checkExtent(found);
    for (const item of value as Iterable<unknown>) check(item, depth + 1, found);
  } else if (types.isDate(value)) {
    const time = value.getTime();
    // CBOR has seconds, whose fractions are no longer exact after the year 70,000 or so.
    if (Math.round((time / 1_000) * 1_000) !== time) refuse('an invalid or out-of-range Date');
  }
}

export function checkName(name: string, found: Findings): void {
  if (name === '__proto__') refuse('a property named __proto__');
  count(leafBytes(name), found);
  checkText(name, 'a property name');
  found.hasByteOrderMark ||= name.startsWith('\ufeff');
}

/**
 * This realm's prototype for a direct instance of a built-in class of any realm. A dictionary, whose prototype is an empty object
 * without one, counts as a plain object, and all typed arrays and `ArrayBuffer` count as `Uint8Array`.
 */
export function counterpartOf(value: object): object | undefined {
  if (types.isUint8Array(value) || isTaggedBytes(value)) return Uint8Array.prototype;
  const prototype = Object.getPrototypeOf(value) as object;
  const above: unknown = Object.getPrototypeOf(prototype);
  if (above === null) {
    const isPlain = prototype.constructor?.name === 'Object' || Reflect.ownKeys(prototype).length === 0;
    return isPlain ? Object.prototype : undefined;
  }
  if (types.isDate(value) && (prototype === Date.prototype || FAKE_DATES.has(prototype.constructor?.name)))
    return Date.prototype;
  if (Object.getPrototypeOf(above) !== null) return undefined;
  if (Array.isArray(value)) return Array.prototype;
  if (types.isDate(value)) return Date.prototype;
  if (types.isSet(value)) return Set.prototype;
  return types.isMap(value) ? Map.prototype : undefined;
}

function count(bytes: number, found: Findings): void {
  if (bytes > found.unmeasuredBytes) checkExtent(found);
  else found.unmeasuredBytes -= bytes;
}

function checkText(text: string, what: string): void {
  if (text.isWellFormed()) return;
  throw new ArgumentTypeError(
    `${what} has an unpaired surrogate, as when it was cut inside an emoji; call toWellFormed() on it before storing it`,
  );
}

function refuse(found: string): never {
  throw new ArgumentTypeError(
    'a structured value can contain only plain objects, arrays, Map, Set, Date, ' +
      `typed arrays and primitives, received ${found}`,
  );
}
