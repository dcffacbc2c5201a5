/** Checks the keys or entries of a call for several keys. Throws a `TypeError` or `RangeError`. */
import type { BytesLike } from '@htkv/engine';
import { valueBytes } from '@htkv/store';
import { ArgumentTypeError } from '@htkv/state/internal';
import { withoutHoles } from '@htkv/store/internal';

export function keysOf(keys: Iterable<BytesLike>): BytesLike[] {
  checkIterable(keys, 'keys');
  return Array.from(withoutHoles(keys, 'keys'), copyOf);
}

export function entriesOf(
  entries: Iterable<readonly [key: BytesLike, value: BytesLike]>,
): [key: BytesLike, value: Uint8Array][] {
  checkIterable(entries, 'entries');
  // A generator may reuse the buffer of a value for the next one. Arrays and maps run no code between two items.
  const isStill = Array.isArray(entries) || entries instanceof Map;
  return Array.from(entries, (entry) => {
    if (!Array.isArray(entry) || entry.length !== 2) {
      throw new ArgumentTypeError('each entry must be a [key, value] pair');
    }
    return [copyOf(entry[0]), valueBytes(isStill ? entry[1] : copyOf(entry[1]))];
  });
}

/** The result of a call has its keys, whose buffers the caller may have reused by then. The copy of a `Buffer` is a `Buffer`. */
function copyOf(item: BytesLike): BytesLike {
  return item instanceof Uint8Array ? Uint8Array.prototype.slice.call(item) : item;
}

function checkIterable(given: unknown, name: string): void {
  // Text is iterable too, and each of its characters would be a key.
  if (typeof given !== 'object' || given === null || !(Symbol.iterator in given)) {
    throw new ArgumentTypeError(
      `${name} must be an array or another iterable object, received ${typeof given}`,
    );
  }
}
