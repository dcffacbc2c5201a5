/** Proves that Porcupine agrees with our own checker, on known histories and on those of the simulation. Needs Go. */
import { forSeeds } from '@htkv/development/trials';
import { expect, test } from 'vitest';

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
