/** Checks the fields of commands: keys, values, versions and times. Messages never contain a key or a value. */
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/base/internal';

import { KEY_BYTES_MAX, VALUE_BYTES_MAX } from './command.ts';

/** Throws unless `key` is a `Uint8Array` of at most {@link KEY_BYTES_MAX} bytes. `name` describes it in messages. */
export function checkKey(key: unknown, name = 'key'): asserts key is Uint8Array {
  if (!isBytes(key)) throw new ArgumentTypeError(`${name} must be a Uint8Array, received ${received(key)}`);
  if (key.length > KEY_BYTES_MAX) {
    throw new ArgumentRangeError(
      `${name} must be at most ${KEY_BYTES_MAX} bytes long, received ${key.length}`,
    );
  }
}

/** Throws unless `value` is a `Uint8Array` of at most {@link VALUE_BYTES_MAX} bytes. */
export function checkValue(value: unknown, name = 'value'): asserts value is Uint8Array {
  if (!isBytes(value))
    throw new ArgumentTypeError(`${name} must be a Uint8Array, received ${received(value)}`);
  if (value.length > VALUE_BYTES_MAX) {
    throw new ArgumentRangeError(
      `${name} must be at most ${VALUE_BYTES_MAX} bytes long, received ${value.length}`,
    );
  }
}

/** Throws unless `version` is a positive safe integer. */
export function checkVersion(version: unknown, name = 'version'): asserts version is number {
  checkInteger(version, 1, name);
}

/** Throws unless `timestamp`, in milliseconds since the epoch, is a non-negative safe integer. */
export function checkTimestamp(timestamp: unknown, name = 'timestamp'): asserts timestamp is number {
  checkInteger(timestamp, 0, name);
}

/** Throws unless `system` is `true` or left out. `path` precedes the name in messages. */
export function checkSystem(system: unknown, path: string): void {
  if (system === undefined || system === true) return;
  throw new ArgumentTypeError(`${path}system must be true or omitted, received ${received(system)}`);
}

function checkInteger(candidate: unknown, least: number, name: string): void {
  if (typeof candidate !== 'number') {
    throw new ArgumentTypeError(`${name} must be a number, received ${received(candidate)}`);
  }
  if (Number.isSafeInteger(candidate) && candidate >= least) return;
  throw new ArgumentRangeError(`${name} must be a safe integer of at least ${least}, received ${candidate}`);
}

/** Also true for arrays of another realm, which `instanceof` does not recognise. */
function isBytes(candidate: unknown): candidate is Uint8Array {
  return (
    candidate instanceof Uint8Array || Object.prototype.toString.call(candidate) === '[object Uint8Array]'
  );
}

/**
 * The type of a received value, never its content: it could be a key or a value passed in the wrong field.
 */
export function received(candidate: unknown): string {
  if (candidate === undefined || candidate === null) return String(candidate);
  if (Array.isArray(candidate)) return 'an array';
  return typeof candidate === 'object' ? 'an object' : `a ${typeof candidate}`;
}
