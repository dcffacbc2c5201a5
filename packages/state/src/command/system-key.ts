/**
 * System keys: a second key space in the same state and the same commits. Packages that wrap a store keep
 * their metadata there, and users never see them: not in ranges, counts, digests or exports.
 *
 * Each package has a name, which prefixes its keys:
 *
 *   1     length of the name
 *         name
 *         key of the package
 */
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/base/internal';

import { keyText } from '../bytes/key-text.ts';
import { KEY_BYTES_MAX } from './command.ts';

/** Longest name of a package, in bytes. */
const NAME_BYTES_MAX = 64;
/** The text after a colon distinguishes the prefixed views of a store; package names contain no colon. */
const NAME = /^[\w./@-][\w.:/@-]*$/;

const NO_KEY = new Uint8Array(0);

/** The prefix of a package's system keys. Throws a `TypeError` or `RangeError` for an invalid name. */
export function systemPrefix(name: string): Uint8Array {
  return systemKey(name, NO_KEY);
}

/**
 * The key of a command with `system: true`, for `key` of the package `name`. Throws a `TypeError` or
 * `RangeError` for an invalid name, and a `RangeError` if the result is too long.
 */
export function systemKey(name: string, key: Uint8Array): Uint8Array {
  if (typeof name !== 'string' || !NAME.test(name)) {
    throw new ArgumentTypeError("a system name must consist of letters, digits and the characters './@_-'");
  }
  if (name.length > NAME_BYTES_MAX) {
    throw new ArgumentRangeError(`a system name must be at most ${NAME_BYTES_MAX} characters long`);
  }
  const keyOffset = 1 + name.length;
  if (keyOffset + key.length > KEY_BYTES_MAX) {
    throw new ArgumentRangeError(`a system key must be at most ${KEY_BYTES_MAX - keyOffset} bytes long`);
  }
  const joined = new Uint8Array(keyOffset + key.length);
  joined[0] = name.length;
  for (let index = 0; index < name.length; index += 1) joined[1 + index] = name.charCodeAt(index);
  joined.set(key, keyOffset);
  return joined;
}

/** Splits a result of {@link systemKey} into its name and key. Throws a `TypeError` for any other input. */
export function splitSystemKey(key: Uint8Array): { readonly name: string; readonly key: Uint8Array } {
  const keyOffset = 1 + (key[0] ?? 0);
  // A view would move a short array out of the JavaScript heap, which takes longer than the rest.
  const name = keyText(key.slice(1, keyOffset));
  if (keyOffset > key.length || !NAME.test(name)) {
    throw new ArgumentTypeError(
      'invalid system key: it has no valid name prefix; create it with systemKey(name, key)',
    );
  }
  return { name, key: key.slice(keyOffset) };
}
