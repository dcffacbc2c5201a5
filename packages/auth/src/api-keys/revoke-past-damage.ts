/**
 * A revocation reads a range and writes one batch, and fails if either meets damage on disk. That must keep no token
 * valid, so the tokens are then ended by a single write. The call still rejects, because the rest of it was not done.
 */
import { CodedError, errorCode } from '@htkv/engine';

import type { ServiceContext } from '../login/service-context.ts';
import { apiKeyKey } from '../records/key-space.ts';
import { beginKeyEpoch } from './key-epoch.ts';

/** One API key, or all those of a user. */
type Revoked = { readonly keyId: string } | { readonly userId: string };

/** Settles as `revocation` does. If that is with `STORAGE_CORRUPT`, the tokens are ended first. */
export async function revokePastDamage<Result>(
  { store, emit }: ServiceContext,
  revoked: Revoked,
  revocation: Promise<Result>,
): Promise<Result> {
  try {
    return await revocation;
  } catch (error) {
    if (errorCode(error) !== 'STORAGE_CORRUPT') throw error;
    // If this write meets a damaged record too, so does every check of the tokens.
    if ('userId' in revoked) await beginKeyEpoch(store, revoked.userId);
    else await store.submitBatch([{ type: 'delete', key: apiKeyKey(revoked.keyId) }]);
    emit('apiKeyRevoked', revoked);
    const { message, details } = error as CodedError;
    const outcome =
      'The tokens have ended, but nothing else was done: salvage the store, and repeat the call';
    throw new CodedError('STORAGE_CORRUPT', `${message}. ${outcome}`, { details, cause: error });
  }
}
