/**
 * The writes that make or replace a record. New metadata has an entry of its own. Metadata that the first
 * version stored inline in a record stays there, where that version finds it, until it is replaced.
 *
 * API keys have an expiry time in the store too, a month after their own, when the store drops them.
 */
import type { SetCommand, SingleInput } from '@htkv/engine';

import type { AuthStore } from '../base/auth-store.ts';
import { momentAfter } from '../base/coarse-time.ts';
import { encodeApiKey, type StoredApiKey } from './api-key-record.ts';
import { apiKeyKey, apiKeyMetadataKey, ownedKey, userKey, userMetadataKey } from './key-space.ts';
import { encodeUser, type StoredUser } from './user-record.ts';

/** The condition on the record under which the writes apply. */
export type Condition = Pick<SetCommand, 'ifVersion' | 'ifAbsent'>;

/** How long an expired API key is still listed. */
const EXPIRED_KEY_KEPT_MS = 30 * 86_400_000;

/** Replaces the record and leaves the metadata where it is: `user.metadata` is what the record itself holds. */
export function userWrite(user: StoredUser, condition: Condition): SingleInput {
  return { type: 'set', key: userKey(user.userId), value: encodeUser(user), ...condition };
}

/** Writes the record, and its new metadata to an entry of its own. */
export function userWrites(user: StoredUser, condition: Condition): readonly SingleInput[] {
  const record = userWrite({ ...user, metadata: undefined }, condition);
  const { metadata } = user;
  return metadata === undefined
    ? [record]
    : [record, { type: 'set', key: userMetadataKey(user.userId), value: metadata }];
}

/** Replaces the record and leaves the metadata where it is: `key.metadata` is what the record itself holds. */
export function apiKeyWrite(key: StoredApiKey, condition: Condition): SingleInput {
  const value = encodeApiKey(key);
  return { type: 'set', key: apiKeyKey(key.keyId), value, expiresAt: droppedAt(key), ...condition };
}

/** Writes the record, and its new metadata to an entry of its own. */
export function apiKeyWrites(key: StoredApiKey, condition: Condition): readonly SingleInput[] {
  const { keyId, metadata } = key;
  const record = apiKeyWrite({ ...key, metadata: undefined }, condition);
  return metadata === undefined
    ? [record]
    : [record, { type: 'set', key: apiKeyMetadataKey(keyId), value: metadata, expiresAt: droppedAt(key) }];
}

/** The entry by which the key is found among those of its owner. */
export function ownedKeyWrite(key: StoredApiKey): SingleInput {
  const { ownerId, keyId } = key;
  return { type: 'set', key: ownedKey(ownerId, keyId), value: new Uint8Array(), expiresAt: droppedAt(key) };
}

/** The encrypted metadata of a user, owned by the caller. */
export function userMetadata(store: AuthStore, user: StoredUser): Uint8Array | undefined {
  return user.metadata ?? store.get(userMetadataKey(user.userId));
}

/** The encrypted metadata of an API key, owned by the caller. */
export function apiKeyMetadata(store: AuthStore, key: StoredApiKey): Uint8Array | undefined {
  return key.metadata ?? store.get(apiKeyMetadataKey(key.keyId));
}

/**
 * When the store drops the key. One that was created already expired is kept as if it had expired at its
 * creation.
 */
function droppedAt({ expiresAt, createdAt }: StoredApiKey): number | undefined {
  return expiresAt === undefined
    ? undefined
    : momentAfter(Math.max(expiresAt, createdAt), EXPIRED_KEY_KEPT_MS);
}
