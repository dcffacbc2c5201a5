/**
 * A revocation reads a range and writes one batch. Either can meet damage on disk, and a full store refuses the batch unless
 * it only deletes. That should keep no token valid, so the tokens are then ended by smaller writes. The call still rejects,
 * because the rest of it was not done.
 */
import { CodedError, errorCode } from '@htkv/engine';

import type { AuthStore } from '../base/auth-store.ts';
import type { ServiceContext } from '../login/service-context.ts';
import { apiKeyKey, ownedKey } from '../records/key-space.ts';
import { beginKeyEpoch } from './key-epoch.ts';
import { indexedOwnerOf, ownedKeyIds } from './owned-keys.ts';

/** One API key, or all those of a user. */
type Revoked = { readonly keyId: string } | { readonly userId: string };

/** The faults of a store, by their code, with what the caller does before repeating the call. */
const REMEDIES: ReadonlyMap<string | undefined, string> = new Map([
  ['STORAGE_CORRUPT', 'repair or salvage the store'],
  ['STORAGE_NO_SPACE', 'free space on the device'],
  ['STORAGE_FULL', 'free space in the store'],
  ['CLUSTER_NO_SPACE', 'free space in the cluster'],
]);

/** Settles as `revocation` does. If that is with a fault of the store, it first tries to end the tokens, and the message and `details.haveTokensEnded` say how that went. */
export async function revokeDespiteFaults<Result>(
  { store, emit }: ServiceContext,
  revoked: Revoked,
  revocation: Promise<Result>,
): Promise<Result> {
  try {
    return await revocation;
  } catch (error) {
    const remedy = REMEDIES.get(errorCode(error));
    if (remedy === undefined) throw error;
    const hasEnded = await endTokens(store, revoked);
    if (hasEnded) emit('apiKeyRevoked', revoked);
    const outcome = hasEnded
      ? 'The tokens were invalidated, but nothing else was changed'
      : 'The tokens may still be valid';
    const { code, message, details } = error as CodedError;
    throw new CodedError(code, `${message}. ${outcome}; ${remedy}, then retry`, {
      details: { ...details, haveTokensEnded: hasEnded },
      cause: error,
    });
  }
}

/** A new epoch needs no range, and deletions need no space. */
async function endTokens(store: AuthStore, revoked: Revoked): Promise<boolean> {
  if ('keyId' in revoked) return succeeds(() => endKey(store, revoked.keyId));
  const { userId } = revoked;
  if (await succeeds(() => beginKeyEpoch(store, userId))) return true;
  return succeeds(async () => {
    for (const keyId of ownedKeyIds(store, userId)) await endKey(store, keyId, userId);
  });
}

async function endKey(store: AuthStore, keyId: string, userId?: string): Promise<void> {
  const remove = (key: Uint8Array): Promise<unknown> => store.submitBatch([{ type: 'delete', key }]);
  const key = apiKeyKey(keyId);
  // The index entry stays, so that the repeated call finds the rest of its key.
  if (await succeeds(() => store.get(key))) return void (await remove(key));
  // A record that cannot be read accepts no token, and a cluster cannot delete it. Without the index entry, neither does
  // an older version that comes back.
  await succeeds(() => remove(key));
  await succeeds(async () => {
    const ownerId = userId ?? indexedOwnerOf(store, keyId);
    if (ownerId !== undefined) await remove(ownedKey(ownerId, keyId));
  });
}

async function succeeds(attempt: () => unknown): Promise<boolean> {
  try {
    await attempt();
    return true;
  } catch (error) {
    if (REMEDIES.has(errorCode(error))) return false;
    throw error;
  }
}
