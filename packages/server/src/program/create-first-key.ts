/** `htkv-server init`: makes the first user of a store, with an API key that may do everything. */
import { randomBytes } from 'node:crypto';

import { createArgon2AesGcmAuth } from '@htkv/auth';
import type { StoreConfig } from '@htkv/engine';

import { configFailure } from './environment.ts';
import { openEngine } from './open-engine.ts';

/** Resolves with the token, which is stored nowhere. Rejects with `SERVER_CONFIG` if the store has users. */
export async function createFirstKey(store: StoreConfig, masterKey: Uint8Array): Promise<string> {
  // The server warns of a store that is too small when it starts.
  const engine = await openEngine(store, () => undefined);
  try {
    const auth = createArgon2AesGcmAuth(engine, masterKey);
    await auth.check();
    if (engine.count({ prefix: 'auth/user/usr-', limit: 1 }) > 0) {
      throw configFailure('the store has users already; `htkvctl apikey create` makes another key');
    }
    // The password is random and not kept: `htkvctl user passwd --reset` sets one.
    const { userId } = await auth.createUser('admin', randomBytes(32));
    const [, token] = await auth.createApiKey(userId, 'first key', { scopes: ['admin'] });
    await auth.settled();
    return token;
  } finally {
    await engine.close();
  }
}
