/**
 * Proves that a crash at any moment leaves a prefix of the commit order that holds every acknowledged write,
 * batches whole, and a usable store. The crashes of a simulated machine are chosen by seeds, others for each
 * commit: after operations, before random calls of the file system, during recovery, and again right after
 * it; by power failure, which loses and tears what was not synced, and by a kill, which loses nothing that
 * was written. CI makes 10,000 of them, and the long run as many as its time allows.
 */
import { scaled } from '@htkv/development/trials';
import { test } from 'vitest';

import { simulateCrashes } from './crash-simulation.ts';

test('crashes lose nothing that was acknowledged', () => simulateCrashes(scaled(10_000)));
