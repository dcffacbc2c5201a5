/** Whether a server can check the tokens of its store. */
import type { AuthService } from '@htkv/auth';
import { CodedError } from '@htkv/engine';
import { isDamage } from '@htkv/engine/internal';

/** Rejects with `AUTH_MASTER_KEY_WRONG`. With a damaged secret no token is accepted, and the finding says why. */
export async function checkMasterKey(auth: AuthService | undefined): Promise<void> {
  await auth?.check().catch((error: unknown) => {
    if (!isDamage(error)) throw error;
  });
}

export function masterKeyNeeded(): CodedError {
  return new CodedError(
    'SERVER_CONFIG',
    'the store has API keys, so its master key is required; pass --master-key-file ' +
      'or set HTKV_MASTER_KEY (with serveStore, pass auth)',
  );
}
