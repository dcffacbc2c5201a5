/**
 * Proves for workloads of a few operations that a crash before any call is survived, whatever of the unsynced operations reached
 * the disk: most defects of crash recovery show in three operations or less (Mohan et al., "Finding Crash-Consistency Bugs with
 * Bounded Black-Box Crash Testing", 2018). CI takes every workload of one operation and a tenth of those of two; the long run goes
 * through those of three, which begin with all of two.
 */
import { forCases, IS_FULL_SCALE } from '@htkv/development/trials';
import { IS_LONG_RUN } from '@htkv/development/long-run';
import { expect, test } from 'vitest';

import { ScriptedRun } from './scripted-run.ts';

const operations: Readonly<Record<string, (run: ScriptedRun) => void>> = {
  set: (run) => run.apply([4, 10]),
  replace: (run) => run.apply([4, 700]),
  delete: (run) => run.apply(4),
  batch: (run) => run.apply([5, 10], 4, [6, 300]),
  large: (run) => run.apply([7, 40_000]),
  fill: (run) => run.apply([8, 2500]),
  write: (run) => run.commit(false),
  sync: (run) => run.commit(true),
  reopen: (run) => {
    run.close();
    run.open();
  },
  kill: (run) => {
    run.kill();
    run.open();
  },
  power: (run) => {
    run.cutPower();
    run.open();
  },
};

function workloadsOf(length: number): string[][] {
  if (length === 0) return [[]];
  return workloadsOf(length - 1).flatMap((before) =>
    Object.keys(operations).map((name) => [...before, name]),
  );
}

const lengthsAndStrides: readonly (readonly [number, number])[] = IS_LONG_RUN
  ? [[3, 1]]
  : [
      [1, 1],
      [2, 10],
    ];

test.for(lengthsAndStrides)('a crash in a workload of %i operations is survived', async ([length, every]) => {
  let states = 0;
  const workloads = await forCases(`workloads of ${length}`, workloadsOf(length), every, (names) => {
    const run = new ScriptedRun(names.join(', '), {}, 0);
    run.open();
    for (const name of names) operations[name]!(run);
    run.commit(true);
    run.requireSound();
    states += run.states;
  });
  if (IS_FULL_SCALE) expect(states).toBeGreaterThan(workloads * 50);
});
