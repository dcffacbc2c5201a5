/**
 * Proves that failures under a name slow further ones down, exponentially and within bounds, also when they
 * come all at once; that no user is locked out for good; and that none of it reveals whether a user has the
 * name.
 */

import { AesGcmEncryptor } from '@htkv/crypto';
import { expect, test } from 'vitest';

import { BestEffortWrites } from '../../src/base/best-effort-writes.ts';
import { Throttle } from '../../src/login/throttle.ts';
import { StoredSecret } from '../../src/records/stored-secret.ts';
import { rejection } from '../rejection.ts';
import { masterKey, TrialAuth } from '../trial-auth.ts';

const throttle = {
  freeAttempts: 3,
  delayMs: 1_000,
  delayMsMax: 8_000,
  forgetAfterMs: 100_000,
  failuresMax: 1_000,
};

test.for(['captain', 'nobody'])('the waits under %j grow, up to the longest', async (name) => {
  const trial = await trialWithCaptain();
  const waits = [];
  for (let failure = 0; failure < 9; failure += 1) {
    expect(await trial.service.verifyPassword(name, 'wrong')).toBe(false);
    const wait = nextWaitMs(trial, name);
    waits.push(wait);
    trial.now += wait;
  }
  expect(waits).toEqual([0, 0, 1_000, 2_000, 4_000, 8_000, 8_000, 8_000, 8_000]);
});

test('a name waits by itself, whatever its spelling', async () => {
  const { service } = await trialWithCaptain();
  for (let failure = 0; failure < 3; failure += 1) await service.verifyPassword('CAPTAIN', 'wrong');
  expect(await rejection(service.verifyPassword('captain', 'right'))).toMatchObject({
    code: 'AUTH_THROTTLED',
    details: { retryAfterMs: 1_000 },
  });
  expect(await rejection(service.changePassword('captain', 'right', 'new'))).toMatchObject({
    code: 'AUTH_THROTTLED',
  });
  await service.createUser('other', 'right');
  expect(await service.verifyPassword('other', 'right')).toBe(true);
});

test('a throttled attempt is neither checked nor counted, so the user gets in after the delay', async () => {
  const trial = await trialWithCaptain();
  const { service, hasher } = trial;
  for (let failure = 0; failure < 3; failure += 1) await service.verifyPassword('captain', 'wrong');
  const before = hasher.verifications;
  // Half of the delay is certain.
  for (let index = 0; index < 100; index += 1) {
    trial.now += 4;
    expect(await rejection(service.verifyPassword('captain', 'wrong'))).toMatchObject({
      code: 'AUTH_THROTTLED',
    });
  }
  expect(hasher.verifications).toBe(before);
  expect((await service.findUser('captain'))?.failedAttempts).toBe(3);
  trial.now += 600;
  expect(await service.verifyPassword('captain', 'right')).toBe(true);
  expect((await service.findUser('captain'))?.failedAttempts).toBe(0);
  expect(await service.verifyPassword('captain', 'wrong')).toBe(false);
  expect(await service.verifyPassword('captain', 'right')).toBe(true);
});

test.for(['captain', 'nobody'])(
  'of a thousand guesses at once under %j only the free ones are checked',
  async (name) => {
    const { service, hasher } = await trialWithCaptain();
    const before = hasher.verifications;
    const guesses = Array.from({ length: 1_000 }, (_, index) =>
      service.verifyPassword(name, `guess ${index}`),
    );
    const results = await Promise.allSettled(guesses);
    expect(hasher.verifications - before).toBe(3);
    expect(results.filter(({ status }) => status === 'fulfilled')).toHaveLength(3);
  },
);

test('failures that are old enough no longer count', async () => {
  const trial = await trialWithCaptain();
  const { service } = trial;
  for (let failure = 0; failure < 3; failure += 1) await service.verifyPassword('captain', 'wrong');
  trial.now += throttle.forgetAfterMs;
  expect((await service.findUser('captain'))?.failedAttempts).toBe(0);
  expect(await service.verifyPassword('captain', 'wrong')).toBe(false);
  expect((await service.findUser('captain'))?.failedAttempts).toBe(1);
});

test('a clock that is set back makes no wait longer', async () => {
  const trial = await trialWithCaptain();
  for (let failure = 0; failure < 6; failure += 1) {
    await trial.service.verifyPassword('captain', 'wrong');
    trial.now += nextWaitMs(trial, 'captain');
  }
  trial.now -= 10 * 365 * 86_400_000;
  expect(await trial.service.verifyPassword('captain', 'right')).toBe(true);
});

test('failures under a name before it had a user do not delay that user', async () => {
  const { service } = await trialWithCaptain();
  for (let failure = 0; failure < 3; failure += 1) await service.verifyPassword('newcomer', 'guess');
  expect(await rejection(service.verifyPassword('newcomer', 'guess'))).toMatchObject({
    code: 'AUTH_THROTTLED',
  });
  expect(await service.createUser('newcomer', 'right')).toMatchObject({ failedAttempts: 0 });
  expect(await service.verifyPassword('newcomer', 'right')).toBe(true);
});

test('what is stored about failures has the same shape for every name, and does not show it', async () => {
  const { service, engine } = await trialWithCaptain();
  await service.verifyPassword('captain', 'wrong');
  const known = engine.batches.at(-1)!;
  await service.verifyPassword('s3cret typed as a name', 'wrong');
  const unknown = engine.batches.at(-1)!;
  expect([known.length, unknown.length]).toEqual([1, 1]);
  for (const { key } of [...known, ...unknown]) {
    expect(Buffer.from(key as Uint8Array).toString()).toMatch(/^auth\/attempts\/[0-9a-f]{64}$/);
  }
  const [withoutKey, other] = [known, unknown].map(([write]) => ({ ...write, key: undefined }));
  expect(withoutKey).toEqual(other);
});

