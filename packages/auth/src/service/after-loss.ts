/**
 * Keeps a loss of records from letting anyone in. A lost write may have been a revocation, and a store that has lost all of
 * its users looks like one that never had any.
 */
import { errorCode, type SkippedKeys, type SyncStore } from '@htkv/engine';

import { decodeApiKey } from '../records/api-key-record.ts';
import { HAD_USERS, hasRecords, mayHaveHadUsers, type Likelihood } from '../records/had-users.ts';
import {
  API_KEY_PREFIX,
  apiKeyMetadataKey,
  idIn,
  keyEpochKey,
  ownedKey,
  secretKey,
  USER_PREFIX,
  userKey,
} from '../records/key-space.ts';
import { AUTH_RANGES } from '../rules/record-ranges.ts';

export interface EndedAccess {
  /** The API keys that were deleted. */
  readonly keyIds: readonly string[];
  /** The users whose records may be older ones, with an earlier password. */
  readonly userIds: readonly string[];
  /** Set if the store was marked as one that has had users. */
  readonly hadUsers: Likelihood | undefined;
}

const decoder = new TextDecoder();

/** Repairs a store that was made of what is left of another. Needs no master key. O(users and API keys). */
export async function endDoubtfulAccess(store: SyncStore, losses: SkippedKeys): Promise<EndedAccess> {
  const named = new Set(
    losses.keys.flatMap(({ key, system }) => (system === undefined ? [decoder.decode(key)] : [])),
  );
  const isNamed = (key: Uint8Array): boolean => named.has(decoder.decode(key));
  // Even a key that is merely absent matters: without its owner's epoch, a revoked API key is valid.
  const doubtedUpTo = losses.uncertainUpToVersion ?? (losses.unnamed > 0 ? Infinity : 0);
  const hasSecret = store.has(secretKey());
  let hadUsers: Likelihood | undefined;
  if (!hasSecret) {
    const isRecord = (key: string): boolean => AUTH_RANGES.some(({ gte, lt }) => key >= gte && key < lt);
    const hasLostRecord =
      [...named].some(isRecord) || losses.keys.some(({ system }) => system === HAD_USERS.system);
    if (hasLostRecord || (await hasRecords(store))) hadUsers = 'certainly';
    else if (doubtedUpTo > 0) hadUsers = (await mayHaveHadUsers(store)) ?? 'perhaps';
    if (hadUsers !== undefined) await store.system(HAD_USERS.system).put(HAD_USERS.key, hadUsers);
  }

  const keyIds: string[] = [];
  for (const [key, version] of store.versions({ prefix: API_KEY_PREFIX }).toArray()) {
    const keyId = idIn(key);
    const ownerId = ownerOf(store.get(key), keyId);
    if (ownerId === undefined) continue;
    const own = [key, ownedKey(ownerId, keyId)];
    if (hasSecret && version > doubtedUpTo && ![...own, keyEpochKey(ownerId), userKey(ownerId)].some(isNamed))
      continue;
    const deletes = [...own, apiKeyMetadataKey(keyId)].map(
      (each) => ({ type: 'delete', key: each }) as const,
    );
    await store.commit(deletes, { durability: 'memory' });
    keyIds.push(keyId);
  }
  const users = store.versions({ prefix: USER_PREFIX }).toArray();
  const doubted = users.filter(
    ([key, version]) => isNamed(key) || version <= (losses.uncertainUpToVersion ?? 0),
  );
  return { keyIds, userIds: doubted.map(([key]) => idIn(key)), hadUsers };
}

/** Undefined for a record that has expired, or with which no token is accepted anyway. */
function ownerOf(record: Uint8Array | undefined, keyId: string): string | undefined {
  try {
    return record && decodeApiKey(record, keyId).ownerId;
  } catch (error) {
    if (errorCode(error) !== 'AUTH_RECORD_CORRUPT') throw error;
    return undefined;
  }
}
