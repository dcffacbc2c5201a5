/**
 * Keys as strings, for maps: one character from U+0000 to U+00FF per byte. The mapping is one to one, and comparing
 * such strings is comparing the keys in unsigned byte order.
 */

/** Arguments per call; a call with as many as the longest key has bytes could exceed the stack. */
const BYTES_PER_CALL = 4096;

/** The prefix of a system key's text. No byte maps to it, so system keys sort after all user keys. */
const SYSTEM = '\u0100';

/**
 * Returns `key` as a string. A system key and a user key with the same bytes give different strings.
 * O(length).
 */
export function keyText(key: Uint8Array, system?: true): string {
  if (system === true) return SYSTEM + keyText(key);
  if (key.length <= BYTES_PER_CALL) return Reflect.apply(String.fromCharCode, undefined, key);
  let text = '';
  for (let start = 0; start < key.length; start += BYTES_PER_CALL) {
    text += keyText(key.subarray(start, start + BYTES_PER_CALL));
  }
  return text;
}
