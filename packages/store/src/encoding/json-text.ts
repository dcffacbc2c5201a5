/**
 * JSON text that survives a round trip. `JSON.stringify` alone turns a promise or a `Map` into `{}` and `NaN`
 * into `null`. Its known conversions stay: `toJSON` is called, as for a `Date`, and an `undefined` member is
 * left out.
 */
import { errorCode, VALUE_BYTES_MAX } from '@htkv/state';
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/state/internal';

import { isPromise } from '../base/awaitable.ts';

/** Only beyond this size are the sizes of parts remembered, and only those of large parts. */
const USUAL_BYTES_MAX = 1 << 20;
const REMEMBERED_BYTES_MIN = 256;

/**
 * Throws a `TypeError` that names the first member which would not survive a round trip, and a `RangeError`
 * for a value that is certain to be too large. `keepsSign` preserves `-0`.
 */
export function jsonText(value: unknown, keepsSign: boolean): string {
  const check = new JsonCheck();
  try {
    check.visit(value, '');
    return check.hasNegativeZero && keepsSign
      ? JSON.stringify(value, withNegativeZero)
      : JSON.stringify(value);
  } catch (error) {
    if (errorCode(error) === 'VALIDATION_TYPE' || error instanceof ArgumentRangeError) throw error;
    throw new ArgumentTypeError("the value cannot be encoded as JSON; see the error's cause", {
      cause: error,
    });
  }
}

function withNegativeZero(_name: string, member: unknown): unknown {
  const { rawJSON } = JSON as { rawJSON?: (text: string) => unknown };
  return Object.is(member, -0) && rawJSON !== undefined ? rawJSON('-0') : member;
}

class JsonCheck {
  hasNegativeZero = false;
  /** The objects around the present member, and the names that lead to it. */
  readonly #parents: object[] = [];
  readonly #path: (string | number)[] = [];
  /** A lower bound on the text so far. */
  #bytes = 0;
  /** The text repeats a shared part wherever it occurs, but the check need not. */
  #bytesOfParts: Map<object, number> | undefined;

  visit(given: unknown, name: string | number): void {
    const value = this.#converted(given, name);
    if (value === null || typeof value === 'string' || typeof value === 'boolean') return;
    if (typeof value === 'number') {
      if (!Number.isFinite(value)) this.#refuse(String(value));
      this.hasNegativeZero ||= Object.is(value, -0);
      return;
    }
    if (typeof value !== 'object')
      return this.#refuse(value === undefined ? 'undefined' : `a ${typeof value}`);
    if (this.#parents.includes(value)) this.#refuse('a circular reference');
    const known = this.#bytesOfParts?.get(value);
    if (known !== undefined) return this.#count(known);
    const before = this.#bytes;
    this.#parents.push(value);
    if (Array.isArray(value)) this.#visitItems(value);
    else this.#visitMembers(value);
    this.#parents.pop();
    if (this.#bytes > USUAL_BYTES_MAX && this.#bytes - before >= REMEMBERED_BYTES_MIN)
      (this.#bytesOfParts ??= new Map()).set(value, this.#bytes - before);
  }

  #count(bytes: number): void {
    this.#bytes += bytes;
    if (this.#bytes <= VALUE_BYTES_MAX) return;
    throw new ArgumentRangeError(
      `value must be at most ${VALUE_BYTES_MAX} bytes long, counting a shared part each time it occurs; split it`,
    );
  }

  /** What JSON takes in place of an object with `toJSON`. */
  #converted(value: unknown, name: string | number): unknown {
    if ((typeof value !== 'object' && typeof value !== 'bigint') || value === null) return value;
    const { toJSON } = value as { toJSON?: unknown };
    if (typeof toJSON !== 'function') return value;
    if (ArrayBuffer.isView(value)) this.#refuse('bytes');
    const converted: unknown = toJSON.call(value, String(name));
    if (converted === null && tagOf(value) === 'Date') this.#refuse('an invalid Date');
    return converted;
  }

  #visitItems(items: readonly unknown[]): void {
    for (let index = 0; index < items.length; index += 1) this.#visitAt(index, items[index]);
    if (Object.keys(items).length > items.length) this.#refuse('an array with named properties');
  }

  #visitMembers(object: object): void {
    if (isPromise(object)) this.#refuse('a promise');
    const names = Object.keys(object);
    const prototype: unknown = Object.getPrototypeOf(object);
    if (prototype !== Object.prototype && prototype !== null) {
      if (ArrayBuffer.isView(object)) this.#refuse('bytes');
      const tag = tagOf(object);
      if (tag !== 'Object') this.#refuse(`an instance of ${tag}`);
      // Plain objects of another realm have a prototype too, but none above it.
      const isInstance = Object.getPrototypeOf(prototype) !== null;
      if (isInstance && names.length === 0) this.#refuse('an instance of a class without public fields');
    }
    for (const symbol of Object.getOwnPropertySymbols(object)) {
      if (Object.prototype.propertyIsEnumerable.call(object, symbol))
        this.#refuse('a property with a symbol key');
    }
    for (const name of names) {
      const member = (object as Record<string, unknown>)[name];
      if (member !== undefined) this.#visitAt(name, member);
    }
  }

  #visitAt(name: string | number, member: unknown): void {
    this.#count(
      2 + (typeof name === 'string' ? name.length : 0) + (typeof member === 'string' ? member.length : 0),
    );
    if (typeof member === 'string') return;
    this.#path.push(name);
    this.visit(member, name);
    this.#path.pop();
  }

  #refuse(what: string): never {
    const path = this.#path.map(stepOf).join('').replace(/^\./, '');
    throw new ArgumentTypeError(`JSON cannot represent ${what}${path && ` at ${path}`}`);
  }
}

function tagOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

function stepOf(name: string | number): string {
  return typeof name === 'string' && /^[A-Za-z_$][\w$]*$/.test(name)
    ? `.${name}`
    : `[${JSON.stringify(name)}]`;
}
