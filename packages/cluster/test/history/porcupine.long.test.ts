/** Proves that Porcupine agrees with our own checker, on known histories and on those of the simulation. Needs Go. */
import { forSeeds } from '@htkv/development/trials';
import { expect, test } from 'vitest';

import { runLeaseTrial } from '../simulation/lease-trial.ts';
import { runTrial } from '../simulation/trial.ts';
import { EXAMPLES } from './examples.ts';
import { porcupineAccepts } from './porcupine.ts';

test('it accepts and refuses the known histories', () => {
  expect(EXAMPLES.map(({ history }) => porcupineAccepts(history))).toEqual(
    EXAMPLES.map((each) => each.isLinearizable),
  );
});

test('it accepts the histories of the simulation', async () => {
  await forSeeds('porcupine', 10, async (seed) => expect(porcupineAccepts(await runTrial(seed))).toBe(true));
});

test('it accepts those with holders of leases that are paused and cut off', async () => {
  await forSeeds('porcupine with leases', 10, async (seed) =>
    expect(porcupineAccepts(await runLeaseTrial(seed))).toBe(true),
  );
});
