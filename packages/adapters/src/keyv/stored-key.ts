/**
 * Where the store has a key of Keyv. Keyv puts its namespace in front of each key, unless Keyv 5 has `useKeyPrefix: false`,
 * which it does not tell its store. Then the namespace is added here, with a mark that it was.
 */
import { keyBytes, type BytesLike } from '@htkv/engine/store';

import { decodeText } from '../base/decode-text.ts';

/** No text has this byte in UTF-8, so a marked key is never one that Keyv has prefixed. */
const MARK = 0xff;

/** Keyv 5 separates the namespace from the key by one colon, Keyv 6 by two. */
export function prefixOf(namespace: string | undefined): string {
  return namespace === undefined || namespace === '' ? '' : `${namespace}:`;
}

/** Returns `key` itself if it has its namespace. */
export function storedKey(key: string, namespace: string | undefined): BytesLike {
  const prefix = prefixOf(namespace);
  if (prefix === '' || key.startsWith(prefix)) return key;
  return new Uint8Array([...keyBytes(prefix), MARK, ...(key === '' ? [] : keyBytes(key))]);
}

/** The key as Keyv has passed it. */
export function givenKey(stored: Uint8Array): string {
  return decodeText(stored.subarray(stored.indexOf(MARK) + 1));
}
