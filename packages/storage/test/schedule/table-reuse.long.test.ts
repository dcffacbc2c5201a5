/** Proves what `table-reuse.costly.test.ts` proves, with more threads and preemptions. */
import { forCases } from '@htkv/development/trials';
import { expect, test } from 'vitest';

import { explore } from './explore.ts';
import { readersBesideReuse, takeOverOfReuse, tinyIndex } from './table-reuse-scenarios.ts';

const Index = await tinyIndex();

const extents = [
  { scenario: readersBesideReuse(Index, { threads: 3, preemptions: 2 }), atLeast: 40_000 },
  { scenario: takeOverOfReuse(Index, { threads: 2, preemptions: 1 }), atLeast: 80_000 },
];

test('three threads with up to two preemptions, and two of which one may die, with one', () =>
  forCases('schedules', extents, 1, ({ scenario, atLeast }) => {
    expect(explore(scenario).schedules).toBeGreaterThan(atLeast);
  }));
