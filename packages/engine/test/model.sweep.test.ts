/**
 * Proves by random lives, with restarts and crashes in them, that an engine is a sorted map which after a
 * crash is in a state that it was in before, and not in one from before the last acknowledged write; with
 * snapshots that stay what they are, transactions that conflict with other writes, and everything that keeps
 * a store small and whole; half of them with a thread that writes commit groups. See `model-commands.ts`,
 * `model-views.ts` and `model-maintenance.ts`.
 */

import { forSeeds, numberOf } from '@htkv/development/trials';
import { SeededRandom } from '@htkv/storage/testing';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';

import { lives, livesWithMoves, openEngine } from './model-commands.ts';
import { Model, type Real } from './model-state.ts';
import { SimulatedMachine, type MachineOptions } from './simulated-machine.ts';

/** Lives of each seed. */
const LIVES = 20;

function threadOf(random: SeededRandom): MachineOptions {
  const onDemand = random.pick([undefined, undefined, 'alone', 'beside many threads'] as const);
  return { hasLanded: () => random.chance(0.4), onDemand };
}

test('an engine is a sorted map over lives with crashes', async () => {
  let commands = 0;
  let jobs = 0;
  let swept = 0;
  let dropped = 0;
  const seeds = await forSeeds('lives', 20, (seed) =>
    fc.assert(
      fc.asyncProperty(lives, fc.boolean(), fc.nat(), async (life, hasThread, landingSeed) => {
        const landing = new SeededRandom(landingSeed);
        const thread = hasThread ? threadOf(landing) : {};
        const machine = new SimulatedMachine({ isManual: true, ...thread });
        const real: Real = { machine, engine: openEngine(machine) };
        commands += [...life].length;
        const model = new Model(machine.now);
        for (const command of life) await command.run(model, real);
        const { sweep, compaction } = real.engine.stats();
        swept += sweep.keysSwept;
        dropped += compaction.keysDropped;
        real.engine.closeSync();
        jobs += real.machine.runner?.jobs ?? 0;
      }),
      { numRuns: LIVES, seed: numberOf(seed) },
    ),
  );
  const runs = seeds * LIVES;
  // A small number of lives may not reach the situations that they are meant to test.
  if (runs < 400) return;
  expect(commands).toBeGreaterThan(runs * 10);
  expect(jobs, 'groups that a thread wrote').toBeGreaterThan(runs / 50);
  expect(swept, 'entries that were swept').toBeGreaterThan(runs / 10);
  expect(dropped, 'keys that were forgotten').toBeGreaterThan(runs / 50);
});

test('an engine is a sorted map while values are offloaded and made local again', async () => {
  await forSeeds('lives with moves', 20, (seed) =>
    fc.assert(
      fc.asyncProperty(livesWithMoves, fc.boolean(), fc.nat(), async (life, hasThread, landingSeed) => {
        const landing = new SeededRandom(landingSeed);
        const thread = hasThread ? threadOf(landing) : {};
        const machine = new SimulatedMachine({ isManual: true, ...thread });
        const real: Real = { machine, engine: openEngine(machine) };
        const model = new Model(machine.now);
        for (const command of life) await command.run(model, real);
        real.engine.closeSync();
      }),
      { numRuns: LIVES, seed: numberOf(seed) },
    ),
  );
});
