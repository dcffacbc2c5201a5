/** Proves that `clear` works on a full disk whose reserve has no space for a whole batch of deletes. */
import { join } from 'node:path';

import { fillDevice, whyNotMounted, withDevice } from '@htkv/development/real-device';
import { until } from '@htkv/development/real-time';
import { Resources } from '@htkv/development/resources';
import { resultOf } from '@htkv/development/results';
import type { SharedStore } from '@htkv/shared-store';
import { expect, test } from 'vitest';

import { siteAt } from './limits.ts';

const KEYS = 1100;

test.skipIf(whyNotMounted('tmpfs') !== undefined).for(['owner', 'client of a guest'] as const)(
  'the %s deletes in smaller commits',
  (location) =>
    withDevice({ kind: 'tmpfs', megabytes: 8 }, async (volume) => {
      await using resources = new Resources();
      const { db, owner } = await siteAt(location, join(volume, 'data'), false, resources.use);
      for (let id = 0; id < KEYS; id += 1) await owner.put(['k'.repeat(200), id], new Uint8Array(900));
      await until(async () => {
        const { space } = await (owner.store as SharedStore).stats();
        return space.ballastBytes >= space.ballastBytesWanted;
      });
      fillDevice(volume);
      expect(await resultOf(owner.put('large', new Uint8Array(100_000)))).toBe('STORAGE_NO_SPACE');
      expect([await db.clear(), await db.count()]).toEqual([KEYS, 0]);
    }),
);
