/** Proves that reads under leases are linearizable. `lease-trial.ts` is one run; `packages/repo-tests/planted/read-leases.json` has faults to find. */
import { forSeeds } from '@htkv/development/trials';
import { expect, test } from 'vitest';

import { findViolation } from '../history/linearizable.ts';
import { runLeaseTrial } from './lease-trial.ts';

test('histories are linearizable while holders are cut off, paused, closed and killed', async () => {
  await forSeeds('leases', 5, async (seed) =>
    expect(findViolation(await runLeaseTrial(seed))).toBeUndefined(),
  );
});
