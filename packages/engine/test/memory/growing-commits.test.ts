/** Proves that the commit thread writes pages in frames that were added after it started, also while the event loop is blocked. */
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

test('overdue writes in new frames survive a power failure', () => {
  const machine = new SimulatedMachine({ isManual: true, concurrency: new SeededRandom('growing commits') });
  const config = { maxSegmentSize: 2 ** 22, memoryBudget: 2 ** 20 };
  const engine = machine.open(config);
  const keys = Array.from({ length: 24 }, (_, index) => `${index}`);
  for (const key of keys) {
    engine.putSync(key, key.padEnd(30_000));
    machine.compute(key === '0' ? 2000 : 100);
  }
  const after = machine.afterPowerLoss().open(config);
  expect(keys.filter((key) => after.getString(key) !== key.padEnd(30_000))).toEqual([]);
});
