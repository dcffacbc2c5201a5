/** Proves that settings which are changed at the same time, or while keys move, are all kept, and that closing ends everything. */
import { StorageManager } from '@htkv/namespaces';
import { expect, test } from 'vitest';

import { freshDirectory } from './fresh-directory.ts';
import { storageOf } from './storage-of.ts';

const ENTRIES = Array.from({ length: 3_000 }, (_, index) => [`key ${index}`, 'x'] as const);

test('a limit that is set while keys move is kept', async () => {
  const dataDir = freshDirectory();
  const storage = await StorageManager.open({ dataDir });
  const namespace = await storage.createNamespace('app', { shardCount: 1 });
  await Promise.all([
    namespace.resizeShards(3),
    namespace.setMaxKeys(7),
    namespace.setMaxValueSize(9),
    expect(namespace.updateConfig({ maxKeys: -1 })).rejects.toThrow(RangeError),
  ]);
  const expected = { maxKeys: 7, maxValueSize: 9, shardCount: 3 };
  expect(namespace.config).toEqual(expected);
  await storage.close();
  const again = await storageOf({ dataDir });
  expect(again.namespace('app').config).toEqual(expected);
});

test('totals that only commits with receipts have written move with the keys', async () => {
  const namespace = await (await storageOf()).createNamespace('app', { shardCount: 1 });
  const receipt = { system: 'trial', key: 'once', describe: () => 'done' };
  await namespace.store.commit([{ type: 'set', key: 'k', value: 'v' }], { receipt });
  await namespace.resizeShards(7);
  expect(await namespace.stats()).toEqual({ keyCount: 1, totalSize: 1 });
});

test('a namespace that is deleted while its keys move stays deleted', async () => {
  const dataDir = freshDirectory();
  const storage = await StorageManager.open({ dataDir });
  const namespace = await storage.createNamespace('app', { shardCount: 1 });
  await namespace.setMultiple(ENTRIES, 'bestEffort');
  const resizing = namespace.resizeShards(3);
  await Promise.all([expect(resizing).rejects.toBeInstanceOf(Error), storage.deleteNamespace('app')]);
  await storage.close();
  expect((await storageOf({ dataDir })).listNamespaces()).toEqual([]);
});

test('a storage that was closed while keys moved has the new number of shards', async () => {
  const dataDir = freshDirectory();
  const storage = await StorageManager.open({ dataDir });
  const namespace = await storage.createNamespace('app', { shardCount: 1 });
  await namespace.setMultiple(ENTRIES, 'bestEffort');
  const resizing = namespace.resizeShards(3);
  while (namespace.config.shardCount < 3) await namespace.setMaxKeys(0);
  await Promise.allSettled([resizing, storage.close()]);
  const again = (await storageOf({ dataDir })).namespace('app');
  expect([again.config.shardCount, (await again.stats()).keyCount]).toEqual([3, ENTRIES.length]);
});

test('of two calls of close, both resolve when the engines are closed', async () => {
  const dataDir = freshDirectory();
  const storage = await StorageManager.open({ dataDir });
  await (await storage.createNamespace('app')).set('k', 'v');
  const first = storage.close();
  await storage.close();
  expect((await storageOf({ dataDir })).listNamespaces()).toEqual(['app']);
  await first;
});
