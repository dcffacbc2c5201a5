/**
 * Proves that a checkpoint and the ballast become durable in the background, that they count only then, and
 * that a sync that fails so late does no harm.
 */
import { utf8 } from '@htkv/base';
import type { LogStore } from '@htkv/storage/internal';
import { SeededRandom } from '@htkv/storage/testing';
import { beforeEach, expect, test } from 'vitest';

import { systemError } from '../../src/fs/system-error.ts';
import { LateSyncs } from '../fs/late-syncs.ts';
import { DIRECTORY, openTrialStore } from '../trial-store.ts';

let disk: LateSyncs;
let store: LogStore;

function put(version: number): void {
  const value = new Uint8Array(500);
  store.apply([{ type: 'set', key: utf8(`key ${version}`), value, version, timestamp: 0 }]);
}

function checkpoints(): string[] {
  return disk.list(DIRECTORY).filter((name) => name.startsWith('checkpoint-'));
}

beforeEach(() => {
  disk = new LateSyncs();
  store = openTrialStore({ fileSystem: disk, ballastBytes: 2 ** 20 });
  for (let version = 1; version <= 50; version += 1) put(version);
  store.commit(true);
  disk.direct.length = 0;
});

test('no step of a checkpoint waits for its file, and none continues before it is durable', async () => {
  const run = store.beginCheckpoint();
  let waits = 0;
  for (let hasEnded = false; !hasEnded;) {
    const result = run.stepSoon();
    if (typeof result !== 'boolean') {
      waits += 1;
      expect(run.result).toBeUndefined();
      // The power may fail now.
      const survivor = openTrialStore({
        fileSystem: disk.crashed({ random: new SeededRandom('late'), keep: 'none' }),
      });
      expect(survivor.report.checkpointId).toBe(0);
      expect(survivor.liveKeys(0)).toBe(50);
      disk.land();
    }
    hasEnded = await result;
  }
  // For its file, for the ordered index beside it, and for the manifest that lists it.
  expect(waits).toBe(3);
  expect(disk.direct.filter((path) => /checkpoint-|manifest-/.test(path))).toEqual([]);
  const survivor = openTrialStore({
    fileSystem: disk.crashed({ random: new SeededRandom('late'), keep: 'none' }),
  });
  expect(survivor.report).toMatchObject({ checkpointId: run.result?.checkpointId, checkpointKeys: 50 });
});

test('a checkpoint whose sync fails late is abandoned, and the store stays usable', async () => {
  const run = store.beginCheckpoint();
  let result = run.stepSoon();
  while (typeof result === 'boolean') result = run.stepSoon();
  disk.land(systemError('EIO', 'fdatasync', DIRECTORY));
  await expect(result).rejects.toMatchObject({ code: 'STORAGE_IO' });
  expect(checkpoints()).toEqual([]);
  put(51);
  store.commit(true);
  const next = store.beginCheckpoint();
  while (!next.step());
  expect(checkpoints()).toHaveLength(1);
});

test('a step that is taken with syncs of its own leaves none behind', () => {
  const run = store.beginCheckpoint();
  while (!run.step());
  expect(disk.late).toEqual([]);
});

test('the ballast counts what is durable, unless it was lent meanwhile', async () => {
  const { space } = store;
  const grow = (): boolean | Promise<boolean> =>
    store.withLock(() => space.growSoon((step) => store.withLock(step)));
  const before = store.stats().space.ballastBytes;
  const first = grow();
  expect(store.stats().space.ballastBytes).toBe(before);
  disk.land();
  expect(await first).toBe(true);
  expect(store.stats().space.ballastBytes).toBeGreaterThan(before);

  for (let version = 51; version <= 400; version += 1) put(version);
  store.commit(true);
  const second = grow();
  disk.capacity = disk.usedBytes;
  store.withLock(() => space.lend(4096));
  const { ballastBytes } = store.stats().space;
  disk.land();
  expect(await second).toBe(true);
  expect(store.stats().space.ballastBytes).toBe(ballastBytes);
});
