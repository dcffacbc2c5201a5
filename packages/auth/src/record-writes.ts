/**
 * The writes that make or replace a record. Metadata that a record still holds itself moves to an entry of its own.
 *
 * API keys have an expiry time in the store too, a month after their own, when the store drops them.
 */
import type { SetCommand, SingleInput } from '@htkv/engine';

import { encodeApiKey, type StoredApiKey } from './api-key-record.ts';
import type { AuthStore } from './auth-store.ts';
import { momentAfter } from './coarse-time.ts';
import { apiKeyKey, apiKeyMetadataKey, ownedKey, userKey, userMetadataKey } from './key-space.ts';
import { encodeUser, type StoredUser } from './user-record.ts';

/** What the record must be for the writes to be made. */
export type Condition = Pick<SetCommand, 'ifVersion' | 'ifAbsent'>;

/** For how long an API key that has ended is still listed. */
const ENDED_KEY_KEPT_MS = 30 * 86_400_000;

export function userWrites(user: StoredUser, condition: Condition): readonly SingleInput[] {
  const value = encodeUser({ ...user, metadata: undefined });
  const record: SingleInput = { type: 'set', key: userKey(user.userId), value, ...condition };
  const { metadata } = user;
  return metadata === undefined
    ? [record]
    : [record, { type: 'set', key: userMetadataKey(user.userId), value: metadata }];
}

export function apiKeyWrites(key: StoredApiKey, condition: Condition): readonly SingleInput[] {
  const { keyId, metadata } = key;
  const expiresAt = droppedAt(key);
  const value = encodeApiKey({ ...key, metadata: undefined });
  const record: SingleInput = { type: 'set', key: apiKeyKey(keyId), value, expiresAt, ...condition };
  return metadata === undefined
    ? [record]
    : [record, { type: 'set', key: apiKeyMetadataKey(keyId), value: metadata, expiresAt }];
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

function droppedAt({ expiresAt }: StoredApiKey): number | undefined {
  return expiresAt === undefined ? undefined : momentAfter(expiresAt, ENDED_KEY_KEPT_MS);
}
