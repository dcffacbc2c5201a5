/**
 * All workloads of a few operations, each run on a machine that is looked at before every call: most defects of crash
 * recovery show in three operations or less (Mohan et al., "Finding Crash-Consistency Bugs with Bounded Black-Box Crash
 * Testing", 2018).
 */
import { chooseSome } from '@htkv/development/trials';
import { expect } from 'vitest';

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

/**
 * Runs one in `every` sequences of `length` operations, others for each commit, and a last commit. Throws what is wrong, or
 * if too few states of the disk were recovered from.
 */
export function runShortWorkloads(length: number, every: number): void {
  const isChosen = chooseSome(`workloads of ${length}`, every);
  let workloads = 0;
  let states = 0;
  const names = Object.keys(operations);
  const visit = (chosen: readonly string[]): void => {
    if (chosen.length < length) {
      for (const name of names) visit([...chosen, name]);
      return;
    }
    if (!isChosen()) return;
    workloads += 1;
    const run = new ScriptedRun(chosen.join(', '), {}, 0);
    run.open();
    for (const name of chosen) operations[name]!(run);
    run.commit(true);
    run.requireSound();
    states += run.states;
  };
  visit([]);
  expect(states).toBeGreaterThan(workloads * 50);
}
