/** Proves that an audit log gets everything that happens to users, passwords and API keys, and can harm none of it. */
import type { AuthEvent } from '@htkv/auth';
import { expect, test } from 'vitest';

import { TrialAuth } from '../trial-auth.ts';

const throttle = { freeAttempts: 1, delayMs: 1_000 };

test('each change and each login is emitted, with its user and key', async () => {
  const log: AuthEvent[] = [];
  const trial = new TrialAuth({ throttle, onEvent: (event) => void log.push(event) });
  const { service, hasher } = trial;
  const told = (): unknown[] =>
    log.splice(0).map(({ at, type, ...about }) => (at === trial.now ? [type, about] : []));
  const { userId } = await service.createUser('captain', 'first');
  const imported = await service.importUser('other', await hasher.hash('secret'));
  expect(told()).toEqual([
    ['userCreated', { userId }],
    ['userImported', { userId: imported.userId }],
  ]);

  const source = 'laptop';
  await service.verifyPassword('captain', 'first', { source });
  await service.verifyPassword('captain', 'wrong');
  await service.verifyPassword('captain', 'first').catch(() => undefined);
  await service.verifyPassword('nobody', 'wrong');
  await service.changePassword('captain', 'first', 'second', { source });
  await service.resetPassword(userId, 'third');
  expect(told()).toEqual([
    ['loginSucceeded', { userId, source }],
    ['loginFailed', { userId }],
    ['loginThrottled', { userId }],
    ['loginFailed', {}],
    ['loginSucceeded', { userId, source }],
    ['passwordChanged', { userId, source }],
    ['passwordReset', { userId }],
  ]);

  const [{ keyId }, token] = await service.createApiKey(userId);
  await service.updateApiKey(keyId, { label: 'ci' });
  await service.rotateApiKey(keyId);
  await service.authenticateApiKey(token);
  await service.authenticateApiKey(token, { scopes: ['admin'] });
  await service.authenticateApiKey('junk');
  await service.revokeApiKey(keyId);
  await service.revokeApiKey(keyId);
  await service.deleteUser(userId);
  expect(told()).toEqual([
    ['apiKeyCreated', { userId, keyId }],
    ['apiKeyChanged', { userId, keyId }],
    ['apiKeyRotated', { userId, keyId }],
    ['apiKeyRefused', { keyId }],
    ['apiKeyRevoked', { keyId }],
    ['userDeleted', { userId }],
  ]);
  expect(JSON.stringify(log)).not.toContain('wrong');
});

test('a log that fails changes no outcome, and its errors are reported', async () => {
  const failure = new Error('the log is full');
  for (const onEvent of [
    () => {
      throw failure;
    },
    () => Promise.reject(failure),
  ]) {
    const trial = new TrialAuth({ onEvent });
    await trial.service.createUser('captain', 'secret');
    expect(await trial.service.verifyPassword('captain', 'secret')).toBe(true);
    await trial.service.settled();
    expect(trial.noteFailures).toEqual([failure, failure]);
  }
});
