/**
 * Proves that the key counts stay right if a store ends while compaction empties its oldest segment: the index has dropped keys then
 * that the footer of that segment still lists.
 */
import { describe, expect, test } from 'vitest';

import { ColdTrial } from './cold-trial.ts';

const ENDED = Array.from({ length: 20 }, (_, index) => `ended ${index}`);

function addKeys(trial: ColdTrial, prefix: string, count: number): void {
  for (let index = 0; index < count; index += 1) trial.apply(trial.set(`${prefix} ${index}`));
  trial.commit();
}

/** A store whose oldest segment has deleted keys, and `lastingKeys` keys after them. */
function trialWithEndedKeys(lastingKeys: number): ColdTrial {
  const trial = new ColdTrial('dropped keys');
  for (const name of ENDED) trial.apply(trial.set(name));
  for (const name of ENDED) trial.apply(trial.remove(name));
  addKeys(trial, 'lasting', lastingKeys);
  return trial;
}

function dropKeys(trial: ColdTrial): void {
  trial.dropKeys();
  expect(trial.store.stats().compaction).toMatchObject({ keysDropped: ENDED.length, segmentsRemoved: 0 });
}

function checkpoint(trial: ColdTrial): void {
  while (!trial.slice());
}

/** Also after the next compaction, and from a checkpoint after that. */
function expectRightCounts(trial: ColdTrial): void {
  trial.checkAll();
  trial.compact();
  checkpoint(trial);
  trial.reopen(true);
  trial.checkAll();
}

describe.for([
  ['a crash', true],
  ['closing', false],
] as const)('after %s', ([, isCrash]) => {
  test.for([
    ['before', 600],
    ['after', 60],
  ] as const)('keys dropped before a checkpoint stay dropped, with evictions %s it', ([, lastingKeys]) => {
    const trial = trialWithEndedKeys(lastingKeys);
    dropKeys(trial);
    // The second checkpoint has to pass on what the first one said.
    for (const round of ['first', 'second']) {
      checkpoint(trial);
      trial.reopen(isCrash);
      addKeys(trial, round, 300);
      trial.checkAll();
    }
    trial.apply(trial.set(ENDED[0]!));
    trial.reopen(isCrash);
    expect(trial.used).toBe(3);
    expectRightCounts(trial);
  });

  test('an evicted key that is dropped after a checkpoint, and set again, counts once', () => {
    const trial = trialWithEndedKeys(600);
    checkpoint(trial);
    dropKeys(trial);
    for (const name of ENDED.slice(5)) trial.apply(trial.set(name));
    addKeys(trial, 'new', 50);
    trial.reopen(isCrash);
    expect(trial.used).toBe(1);
    expectRightCounts(trial);
  });
});
