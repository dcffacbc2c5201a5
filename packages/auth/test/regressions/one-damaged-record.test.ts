/**
 * One damaged record used to keep all others from being listed and from getting another master key, and could
 * not even be deleted. Now it is reported, and the others are not affected.
 */
import type { UserRecord } from '@htkv/auth';
import { readUsers } from '@htkv/auth/internal';
import { AesGcmEncryptor } from '@htkv/crypto';
import { AuthService } from '@htkv/auth';
import { expect, test } from 'vitest';

import { QuickHasher } from '../quick-hasher.ts';
import { rejection } from '../rejection.ts';
import { masterKey, TrialAuth } from '../trial-auth.ts';

const corrupt = { code: 'AUTH_RECORD_CORRUPT' };

test('a damaged user is named and can be deleted, and the others are listed and rotated', async () => {
  const { trial, users } = await trialWithUsers();
  const { service, engine } = trial;
  const [bad, ...sound] = users as [UserRecord, ...UserRecord[]];
  damage(trial, `auth/user/${bad.userId}`);

  expect(await service.listUsers()).toEqual(sound);
  expect(trial.noteFailures).toMatchObject([{ ...corrupt, message: expect.stringContaining(bad.userId) }]);
  const damaged: unknown[] = [];
  expect(readUsers(engine, (error) => damaged.push(error))).toHaveLength(3);
  expect(damaged).toMatchObject([corrupt]);
  const error = await rejection(service.resetPassword(bad.userId, 'other'));
  expect(error).toMatchObject({ ...corrupt, message: expect.stringContaining(bad.userId) });

  const next = new AesGcmEncryptor({ writing: masterKey(8), reading: [masterKey(7)] });
  const rotating = new AuthService(engine, new QuickHasher(), next, { now: () => trial.now });
  const failures = [{ record: `auth/user/${bad.userId}`, ...corrupt }];
  // Its metadata has an entry of its own, which is intact.
  expect(await rotating.rewrapMetadata()).toEqual({ examined: 6, rewrapped: 5, failures, discarded: 0 });
  const alone = new AuthService(engine, new QuickHasher(), new AesGcmEncryptor(masterKey(8)));
  for (const user of await alone.listUsers()) expect(await alone.decryptUserMetadata(user)).toHaveLength(5);

  expect(await service.deleteUser(bad.userId)).toBe(true);
  expect(trial.keys().filter((key) => key.includes(bad.userId))).toEqual([]);
  expect(await service.createUser(bad.username, 'secret')).toMatchObject({ username: bad.username });
});

test('the name of a record that was removed by hand is free, that of a damaged one is not', async () => {
  const { trial, users } = await trialWithUsers();
  const [first, second] = users as [UserRecord, UserRecord];
  damage(trial, `auth/user/${first.userId}`);
  expect(await rejection(trial.service.createUser(first.username, 'x'))).toMatchObject({
    code: 'AUTH_USERNAME_TAKEN',
  });
  trial.engine.entries.delete(`auth/user/${second.userId}`);
  const { userId } = await trial.service.createUser(second.username, 'secret');
  expect(await trial.service.findUser(second.username)).toMatchObject({ userId });
  expect(await trial.service.verifyPassword(second.username, 'secret')).toBe(true);
});

test('a damaged API key is named and can be revoked, and the others are listed', async () => {
  const { trial, users } = await trialWithUsers();
  const { service } = trial;
  const { userId } = users[0]!;
  const [bad] = await service.createApiKeyWithMetadata(userId, 'bad', 'notes');
  const before = await service.listApiKeys(userId);
  damage(trial, `auth/apikey/${bad.keyId}`);
  expect(await service.listApiKeys(userId)).toEqual(before.filter(({ keyId }) => keyId !== bad.keyId));
  expect(trial.noteFailures).toMatchObject([{ ...corrupt, message: expect.stringContaining(bad.keyId) }]);
  expect(await service.revokeApiKey(bad.keyId)).toBe(true);
  expect(trial.keys().filter((key) => key.includes(bad.keyId))).toEqual([]);
});

/** Four users with metadata, in the order of their ids, and one API key. */
async function trialWithUsers(): Promise<{ trial: TrialAuth; users: readonly UserRecord[] }> {
  const trial = new TrialAuth();
  for (const name of ['ada', 'grace', 'edsger', 'barbara'])
    await trial.service.createUserWithMetadata(name, 'secret', 'notes');
  const users = await trial.service.listUsers();
  await trial.service.createApiKey(users[0]!.userId);
  return { trial, users };
}

function damage({ engine }: TrialAuth, key: string): void {
  engine.entries.set(key, { ...engine.entries.get(key)!, value: Buffer.from('damaged') });
}
