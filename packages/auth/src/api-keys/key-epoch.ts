/**
 * The epoch of a user's API keys. A key is only valid in the epoch in which it was created, so a new epoch revokes all
 * keys of the user without finding them. Only a fault of the store makes one necessary: most users never have the record.
 */
import type { AuthStore } from '../base/auth-store.ts';
import { change } from '../base/change.ts';
import type { StoredApiKey } from '../records/api-key-record.ts';
import { apiKeyKey, keyEpochKey, ownedKey } from '../records/key-space.ts';
import { decodeRecord, encodeRecord } from '../records/record-codec.ts';

/** The current epoch; undefined for the first one. `epochKey` is from `keyEpochKey`. */
export function keyEpoch(store: AuthStore, epochKey: Uint8Array): number | undefined {
  const bytes = store.get(epochKey);
  return bytes === undefined ? undefined : decodeEpoch(bytes);
}

/** Whether no new epoch has revoked the key. */
export function isOfCurrentEpoch(
  store: AuthStore,
  { ownerId, epoch }: StoredApiKey,
  epochKey: Uint8Array = keyEpochKey(ownerId),
): boolean {
  return epoch === keyEpoch(store, epochKey);
}

/** The keys of the store of which one changes when an API key is revoked, rotated or given other scopes. */
export function keysOfValidity(keyId: string, ownerId: string): Uint8Array[] {
  return [apiKeyKey(keyId), keyEpochKey(ownerId)];
}

/** Like {@link keysOfValidity}, but a use of the key changes none of these. Nor does a rotation with an overlap, or one by 0.3.0. */
export function keysOfRevocation(keyId: string, ownerId: string): Uint8Array[] {
  return [ownedKey(ownerId, keyId), keyEpochKey(ownerId)];
}

/** Begins the next epoch. Its record outlives the user: deleting it would make keys valid again. */
export function beginKeyEpoch(store: AuthStore, userId: string): Promise<void> {
  const key = keyEpochKey(userId);
  return change(store, () => {
    const entry = store.getEntry(key);
    const value = encodeRecord({ epoch: entry === undefined ? 1 : decodeEpoch(entry.value) + 1 });
    const condition = entry === undefined ? { ifAbsent: true } : { ifVersion: entry.version };
    return { writes: [{ type: 'set', key, value, ...condition }], result: undefined };
  });
}

function decodeEpoch(bytes: Uint8Array): number {
  return decodeRecord(bytes, "the epoch of a user's API keys", (fields) => fields.count('epoch'));
}
