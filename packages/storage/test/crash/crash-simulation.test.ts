/**
 * Proves that a crash at any moment leaves a prefix of the commit order that holds every acknowledged write, batches
 * whole, and a store that goes on. The crashes of a simulated machine are chosen by seeds, others for each commit: after
 * operations, before random calls of the file system, during recovery, and again right after it; by power failure, which
 * loses and tears what was not synced, and by a kill, which loses nothing that was written. `HTKV_CRASHES` asks for another
 * number of them; the long run makes 250,000.
 */
import { test } from 'vitest';

import { simulateCrashes } from './crash-simulation.ts';

/** What is built has to do the same as its sources. */
const CRASHES = process.env['MODE'] === 'built' ? 2500 : 10_000;

test('crashes lose nothing that was acknowledged', () => {
  simulateCrashes(CRASHES, 'crash');
});
