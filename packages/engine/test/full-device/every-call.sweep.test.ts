/**
 * Proves that a device may become full at any call to it: see `full-device-run.ts`. At full scale it takes every fifth call, and the
 * long run as many as its time allows.
 */

import { IS_FULL_SCALE, someNumbers, sweep } from '@htkv/development/trials';
import { expect, test } from 'vitest';

import { FullDeviceRun } from './full-device-run.ts';

/** Calls of creating a store, which has no reserve yet. */
const CREATING = 6;

test('a device may become full at a call to it', async () => {
  let [tried, refused] = [0, 0];
  await sweep(async () => {
    for (const fullAt of someNumbers('full device', 5)) {
      const run = new FullDeviceRun(fullAt);
      await run.run();
      if (fullAt > CREATING) expect(run.refusedOpenings, `full at call ${fullAt}`).toBe(0);
      if (run.calls < fullAt) return expect(run.calls).toBeGreaterThan(200);
      tried += 1;
      refused += run.refused;
    }
  });
  if (IS_FULL_SCALE) expect(refused).toBeGreaterThan(tried * 4);
});
