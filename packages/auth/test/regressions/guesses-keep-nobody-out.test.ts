/**
 * An attacker who sent one wrong password whenever a delay was over, 25 an hour, used to keep a user out for hours who
 * had the right one. And where the clocks of two machines were five minutes apart, guesses were not delayed at all.
 */
import { createHash } from 'node:crypto';

import { AuthService } from '@htkv/auth';
import { AesGcmEncryptor } from '@htkv/crypto';
import { expect, test } from 'vitest';

import { QuickHasher } from '../quick-hasher.ts';
import { masterKey, TrialAuth } from '../trial-auth.ts';

const MINUTE = 60_000;

test('a user who tries every ten seconds gets in within the hour, whatever comes when the delays end', async () => {
  let drawn = 0;
  const randomBytes = (count: number): Uint8Array =>
    createHash('sha512')
      .update(`seed ${(drawn += 1)}`)
      .digest()
      .subarray(0, count);
  const trial = new TrialAuth({ randomBytes });
  const minutes: number[] = [];
  for (let user = 0; user < 5; user += 1) {
    const name = `user ${user}`;
    await trial.service.createUser(name, 'right');
    const begun = trial.now + 60 * MINUTE;
    let [guessAt, loginAt, isIn] = [trial.now, begun, false];
    while (!isIn && trial.now < begun + 120 * MINUTE) {
      trial.now = Math.min(guessAt, loginAt);
      if (trial.now === guessAt)
        guessAt += 50 + (await retryAfter(trial.service.verifyPassword(name, 'guess')));
      else {
        isIn = await trial.service.verifyPassword(name, 'right').catch(() => false);
        loginAt += 10_000 + ((trial.now * 7) % 1_009);
      }
    }
    minutes.push((trial.now - begun) / MINUTE);
  }
  expect(Math.max(...minutes)).toBeLessThan(60);
  expect(minutes.toSorted((left, right) => left - right)[2]).toBeLessThan(6);
});

test.for([1, 5, 50])('clocks %d minutes apart leave guesses as slow as one clock does', async (apart) => {
  const trial = new TrialAuth();
  const hasher = new QuickHasher();
  const node = (ahead: number): AuthService =>
    new AuthService(trial.engine, hasher, new AesGcmEncryptor(masterKey(7)), {
      now: () => trial.now + ahead,
    });
  const nodes = [node(apart * MINUTE), node(0)];
  for (let guess = 0; guess < 300; guess += 1, trial.now += 5_000)
    for (const each of nodes) await each.verifyPassword('captain', 'guess').catch(() => false);
  // 25 minutes: the free ones, some short delays, and one in about four minutes.
  expect(hasher.verifications).toBeGreaterThan(12);
  expect(hasher.verifications).toBeLessThan(40);
});

/** The delay that is reported to the attacker; 0 after a guess that was checked. */
async function retryAfter(login: Promise<boolean>): Promise<number> {
  return login.then(
    () => 0,
    (error: { details: { retryAfterMs: number } }) => error.details.retryAfterMs,
  );
}
