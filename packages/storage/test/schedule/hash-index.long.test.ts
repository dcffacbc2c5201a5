/** Proves what `hash-index.costly.test.ts` proves, with all threads everywhere. */
import { forCases } from '@htkv/development/trials';
import { expect, test } from 'vitest';

import { explore } from './explore.ts';
import { hashIndexScenarios, type ScenarioName } from './hash-index-scenarios.ts';

const extents: [name: ScenarioName, preemptions: number, atLeast: number][] = [
  ['growthBegins', 3, 200_000],
  ['growthEnds', 3, 100_000],
  ['growthAgainstReplace', 3, 50_000],
  ['takeOverAsGrowthBegins', 1, 100_000],
  ['takeOverAsGrowthEnds', 1, 20_000],
  ['insertAndReplace', 3, 10_000],
];

test('each scenario holds with three threads and more preemptions', () =>
  forCases('schedules', extents, 1, ([name, preemptions, atLeast]) => {
    expect(explore(hashIndexScenarios[name]({ preemptions })).schedules, name).toBeGreaterThan(atLeast);
  }));
