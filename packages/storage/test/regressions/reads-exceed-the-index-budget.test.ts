/** Keys that reads had put back counted as staying, so each rebuild doubled the table until it could hold every key. */
import { expect, test } from 'vitest';

import { ColdTrial } from '../index/cold/cold-trial.ts';

test('reading every evicted key does not grow the hash index', () => {
  const trial = new ColdTrial('reads', { indexLoadFactor: 0.5 });
  for (let key = 0; key < 4000; key += 1) trial.apply(trial.set(`key ${key}`));
  trial.commit();
  const { table } = trial.store.context.index;
  const { cellCount, rebuilds } = table;

  for (const name of trial.model.keys()) trial.check(name);

  expect(table.rebuilds).toBeGreaterThan(rebuilds + 1);
  expect(table.cellCount).toBe(cellCount);
});