test('a damaged count locks no user out, and the next failure replaces it', async () => {
  const { service, engine } = await trialWithCaptain();
  await service.verifyPassword('captain', 'wrong');
  const key = [...engine.entries.keys()].find((name) => name.startsWith('auth/attempts/'))!;
  engine.entries.set(key, { ...engine.entries.get(key)!, value: Buffer.from('damaged') });
  expect(await service.verifyPassword('captain', 'wrong')).toBe(false);
  expect(await service.findUser('captain')).toMatchObject({ failedAttempts: 1 });
  expect(await service.verifyPassword('captain', 'right')).toBe(true);
});

test('a source that has logged in before is delayed by its own failures alone, for 90 days', async () => {
  const trial = await trialWithCaptain();
  const { service } = trial;
  const login = (password: string, source?: string): Promise<unknown> =>
    service.verifyPassword('captain', password, { source }).catch((error: { code: string }) => error.code);
  expect(await login('right', 'laptop')).toBe(true);
  for (let guess = 0; guess < 3; guess += 1) expect(await login('wrong', 'elsewhere')).toBe(false);
  expect([await login('right'), await login('right', 'elsewhere')]).toEqual([
    'AUTH_THROTTLED',
    'AUTH_THROTTLED',
  ]);
  expect(await login('right', 'laptop')).toBe(true);
  // A login from a known source says nothing about other sources, so they are still delayed.
  expect(await login('right')).toBe('AUTH_THROTTLED');
  for (let guess = 0; guess < 3; guess += 1) expect(await login('wrong', 'laptop')).toBe(false);
  expect(await login('right', 'laptop')).toBe('AUTH_THROTTLED');
  trial.now += 1_000;
  expect(await login('right')).toBe(true);
  expect(await login('right', 'laptop')).toBe(true);
  const expiries = trial.engine.batches
    .flat()
    .map((write) => ('expiresAt' in write ? write.expiresAt : undefined));
  expect(expiries.at(-1)).toBe(trial.now + 90 * 86_400_000);
});

test('another password, or another user of the name, begins without failures and sources', async () => {
  const trial = await trialWithCaptain();
  const { service } = trial;
  const source = 'laptop';
  const attempts = (): number => trial.keys().filter((key) => key.startsWith('auth/attempts/')).length;
  const useUp = async (password: string): Promise<void> => {
    expect(await service.verifyPassword('captain', password, { source })).toBe(true);
    for (let guess = 0; guess < 3; guess += 1) await service.verifyPassword('captain', 'wrong', { source });
    await service.verifyPassword('captain', 'wrong');
    expect(attempts()).toBe(2);
  };
  await useUp('right');
  const { userId } = (await service.findUser('captain'))!;
  await service.resetPassword(userId, 'new');
  expect(attempts()).toBe(0);
  await useUp('new');
  await service.deleteUser(userId);
  await service.createUser('captain', 'other');
  expect(attempts()).toBe(0);
  expect(await service.verifyPassword('captain', 'other', { source })).toBe(true);
});

test('a source is text of bounded length', async () => {
  const { service } = await trialWithCaptain();
  const login = (source: unknown): Promise<boolean> =>
    service.verifyPassword('captain', 'right', { source: source as string });
  expect(await rejection(login('x'.repeat(1_025)))).toMatchObject({ code: 'VALIDATION_RANGE' });
  for (const source of [null, 5, {}]) expect(await rejection(login(source))).toBeInstanceOf(TypeError);
  expect(await login('\uD800 \0')).toBe(true);
});

test('where a cap is set, a name that has reached it waits until the failures are forgotten or an operator helps', async () => {
  const trial = new TrialAuth({ throttle: { ...throttle, failuresMax: 4 } });
  const { service } = trial;
  const { userId } = await service.createUser('captain', 'right');
  const fail = async (): Promise<void> => {
    for (let failure = 0; failure < 4; failure += 1) {
      expect(await service.verifyPassword('captain', 'wrong')).toBe(false);
      trial.now += failure < 2 ? 0 : 1_000;
    }
  };
  await fail();
  trial.now += throttle.forgetAfterMs - 1_001;
  const refusal = { code: 'AUTH_THROTTLED', details: { retryAfterMs: 1 } };
  expect(await rejection(service.verifyPassword('captain', 'right'))).toMatchObject(refusal);
  trial.now += 1;
  expect(await service.verifyPassword('captain', 'right')).toBe(true);
  await fail();
  await service.resetPassword(userId, 'new');
  expect(await service.verifyPassword('captain', 'new')).toBe(true);
});

async function trialWithCaptain(): Promise<TrialAuth> {
  const trial = new TrialAuth({ throttle });
  await trial.service.createUser('captain', 'right');
  return trial;
}

/**
 * The delay before the next attempt. It is read from the store, because an attempt without a delay would be
 * counted.
 */
function nextWaitMs(trial: TrialAuth, name: string): number {
  const keys = new StoredSecret(
    trial.engine,
    new AesGcmEncryptor(masterKey(7)),
    () => new Uint8Array(),
    new BestEffortWrites(() => undefined),
  ).existingKeys();
  return new Throttle(trial.engine, throttle, () => trial.now).waitMs(keys!.nameTag(name));
}
