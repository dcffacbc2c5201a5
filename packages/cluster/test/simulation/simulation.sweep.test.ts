/**
 * Proves that a cluster is linearizable and loses nothing under losses, duplicates, delays, partitions, slow links, crashes,
 * full, small, damaged and replaced disks, wrong clocks and scaling. `trial.ts` is one run; `packages/repo-tests/planted/cluster.json` has faults that these runs have to find.
 */
import { forSeeds, RUN_SEED } from '@htkv/development/trials';
import { expect, test } from 'vitest';

import { runTrial } from './trial.ts';

test('histories are linearizable, and every value is kept', async () => {
  await forSeeds('cluster', 30, (seed) => runTrial(seed));
});

test('the same holds with a cold tier whose movers are killed and stopped', async () => {
  await forSeeds('cluster with a tier', 6, (seed) => runTrial(seed, true));
});

test('a seed repeats its run', async () => {
  expect(await runTrial(RUN_SEED)).toEqual(await runTrial(RUN_SEED));
});
