/** Proves on a real file system of a few megabytes what `blocks.costly.test.ts` proves on a simulated one. It takes root to mount it. */
import { cpSync, readdirSync, statSync } from 'node:fs';

import { fillDevice, whyNotMounted, withDevice } from '@htkv/development/real-device';
import { until } from '@htkv/development/real-time';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { fillAndEmpty } from './real-device.ts';

const reason = whyNotMounted('tmpfs');

test.skipIf(reason !== undefined).for([
  [1000, 1],
  [300_000, 1],
] as const)(`tmpfs of 16 MB, values of %i bytes ${reason ?? ''}`, async ([valueBytes, batch]) => {
  const result = await withDevice({ kind: 'tmpfs', megabytes: 16 }, (directory) =>
    fillAndEmpty(`${directory}/store`, valueBytes, batch),
  );
  expect(result).toMatchObject({ refused: [], found: result.expected });
  expect(result.entries * valueBytes).toBeGreaterThan(11 * 2 ** 20);
  expect(result.deleted).toBeLessThan(result.entries / 2);
});

test.skipIf(reason !== undefined)(
  'a store restarts and deletes while another program takes all space',
  async () => {
    await withDevice({ kind: 'tmpfs', megabytes: 32 }, async (directory) => {
      const first = await SingleNodeEngine.open({ dataDir: `${directory}/first` });
      await first.putMany(Array.from({ length: 4000 }, (_, index) => [`key ${index}`, 'v'.repeat(500)]));
      // Proves the batch durable, so that recovery has little to write again.
      await first.put('key 499', 'last');
      await until(() => first.stats().space.ballastBytes >= first.stats().space.ballastBytesWanted);
      // What a kill leaves, the lock's file included.
      const dataDir = `${directory}/killed`;
      cpSync(`${directory}/first`, dataDir, { recursive: true });
      await first.close();
      for (let restarts = 0; restarts < 3; restarts += 1) {
        fillDevice(directory);
        const engine = await SingleNodeEngine.open({ dataDir });
        fillDevice(directory);
        expect([await engine.delete(`key ${restarts}`), engine.size]).toEqual(['removed', 3999 - restarts]);
        await engine.close();
      }
    });
  },
);

test.skipIf(reason !== undefined)('restarts beside such a program do not use up the ballast', async () => {
  await withDevice({ kind: 'tmpfs', megabytes: 8 }, async (directory) => {
    const config = { dataDir: `${directory}/store`, memoryBudget: 2 ** 20, workerThreads: 0 };
    await (await SingleNodeEngine.open(config)).close();
    const sizes: number[] = [];
    for (let restarts = 0; restarts < 5; restarts += 1) {
      fillDevice(directory);
      await (await SingleNodeEngine.open(config)).close();
      sizes.push(statSync(`${config.dataDir}/BALLAST`).size);
    }
    expect(new Set(sizes).size).toBe(1);
  });
});

test.skipIf(reason !== undefined)('opening that finds no space leaves no file', async () => {
  await withDevice({ kind: 'tmpfs', megabytes: 8 }, async (directory) => {
    const config = { dataDir: `${directory}/store`, ballastBytes: 0 };
    await (await SingleNodeEngine.open(config)).close();
    fillDevice(directory);
    const before = readdirSync(config.dataDir);
    await expect(SingleNodeEngine.open(config)).rejects.toMatchObject({ code: 'STORAGE_NO_SPACE' });
    expect(readdirSync(config.dataDir)).toEqual(before);
  });
});
