/**
 * A revocation is one batch, which fails if one of its records is damaged on disk. That must keep no token valid, so
 * the keys are then deleted one by one. The call still rejects, because the rest of it was not done.
 */
import { errorCode } from '@htkv/engine';

import { keysOf, type AuthStore } from '../base/auth-store.ts';
import type { ServiceContext } from '../login/service-context.ts';
import { API_KEY_PREFIX, apiKeyKey, idIn, ownedPrefix } from '../records/key-space.ts';
import { keyIdsIn, ownedKeyIds, ownerOf } from './owned-keys.ts';

/** One API key, or all those of a user. */
type Revoked = { readonly keyId: string } | { readonly userId: string };

/** Settles as `revocation` does. If that is with `STORAGE_CORRUPT`, the keys whose own records are readable are revoked first. */
export async function revokePastDamage<Result>(
  { store, emit }: ServiceContext,
  revoked: Revoked,
  revocation: Promise<Result>,
): Promise<Result> {
  try {
    return await revocation;
  } catch (error) {
    requireDamage(error);
    for (const keyId of 'keyId' in revoked ? [revoked.keyId] : keyIdsOf(store, revoked.userId)) {
      try {
        const [outcome] = await store.submitBatch([{ type: 'delete', key: apiKeyKey(keyId) }]);
        if (outcome === 'removed') emit('apiKeyRevoked', { ...revoked, keyId });
      } catch (other) {
        // A key whose own record is damaged is refused anyway.
        requireDamage(other);
      }
    }
    throw error;
  }
}

/** From the index of the user's keys, which an engine lists despite damage; with another store, from all keys. */
function keyIdsOf(store: AuthStore, userId: string): string[] {
  try {
    return ownedKeyIds(store, userId);
  } catch (error) {
    requireDamage(error);
  }
  const prefix = ownedPrefix(userId);
  const listed = keysOf(store, prefix);
  if (listed !== undefined) return keyIdsIn(listed, prefix);
  const keys = store.getPrefix(API_KEY_PREFIX).map(([key, record]) => ({ keyId: idIn(key), record }));
  return keys
    .filter(({ keyId, record }) => ownerOf(store, keyId, record) === userId)
    .map(({ keyId }) => keyId);
}

function requireDamage(error: unknown): void {
  if (errorCode(error) !== 'STORAGE_CORRUPT') throw error;
}
