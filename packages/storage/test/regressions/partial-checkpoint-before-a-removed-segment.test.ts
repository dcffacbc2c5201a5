/**
 * A checkpoint of an index that has evicted keys counts the others by the address that each later record replaces. If compaction
 * has removed a later segment, such an address says nothing: the key may be new since the checkpoint, and its slot may be free.
 */
import { expect, test } from 'vitest';

import { ColdTrial } from '../index/cold/cold-trial.ts';

test.for([true, false])('the store opens with the right keys; crash: %s', (isCrash) => {
  const trial = new ColdTrial('a later segment is removed');
  const write = (prefix: string, count: number): void => {
    for (let number = 0; number < count; number += 1) trial.apply(trial.set(`${prefix} ${number}`));
    trial.commit();
  };
  write('cold', 700);
  trial.compact();
  while (!trial.slice());
  expect(trial.store.stats().coldIndex!.coldKeys).toBeGreaterThan(0);
  write('lasting', 80);
  const before = trial.store.stats().segments.map(({ segmentId }) => segmentId);
  for (let round = 0; round < 30; round += 1) write('hot', 10);
  write('hot', 5);
  const { length } = trial.store.stats().segments;
  trial.compact();
  const after = trial.store.stats().segments.map(({ segmentId }) => segmentId);
  expect(after).toEqual(expect.arrayContaining(before.slice(0, -1)));
  expect(after.length).toBeLessThan(length);
  trial.reopen(isCrash);
  trial.checkAll();
});
