/**
 * Half of the long crash simulation: a quarter of a million crashes, here and with other seeds in the file
 * `other-crashes.long.test.ts`, so that two processors share them. `HTKV_CRASHES` asks for another number in each.
 */
import { test } from 'vitest';

import { simulateCrashes } from './crash-simulation.ts';

test('125,000 crashes lose nothing that was acknowledged', () => {
  simulateCrashes(125_000, 'long crash');
});
