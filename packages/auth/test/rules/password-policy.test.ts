/** Proves what the policy of SP 800-63B asks of new passwords, and that it locks no user out. */
import { AuthService } from '@htkv/auth';
import { AesGcmEncryptor } from '@htkv/crypto';
import { expect, test } from 'vitest';

import { isGuessable } from '../../src/rules/password-policy.ts';
import { rejection } from '../rejection.ts';
import { masterKey, TrialAuth } from '../trial-auth.ts';

test.for([
  'passwordpassword',
  'Password12345678',
  '123456789123456789',
  '1q2w3e4r5t6y7u8i9o0p',
  'aaaaaaaaaaaaaaaaaaaa',
  'abcabcabcabcabcabc',
  'qwertyuiopasdfghjkl',
  'iloveyouiloveyou1234',
  'Ada.Lovelace1815',
  'adalovelace123456789',
])('%s is guessable', (password) => {
  expect(isGuessable(password, 'ada.lovelace@example.org')).toBe(true);
});

test.for([
  'correct horse battery staple',
  'the cat sat on my keyboard again',
  '83920174650283746152',
  'Xq7#mK2$vB9&nL4!',
  'раз два три четыре пять',
  '犬も歩けば棒に当たるという諺です',
])('%s is not guessable', (password) => {
  expect(isGuessable(password, 'ada.lovelace@example.org')).toBe(false);
});

test('it asks for 15 characters of new passwords, and existing ones stay valid', async () => {
  const trial = new TrialAuth();
  const { userId } = await trial.service.createUser('ada', 'short');
  const strict = new AuthService(trial.engine, trial.hasher, new AesGcmEncryptor(masterKey(7)), {
    passwordPolicy: 'nist',
    isKnownBadPassword: (password) => password === 'known to be stolen',
    now: () => trial.now,
  });
  expect(await strict.verifyPassword('ada', 'short')).toBe(true);
  const refused = { code: 'AUTH_PASSWORD_REFUSED' };
  for (const password of ['fourteen chars', 'é'.repeat(14), 'passwordpassword', 'known to be stolen']) {
    expect(await rejection(strict.createUser('grace', password))).toMatchObject(refused);
    expect(await rejection(strict.resetPassword(userId, password))).toMatchObject(refused);
    expect(await rejection(strict.changePassword('ada', 'short', password))).toMatchObject(refused);
  }
  expect((await rejection(strict.createUser('grace', 'short'))).message).toContain('at least 15 characters');
  const bytes = new TextEncoder().encode('passwordpassword');
  expect(await rejection(strict.createUser('grace', bytes))).toMatchObject(refused);
  // Composed and decomposed text is one password.
  expect(await strict.changePassword('ada', 'short', 'fu\u0308nfzehn Zeichen')).toBe(true);
  expect(await strict.verifyPassword('ada', 'f\u00fcnfzehn Zeichen')).toBe(true);
});
