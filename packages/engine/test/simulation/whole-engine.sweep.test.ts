/**
 * Proves that an engine as it runs in production keeps every acknowledged write, and stays within its bounds, through
 * crashes in series, stalls of the commit thread and of syncs, lost messages, full devices and indexes, and jumps of
 * the clock by days. Everything follows from the seed; `live.ts` runs a life, and `checks.ts` and `bounds.ts` say what must hold.
 */
import { forSeeds, IS_FULL_SCALE } from '@htkv/development/trials';
import { describe, expect, test } from 'vitest';

import { live } from './live.ts';

const LIVES = 150;
/** In a single test, the lives would come close to the timeout that detects a hang. */
const PARTS = [1, 2, 3];
const LIVES_WITH_EVICTIONS = 40;
const LIVES_ON = { windows: 30, macos: 10 };
/** What the lives of every run must meet. */
const COMMON = [
  'kills',
  'power failures',
  'crashes while opening',
  'writes lost in crashes',
  'jobs of the commit thread',
  'waits that timed out',
  'syncs out of order',
  'rests',
  'crash images checked',
  'steps with copies in the read cache',
];

test('a store that has used all of its segments finds its way out', async () => {
  await forSeeds('life of a full store', 1, (seed) => live(seed, new Map(), 'fills segments'));
});

test.for(['evicts keys', 'evicts ordered keys'] as const)(
  'an engine whose index %s agrees with its model',
  async (kind) => {
    const met = new Map<string, number>();
    const hasEvicted = (): boolean => met.has('steps with evicted keys');
    await forSeeds(`life that ${kind}`, LIVES_WITH_EVICTIONS, (seed) => live(seed, met, kind), hasEvicted);
    expect(met.get('steps with evicted keys')).toBeGreaterThan(0);
  },
);

test.for(['windows', 'macos'] as const)(
  'an engine agrees with its model on the files of %s',
  async (system) => {
    const met = new Map<string, number>();
    await forSeeds(`life on ${system}`, LIVES_ON[system], (seed) => live(seed, met, system));
    expect(met.size).toBeGreaterThan(0);
  },
);

describe('an engine agrees with its model after every step of a life', () => {
  const met = new Map<string, number>();
  const missed = (): string[] => COMMON.filter((what) => (met.get(what) ?? 0) === 0);

  test.for(PARTS)('part %i', async (part) => {
    const isCovered = (): boolean => missed().length === 0;
    await forSeeds(`life in part ${part}`, LIVES / PARTS.length, (seed) => live(seed, met), isCovered);
    if (part < PARTS.length) return;
    expect(missed()).toEqual([]);
    if (IS_FULL_SCALE) expect(met.get('steps with digests')).toBeGreaterThan(0);
  });
});
