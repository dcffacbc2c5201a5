/**
 * Proves that damage costs only what was damaged, and that reads, the check, backups and salvage report all of it. The stores
 * are those that lives of the simulation leave, with their crashes, compactions and checkpoints.
 */
import { HARMS } from '@htkv/development/damage';
import { forSeeds, IS_FULL_SCALE } from '@htkv/development/trials';
import { expect, test } from 'vitest';

import { COPIES } from './damaged-copies.ts';
import { live } from './live.ts';

const LIVES = 20;
const LIVES_WITH_EVICTIONS = 4;
const COMMON = [
  ...HARMS,
  'writable in spite of damage',
  'read-only over damage',
  'damaged keys replaced',
  'keys reported as lost',
  'keys reported as split',
];

test('every key of a damaged store has its right value, or is reported', async () => {
  const met = new Map<string, number>();
  const lives = await forSeeds('damaged life', LIVES, (seed) => live(seed, met, 'usual', 'is damaged'));
  // The cases that the model skips must stay a minority.
  expect(met.get('copies checked') ?? 0).toBeGreaterThanOrEqual(lives < LIVES ? 0 : (lives * COPIES) / 2);
  expect(COMMON.filter((what) => IS_FULL_SCALE && !met.has(what))).toEqual([]);
});

test.for(['evicts keys', 'evicts ordered keys'] as const)('that holds if its index %s', async (kind) => {
  await forSeeds(`damaged life that ${kind}`, LIVES_WITH_EVICTIONS, (seed) =>
    live(seed, new Map(), kind, 'is damaged'),
  );
});
