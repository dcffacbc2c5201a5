/**
 * Recovery after the loss of the master key that encrypted the secret of the store. Tokens are checked with a
 * key that is derived from that secret, so the API keys are lost with it. Passwords are hashed without it and
 * stay.
 */
import type { SingleInput } from '@htkv/engine';

import type { AuthStore } from '../base/auth-store.ts';
import { change } from '../base/change.ts';
import { API_KEY_METADATA_PREFIX, API_KEY_PREFIX, OWNED_KEYS_PREFIX } from '../records/key-space.ts';
import type { StoredSecret } from '../records/stored-secret.ts';

const DELETIONS_AT_ONCE = 1_000;

/**
 * Replaces a secret that cannot be decrypted, and deletes all API keys; resolves with how many. Does nothing
 * if there is no secret, or a readable one.
 */
export async function replaceLostSecret(store: AuthStore, secret: StoredSecret): Promise<number> {
  if (!secret.isLost()) return 0;
  const apiKeys = store.getPrefix(API_KEY_PREFIX);
  const others = [...store.getPrefix(API_KEY_METADATA_PREFIX), ...store.getPrefix(OWNED_KEYS_PREFIX)];
  const writes: SingleInput[] = [...apiKeys, ...others].map(([key]) => ({ type: 'delete', key }));
  // The secret comes last, so that a call that was interrupted can be made again.
  while (writes.length > 0) {
    const some = writes.splice(-DELETIONS_AT_ONCE);
    await change(store, () => ({ writes: some, result: undefined }));
  }
  await secret.replace();
  return apiKeys.length;
}
