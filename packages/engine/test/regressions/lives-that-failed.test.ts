/** Repeats lives of the simulations that each found a fault. */
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { live } from '../simulation/live.ts';
import { WatchLife } from '../watch/watch-life.ts';

test('files that opening on a full device had to leave go with the first write', async () => {
  await expect(live('life af6432ad1173 116', new Map())).resolves.toBeUndefined();
});

test('a flush reports no loss for the deletion of an absent key after a rolled-back write', async () => {
  const seed = 'life with evictions 48a7da33800e-2026-12-29 10';
  await expect(live(seed, new Map(), 'evicts keys')).resolves.toBeUndefined();
});

test('the position of a watch passes a write that became durable after the watch began', async () => {
  await expect(new WatchLife(new SeededRandom('watch af6432ad1173 12')).live(200)).resolves.toBeUndefined();
});

test('the position of a watch does not pass a rolled-back sequence that a crash frees', async () => {
  const life = new WatchLife(new SeededRandom('watch af343f66b2ec-2026-12-26 75'));
  await expect(life.live(250)).resolves.toBeUndefined();
});
