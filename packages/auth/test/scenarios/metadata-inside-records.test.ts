/**
 * Proves that records which hold their metadata themselves, as the first version wrote them, are read like others, and
 * keep it, where that version finds it, until it is replaced.
 */
import { AuthService } from '@htkv/auth';
import { AesGcmEncryptor } from '@htkv/crypto';
import { expect, test } from 'vitest';

import { decodeApiKey, encodeApiKey } from '../../src/records/api-key-record.ts';
import { decodeUser, encodeUser } from '../../src/records/user-record.ts';
import { QuickHasher } from '../quick-hasher.ts';
import { masterKey, TrialAuth } from '../trial-auth.ts';

async function trialOfFirstVersion(): Promise<{
  trial: TrialAuth;
  userId: string;
  keyId: string;
  token: string;
}> {
  const trial = new TrialAuth();
  const { userId } = await trial.service.createUserWithMetadata('ada', 'secret', 'of ada');
  const [{ keyId }, token] = await trial.service.createApiKeyWithMetadata(userId, 'ci', 'of the key');
  const { entries } = trial.engine;
  const moveInside = (
    record: string,
    apart: string,
    encode: (bytes: Uint8Array, metadata: Uint8Array) => Uint8Array,
  ) => {
    const entry = entries.get(record)!;
    entries.set(record, { ...entry, value: encode(entry.value, entries.get(apart)!.value) });
    entries.delete(apart);
  };
  moveInside(`auth/user/${userId}`, `auth/user_metadata/${userId}`, (bytes, metadata) =>
    encodeUser({ ...decodeUser(bytes), metadata }),
  );
  moveInside(`auth/apikey/${keyId}`, `auth/apikey_metadata/${keyId}`, (bytes, metadata) =>
    encodeApiKey({ ...decodeApiKey(bytes), metadata }),
  );
  return { trial, userId, keyId, token };
}

async function expectMetadata(service: AuthService, userId: string): Promise<void> {
  const text = (bytes: Uint8Array | undefined): string => new TextDecoder().decode(bytes);
  expect(text(await service.decryptUserMetadata((await service.getUser(userId))!))).toBe('of ada');
  const [key] = await service.listApiKeys(userId);
  expect(text(await service.decryptApiKeyMetadata(key!))).toBe('of the key');
}

test('inline metadata moves only when a call replaces it', async () => {
  const { trial, userId, keyId, token } = await trialOfFirstVersion();
  const { service } = trial;
  await expectMetadata(service, userId);
  expect(trial.keys().join()).not.toContain('metadata');
  expect(await service.verifyPassword('ada', 'secret')).toBe(true);
  const used = await service.authenticateApiKey(token);
  expect(new TextDecoder().decode(await service.decryptApiKeyMetadata(used!))).toBe('of the key');
  await service.settled();
  await service.resetPassword(userId, 'another secret');
  await service.rotateApiKey(keyId);
  await service.updateApiKey(keyId, { label: 'deploy' });
  expect(trial.keys().join()).not.toContain('metadata');
  await expectMetadata(service, userId);
  await service.setUserMetadata(userId, 'of ada');
  await service.updateApiKey(keyId, { metadata: 'of the key' });
  expect(trial.keys().filter((key) => key.includes('metadata'))).toHaveLength(2);
  expect(decodeUser(trial.engine.get(`auth/user/${userId}`)!).metadata).toBeUndefined();
  await expectMetadata(service, userId);
});

test('inline metadata is rewrapped under another master key', async () => {
  const { trial, userId } = await trialOfFirstVersion();
  const open = (encryptor: AesGcmEncryptor): AuthService =>
    new AuthService(trial.engine, new QuickHasher(), encryptor);
  const both = open(new AesGcmEncryptor({ writing: masterKey(8), reading: [masterKey(7)] }));
  expect(await both.rewrapMetadata()).toMatchObject({ examined: 3, rewrapped: 3, failures: [] });
  await expectMetadata(open(new AesGcmEncryptor(masterKey(8))), userId);
  expect(trial.keys().join()).not.toContain('metadata');
});
