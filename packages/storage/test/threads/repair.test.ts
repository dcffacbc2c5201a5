/**
 * Proves that a thread which dies at any instruction of a write or a commit leaves a store that the next
 * thread repairs: all of the write is there or nothing of it, counts are right, writing continues, and what
 * is committed then is what a reopened directory holds. Readers who look in between see one of the two as
 * well, and nothing that goes away. The same where the thread that repairs dies too. The instructions are
 * chosen by a seed, others for each commit; the long run goes through all.
 */
import { RUN_SEED, someOf, tryWithSeed } from '@htkv/development/trials';
import { SeededRandom } from '@htkv/storage/testing';
import { test } from 'vitest';

import { leavingScripts, repairScripts } from './repair-scripts.ts';
import { RepairTrial } from './repair-trial.ts';

test.for(someOf('repairs', [...repairScripts, ...leavingScripts], 4))(
  'a thread dies while it $name',
  (script) => {
    const trial = new RepairTrial(script);
    const seed = `repair ${RUN_SEED} ${script.name}`;
    const random = new SeededRandom(seed);
    tryWithSeed(seed, () => {
      for (let round = 0; round < 8; round += 1) trial.die(1 + random.below(trial.steps));
      // The next thread dies as well, while it repairs.
      for (let round = 0; round < 4; round += 1) {
        trial.die(1 + random.below(trial.steps), 1 + random.below(60));
      }
    });
  },
);
