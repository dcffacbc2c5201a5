/**
 * Checks the arguments of constructors. Messages are only built on failure and never show a value that could be a
 * secret.
 */

import { ArgumentRangeError, ArgumentTypeError } from '@htkv/base/internal';

/** Throws a `TypeError` unless `options` is an object with no other properties than `known`. */
export function checkOptions(options: unknown, known: readonly string[]): void {
  if (typeof options !== 'object' || options === null) {
    throw new ArgumentTypeError(`options must be an object, received ${kindOf(options)}`);
  }
  for (const name of Object.keys(options)) {
    if (!known.includes(name)) {
      throw new ArgumentTypeError(`unknown option ${name}; valid options: ${known.join(', ')}`);
    }
  }
}

/** Returns `value`, or throws a `TypeError` or `RangeError` unless it is an integer from `min` to `max`. */
export function checkInteger(name: string, value: unknown, min: number, max: number): number {
  if (typeof value !== 'number') {
    throw new ArgumentTypeError(`${name} must be a number, received ${kindOf(value)}`);
  }
  if (!Number.isInteger(value) || value < min || value > max) {
    throw new ArgumentRangeError(`${name} must be an integer between ${min} and ${max}, received ${value}`);
  }
  return value;
}

/** Throws a `TypeError` unless `value` is a `Uint8Array`. */
export function checkBytes(name: string, value: unknown): asserts value is Uint8Array {
  if (!(value instanceof Uint8Array)) {
    throw new ArgumentTypeError(`${name} must be a Uint8Array, received ${kindOf(value)}`);
  }
}

/** The type of a value, without its content. */
export function kindOf(value: unknown): string {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : typeof value;
}
