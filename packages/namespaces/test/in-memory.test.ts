/** Proves that a storage without a directory is private, and that its autosave carries the data over a restart. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { StorageManager } from '@htkv/namespaces';
import { expect, test } from 'vitest';

import { freshDirectory } from './fresh-directory.ts';
import { text } from './storage-of.ts';

const managerAutosave = { intervalMs: 3_600_000, filename: 'all.bin' };

test('each storage is new', async () => {
  await using one = await StorageManager.open();
  await one.createNamespace('app');
  await using other = await StorageManager.open({});
  expect([one.listNamespaces(), other.listNamespaces()]).toEqual([['app'], []]);
});

test.for(['dataDir', 'store'])('an undefined %s is refused', async (name) => {
  await expect(StorageManager.open({ [name]: undefined })).rejects.toThrow(`${name} is undefined`);
});

test('close saves the autosave file, with writes in flight, and open loads it', async () => {
  const options = { snapshotDir: freshDirectory(), managerAutosave };
  const first = await StorageManager.open(options);
  const app = await first.createNamespace('app', { maxKeys: 5, shardCount: 3 });
  await first.createNamespace('deleted');
  await first.deleteNamespace('deleted');
  await Promise.all([app.set('a', '1'), app.set('a', '2'), first.close()]);

  await using second = await StorageManager.open(options);
  expect(second.listNamespaces()).toEqual(['app']);
  expect(second.namespace('app').config).toMatchObject({ maxKeys: 5, shardCount: 3 });
  expect(text(await second.namespace('app').get('a'))).toBe('2');
});

test('a damaged autosave file fails open, and is not replaced', async () => {
  const snapshotDir = freshDirectory();
  writeFileSync(join(snapshotDir, 'all.bin'), 'damaged');
  await expect(StorageManager.open({ snapshotDir, managerAutosave })).rejects.toMatchObject({
    code: 'NAMESPACES_SNAPSHOT_DAMAGED',
  });
  expect(readFileSync(join(snapshotDir, 'all.bin'), 'utf8')).toBe('damaged');
});
