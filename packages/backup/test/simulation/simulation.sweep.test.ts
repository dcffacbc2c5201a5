/**
 * Proves that whatever a flush has promised can be restored, as the store was at that time. Stores write, compact, crash, are
 * copied, lost, redeployed with and without overlap, return to old disks, and have their clocks stepped for simulated weeks, over a bucket that
 * fails, loses responses, delivers uploads late and lists badly. The seed
 * decides the events; how they interleave with compression, which runs on other threads, may differ from run to run, and change later ones.
 */
import { forSeeds } from '@htkv/development/trials';
import { test } from 'vitest';

import { World } from './world.ts';

test('a restore at any time has the commit that the model has', async () => {
  await forSeeds('continuous backup', 15, async (seed) => {
    const world = new World(seed);
    try {
      await world.run(60);
    } catch (error) {
      (error as Error).message += `\nafter: ${world.log.join(', ')}`;
      throw error;
    }
  });
});
