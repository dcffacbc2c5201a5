/**
 * Proves with many more workloads than `every-answer-is-true.test.ts` that no failure of the disk makes the
 * engine report a wrong result.
 */

import { forSeeds, sweep } from '@htkv/development/trials';
import { expect, test } from 'vitest';

import { sweepFaults } from '../fault-sweep.ts';

const kinds = ['ENOSPC', 'EIO'].flatMap((code) =>
  (['none', 'prefix'] as const).flatMap((effect) =>
    [false, true].map((hasThread) => ({ code, effect, hasThread })),
  ),
);

test.for(kinds)('with a fault at one call to the disk after another: %j', async (kind) => {
  await forSeeds('faults', 60, (seed) =>
    sweep(async () => {
      expect(await sweepFaults({ ...kind, seed })).toBeGreaterThan(20);
    }),
  );
});
