/** Proves that a namespace whose totals are due for a count still deletes, and reports them, on a full device. */
import { rejectionOf } from '@htkv/development/results';
import { nodeEnvironment, SingleNodeEngine } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { MemoryFileSystem } from '@htkv/storage/testing';
import { expect, onTestFinished, test, vi } from 'vitest';

import { freshDirectory } from './fresh-directory.ts';

const ENGINE = { memoryBudget: 2 ** 21, workerThreads: 0, maxSegmentSize: 2 ** 19 } as const;

test.for([0, 1000])('four shards with maxKeys %i', async (maxKeys) => {
  const disk = new MemoryFileSystem(4096);
  const environment = { ...nodeEnvironment(), fileSystem: disk, startCommitThread: undefined };
  const open = vi.spyOn(SingleNodeEngine, 'open');
  onTestFinished(() => open.mockRestore());
  open.mockImplementation((config) => Promise.resolve(SingleNodeEngine.openSync(config, environment)));
  const dataDir = freshDirectory();
  const storage = await StorageManager.open({ dataDir, engine: ENGINE });
  const app = await storage.createNamespace('app', { shardCount: 4, maxKeys });
  const keys = Array.from({ length: 100 }, (_, key) => `key ${key}`);
  await app.setMultiple(
    keys.map((key) => [key, 'v']),
    'allOrNothing',
  );
  disk.capacity = disk.usedBytes;
  for (let key = 0; key < 30; key += 1)
    expect(await rejectionOf(app.set(`large ${key}`, 'v'.repeat(8000)))).toBe('STORAGE_NO_SPACE');

  expect(await app.stats()).toEqual({ keyCount: 100, totalSize: 100 });
  for (const key of keys.slice(0, 10)) expect(await app.delete(key)).toBe(true);
  expect(await app.store.clear({ prefix: 'key 1' })).toBe(10);
  expect(await app.stats()).toEqual({ keyCount: 80, totalSize: 80 });
  await storage.close();

  disk.capacity = Infinity;
  await using reopened = await StorageManager.open({ dataDir, engine: ENGINE });
  await reopened.namespace('app').set('new', 'v');
  expect(await reopened.namespace('app').stats()).toEqual({ keyCount: 81, totalSize: 81 });
});
