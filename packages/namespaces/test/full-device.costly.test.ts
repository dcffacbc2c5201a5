/** Proves that a load is whole or refused, whichever of its writes finds the device full. */
import { resultOf } from '@htkv/development/results';
import { errorCode, nodeEnvironment, SingleNodeEngine } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { FaultyFileSystem, MemoryFileSystem } from '@htkv/storage/testing';
import { expect, onTestFinished, test, vi } from 'vitest';

import { freshDirectory } from './fresh-directory.ts';
import { storageOf } from './storage-of.ts';

const ENGINE = { memoryBudget: 2 ** 21, workerThreads: 0, ballastBytes: 0 } as const;
/** More than an engine keeps unwritten. */
const KEYS = 100;
const VALUE = 'v'.repeat(20_000);

test.for([1, 2])('a namespace of %i shards is replaced only by a whole one', async (shardCount) => {
  const [dataDir, snapshotDir] = [freshDirectory(), freshDirectory()];
  const source = await storageOf({ snapshotDir });
  const saved = await source.createNamespace('app', { shardCount });
  for (let key = 0; key < KEYS; key += 1) await saved.set(`key ${key}`, VALUE);
  await source.saveAll('all');

  const open = vi.spyOn(SingleNodeEngine, 'open');
  onTestFinished(() => open.mockRestore());
  const outcomes = new Set<string | undefined>();
  for (let at = 1, hasFailed = true; hasFailed; at += 1) {
    const device = new FaultyFileSystem(new MemoryFileSystem());
    const environment = { ...nodeEnvironment(), fileSystem: device, startCommitThread: undefined };
    open.mockImplementation((config) => Promise.resolve(SingleNodeEngine.openSync(config, environment)));
    const storage = await StorageManager.open({ dataDir, snapshotDir, engine: ENGINE });
    await (await storage.createNamespace('app', { shardCount })).set('present', '');
    device.plan({ at, kinds: ['write'], code: 'ENOSPC' });
    const outcome = await storage.loadNamespace('all', 'app', { replace: true }).catch(errorCode);
    hasFailed = device.strikes > 0;
    device.heal();
    outcomes.add(outcome);
    const app = storage.namespace('app');
    const expected = outcome === 'app' ? KEYS : 1;
    expect(await app.listKeys(), `write ${at}`).toHaveLength(expected);
    expect(await app.stats(), `write ${at}`).toMatchObject({ keyCount: expected });
    await resultOf(storage.close());
    await using reopened = await StorageManager.open({ dataDir, snapshotDir, engine: ENGINE });
    expect(await reopened.listUnnamedNamespaces(), `write ${at}`).toEqual([]);
  }
  expect(outcomes).toEqual(new Set(['app', 'STORAGE_NO_SPACE']));
});
