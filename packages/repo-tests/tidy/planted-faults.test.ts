/** Proves that each planted fault still fits the sources, and names tests of the default run. */
import { expect, test } from 'vitest';

import { edited, plantedFaults } from '../planted/faults.ts';
import { read } from './repository.ts';

const faults = plantedFaults();

test('each fault has a name of its own', () => {
  expect(faults.length).toBeGreaterThan(20);
  expect(new Set(faults.map(({ name }) => name)).size).toBe(faults.length);
});

test.for(faults)('$name', ({ edits, tests }) => {
  for (const edit of edits) expect(edited(read(edit.file), edit)).not.toBe(read(edit.file));
  expect(tests.length).toBeGreaterThan(0);
  for (const path of tests)
    expect([path.endsWith('.long.test.ts'), read(path) === '']).toEqual([false, false]);
});
