/** Proves that a load is whole or refused, whichever of its writes finds the device full. */
import { resultOf } from '@htkv/development/results';
import { errorCode, nodeEnvironment, SingleNodeEngine } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { FaultyFileSystem, MemoryFileSystem } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { freshDirectory } from './fresh-directory.ts';
import { storageOf } from './storage-of.ts';

const CONFIG = { dataDir: '/store', memoryBudget: 2 ** 21, workerThreads: 0, ballastBytes: 0 } as const;
/** More than the engine keeps unwritten. */
const KEYS = 200;
const VALUE = 'v'.repeat(20_000);

test('a namespace is replaced only by a whole one, with its totals', async () => {
  const snapshotDir = freshDirectory();
  const source = await storageOf({ snapshotDir });
  const saved = await source.createNamespace('app');
  for (let key = 0; key < KEYS; key += 1) await saved.set(`key ${key}`, VALUE);
  await source.saveAll('all');

  const outcomes = new Set<string>();
  for (let at = 1, hasFailed = true; hasFailed; at += 1) {
    const device = new FaultyFileSystem(new MemoryFileSystem());
    const environment = { ...nodeEnvironment(), fileSystem: device, startCommitThread: undefined };
    const store = SingleNodeEngine.openSync(CONFIG, environment);
    const storage = await StorageManager.open({ store, snapshotDir });
    await (await storage.createNamespace('app')).set('present', '');
    device.plan({ at, kinds: ['write'], code: 'ENOSPC' });
    const outcome = await storage.loadNamespace('all', 'app', { replace: true }).catch(errorCode);
    hasFailed = device.strikes > 0;
    device.heal();
    outcomes.add(outcome);
    const app = storage.namespace('app');
    const expected = outcome === 'app' ? KEYS : 1;
    expect([(await app.listKeys()).length, (await app.stats()).keyCount], `write ${at}`).toEqual([
      expected,
      expected,
    ]);
    await resultOf(storage.close());
    await resultOf(store.close());
  }
  expect(outcomes).toEqual(new Set(['app', 'STORAGE_NO_SPACE']));
});
