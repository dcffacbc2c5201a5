/** The index of each user's API keys, and the writes that revoke a key. */
import { errorCode, type SingleInput } from '@htkv/engine';

import type { AuthStore } from '../base/auth-store.ts';
import { isKeyId } from '../base/identifier.ts';
import { decodeApiKey } from '../records/api-key-record.ts';
import {
  apiKeyKey,
  apiKeyMetadataKey,
  idIn,
  OWNED_KEYS_PREFIX,
  ownedKey,
  ownedPrefix,
} from '../records/key-space.ts';

const decoder = new TextDecoder();

/** Ids of the API keys of a user, in order. O(keys of the user). */
export function ownedKeyIds(store: AuthStore, userId: string): string[] {
  const prefix = ownedPrefix(userId);
  return store
    .getPrefix(prefix)
    .map(([key]) => decoder.decode(key.subarray(prefix.length)))
    .filter(isKeyId);
}

/** The writes that revoke an API key. */
export function revocation(ownerId: string, keyId: string): readonly SingleInput[] {
  return [
    { type: 'delete', key: apiKeyKey(keyId) },
    { type: 'delete', key: apiKeyMetadataKey(keyId) },
    { type: 'delete', key: ownedKey(ownerId, keyId) },
  ];
}

/** The user to whom an API key belongs. O(1), but O(API keys) if the record is damaged. */
export function ownerOf(store: AuthStore, keyId: string, record: Uint8Array): string | undefined {
  try {
    return decodeApiKey(record, keyId).ownerId;
  } catch (error) {
    if (errorCode(error) !== 'AUTH_RECORD_CORRUPT') throw error;
  }
  return indexedOwnerOf(store, keyId);
}

/** The user in whose index an API key is. O(API keys). */
export function indexedOwnerOf(store: AuthStore, keyId: string): string | undefined {
  const indexEntries = store.getPrefix(OWNED_KEYS_PREFIX).map(([key]) => idIn(key));
  const indexEntry = indexEntries.find((name) => name.endsWith(`/${keyId}`));
  return indexEntry?.slice(0, -keyId.length - 1);
}
