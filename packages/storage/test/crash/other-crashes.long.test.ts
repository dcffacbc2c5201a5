/** The other half of the long crash simulation; see `crash-simulation.long.test.ts`. */
import { test } from 'vitest';

import { simulateCrashes } from './crash-simulation.ts';

test('125,000 other crashes lose nothing that was acknowledged', () => {
  simulateCrashes(125_000, 'other crash');
});
