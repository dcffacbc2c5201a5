/**
 * A thread that dies at every instruction of every script, and after each of these deaths others that die while they
 * repair.
 */
import { forCases, RUN_SEED } from '@htkv/development/trials';
import { SeededRandom } from '@htkv/storage/testing';
import { test } from 'vitest';

import { leavingScripts, repairScripts } from './repair-scripts.ts';
import { RepairTrial } from './repair-trial.ts';

test.for([...repairScripts, ...leavingScripts])('a thread dies while it $name', async (script) => {
  const trial = new RepairTrial(script);
  const seed = `long repair ${RUN_SEED} ${script.name}`;
  const random = new SeededRandom(seed);
  const steps = Array.from({ length: trial.steps }, (_, index) => index + 1);
  await forCases(
    seed,
    steps.filter((step) => (step - 1) % (script.stride ?? 1) === 0),
    1,
    (deathAt) => {
      trial.die(deathAt);
      for (const most of [20, 200]) trial.die(deathAt, 1 + random.below(most));
    },
  );
});
