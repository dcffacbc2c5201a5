/** Proves that the service reads a node of a cluster through its replica, and refuses other stores whose reads are promises. */
import { createArgon2AesGcmAuth, AuthService, type ReplicatedAuthStore } from '@htkv/auth';
import { AesGcmEncryptor } from '@htkv/crypto';
import { expect, test } from 'vitest';

import { QuickHasher } from '../quick-hasher.ts';
import { TenLineEngine } from '../ten-line-engine.ts';
import { masterKey } from '../trial-auth.ts';

function asynchronousOver(engine: TenLineEngine) {
  return {
    supports: { synchronous: false },
    get: async (key: Uint8Array) => engine.get(key),
    getEntry: async (key: Uint8Array) => engine.getEntry(key),
    submitBatch: engine.submitBatch.bind(engine),
  };
}

test('a store with a replica keeps users and API keys', async () => {
  const replica = new TenLineEngine();
  const node: ReplicatedAuthStore = { ...asynchronousOver(replica), replica, reach: async () => undefined };
  const service = new AuthService(node, new QuickHasher(), new AesGcmEncryptor(masterKey(7)));
  const { userId } = await service.createUser('ada', 'secret');
  const [{ keyId }, token] = await service.createApiKey(userId, 'key');
  expect(await service.authenticateApiKey(token)).toMatchObject({ keyId });
  expect(await service.listUsers()).toMatchObject([{ username: 'ada' }]);
  await service.settled();
});

test('an asynchronous store without a replica is refused', () => {
  const store = asynchronousOver(new TenLineEngine());
  expect(() => createArgon2AesGcmAuth(store as never, masterKey(7))).toThrow(
    expect.objectContaining({
      code: 'VALIDATION_TYPE',
      message: expect.stringContaining('must support synchronous reads'),
    }),
  );
});
