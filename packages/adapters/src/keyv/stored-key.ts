/**
 * Maps Keyv's keys to keys of the store. Keyv prefixes each key with its namespace, unless Keyv 5 has
 * `useKeyPrefix: false`, which its store cannot see. Then the namespace is added here, followed by a marker
 * byte.
 */
import { keyBytes, type BytesLike } from '@htkv/store';

import { decodeText } from '../base/decode-text.ts';

/** This byte never occurs in UTF-8, so a marked key never equals one that Keyv has prefixed. */
const MARK = 0xff;

/** Keyv 5 separates the namespace from the key by one colon, Keyv 6 by two. */
export function prefixOf(namespace: string | undefined): string {
  return namespace === undefined || namespace === '' ? '' : `${namespace}:`;
}

/** The key in the store: `key` itself if it already begins with its namespace. */
export function storedKey(key: string, namespace: string | undefined): BytesLike {
  const prefix = prefixOf(namespace);
  if (prefix === '' || key.startsWith(prefix)) return key;
  return new Uint8Array([...keyBytes(prefix), MARK, ...(key === '' ? [] : keyBytes(key))]);
}

/** The key as Keyv has passed it. */
export function givenKey(stored: Uint8Array): string {
  return decodeText(stored.subarray(stored.indexOf(MARK) + 1));
}
