/** Recognises the records of users and API keys below any prefix. Keys are Latin-1 text here, which keeps their bytes. */
import { Buffer } from 'node:buffer';
import type { KvStore } from '@htkv/engine';
import { AUTH_KEY_RANGES, AUTH_KEYS, isPrefixedView, isPrefixOfSystem } from '@htkv/store/internal';

export function latin1Of(key: Uint8Array): string {
  return Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1');
}

export function isRecord(key: string): boolean {
  return AUTH_KEY_RANGES.some(({ gte, lt }) => key >= gte && key < lt);
}

/** The prefixes under which `key` would be a record. */
export function prefixesOf(key: string): string[] {
  const prefixes: string[] = [];
  for (let at = key.indexOf(AUTH_KEYS.prefix); at !== -1; at = key.indexOf(AUTH_KEYS.prefix, at + 1))
    if (isRecord(key.slice(at))) prefixes.push(key.slice(0, at));
  return prefixes;
}

/**
 * A test for the records of each prefix that has a secret and a user, in `store` or in a store of which it is a view. Under
 * other prefixes, such keys belong to the application.
 */
export function recordsOfViews(store: KvStore): (key: string) => Promise<boolean> {
  if (isPrefixedView(store) && !isPrefixOfSystem(store.whole.keys)) {
    const [isRecordBelow, prefix] = [recordsOfViews(store.whole.store), latin1Of(store.whole.keys.bytes)];
    return (key) => isRecordBelow(prefix + key);
  }
  const known = new Map<string, boolean>();
  const hasUsers = async (prefix: string): Promise<boolean> =>
    (await store.has(Buffer.from(prefix + AUTH_KEYS.secret, 'latin1'))) &&
    (await store.count({ prefix: Buffer.from(prefix + AUTH_KEYS.users, 'latin1'), limit: 1 })) > 0;
  return async (key) => {
    for (const prefix of prefixesOf(key)) {
      if (!known.has(prefix)) known.set(prefix, await hasUsers(prefix));
      if (known.get(prefix) === true) return true;
    }
    return false;
  };
}
