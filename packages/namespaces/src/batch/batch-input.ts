/** Checks the keys or entries of a call for several keys. Throws a `TypeError` or `RangeError`. */
import type { BytesLike } from '@htkv/engine';
import { valueBytes } from '@htkv/engine/store';
import { ArgumentTypeError } from '@htkv/state';

export function keysOf(keys: Iterable<BytesLike>): BytesLike[] {
  const keep = keeperFor(keys, 'keys');
  return Array.from(keys, keep);
}

export function entriesOf(
  entries: Iterable<readonly [key: BytesLike, value: BytesLike]>,
): [key: BytesLike, value: Uint8Array][] {
  const keep = keeperFor(entries, 'entries');
  return Array.from(entries, (entry) => {
    if (!Array.isArray(entry) || entry.length !== 2) {
      throw new ArgumentTypeError('expected each entry to be an array of key and value');
    }
    return [keep(entry[0]), valueBytes(keep(entry[1]))];
  });
}

/**
 * Returns a function that copies each item if `given` runs code between two items: a generator may reuse its
 * buffer.
 */
function keeperFor(given: unknown, name: string): (item: BytesLike) => BytesLike {
  // Text is iterable too, and each of its characters would be a key.
  if (typeof given !== 'object' || given === null || !(Symbol.iterator in given)) {
    throw new ArgumentTypeError(
      `expected ${name} to be an array or another iterable object, got ${typeof given}`,
    );
  }
  const isStill = Array.isArray(given) || given instanceof Map;
  return (item) => (isStill || !(item instanceof Uint8Array) ? item : new Uint8Array(item));
}
