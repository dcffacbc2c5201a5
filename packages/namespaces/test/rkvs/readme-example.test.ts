/** The example of the README of RKVS, line by line. */
import { existsSync } from 'node:fs';

import { StorageManager } from '@htkv/namespaces';
import { expect, test } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';
import { text } from '../storage-of.ts';

test.for(['in memory', 'on disk'])('the example of RKVS works %s', async (place) => {
  const directory = freshDirectory();
  const storage = await StorageManager.open({
    ...(place === 'on disk' && { dataDir: `${directory}/data` }),
    snapshotDir: `${directory}/snapshots`,
    managerAutosave: { intervalMs: 300_000, filename: 'full_db_snapshot.bin' },
  });
  await storage.createNamespace('my_application_data', { maxKeys: 10_000, shardCount: 4 });
  const namespace = storage.namespace('my_application_data');

  expect(await namespace.set('user:1', 'Alice')).toBeUndefined();
  expect(text(await namespace.get('user:1'))).toBe('Alice');
  expect(text(await namespace.update('user:1', 'Alicia'))).toBe('Alice');
  expect(await namespace.exists('user:1')).toBe(true);
  expect(text(await namespace.consume('user:1'))).toBe('Alicia');
  expect(await namespace.exists('user:1')).toBe(false);
  await namespace.set('user:1', 'Bob');
  await namespace.set('user:2', 'Charlie');
  await namespace.set('user:3', 'David');
  expect(await namespace.delete('user:2')).toBe(true);
  expect(await namespace.exists('user:2')).toBe(false);

  const set = await namespace.setMultiple(
    [
      ['user:1', 'Bobby'],
      ['user:4', 'Eve'],
    ],
    'bestEffort',
  );
  expect(set.totalProcessed).toBe(2);
  const got = await namespace.getMultiple(['user:1', 'non_existent_key'], 'allOrNothing');
  expect(got.data).toBeUndefined();
  expect(got.errors).toEqual([
    { key: 'non_existent_key', operation: 'get', message: 'Key not found', index: 1 },
  ]);
  const deleted = await namespace.deleteMultiple(['user:3', 'non_existent_key_2'], 'bestEffort');
  expect(deleted.errors).toHaveLength(1);

  const { shardCount } = namespace.config;
  await namespace.resizeShards(shardCount * 2);
  expect(namespace.config.shardCount).toBe(8);
  expect(text(await namespace.get('user:4'))).toBe('Eve');

  await storage.saveAll('manual_full_snapshot.bin');
  await storage.saveNamespace('my_application_data', 'my_app_snapshot.bin');
  expect(existsSync(`${directory}/snapshots/my_app_snapshot.bin`)).toBe(true);
  await storage.addNamespaceAutosaveTask({
    namespaceName: 'my_application_data',
    intervalMs: 60_000,
    filenamePattern: 'ns_{ns}_snapshot_{ts}.bin',
  });
  await storage.deleteNamespace('my_application_data');
  expect(storage.listNamespaces()).toEqual([]);
  await storage.close();
});
