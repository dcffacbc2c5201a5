/** Proves that a storage without a directory is private, and that its autosave carries the data over a restart. */
import { mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { until } from '@htkv/development/real-time';
import { StorageManager } from '@htkv/namespaces';
import { expect, test, vi } from 'vitest';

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

test('a dataDir among the options of the engines is refused', async () => {
  await expect(StorageManager.open({ engine: { dataDir: 'data' } as object })).rejects.toThrow(
    'move it out of engine',
  );
});

test('one storage at a time uses an autosave file, and versions increase from one to the next', async () => {
  using now = vi.spyOn(Date, 'now').mockReturnValue(1e12);
  const options = { snapshotDir: freshDirectory(), managerAutosave };
  const first = await StorageManager.open(options);
  const { store } = await first.createNamespace('app');
  for (let count = 0; count < 20; count += 1) await store.put('a', '');
  const { version } = (await store.getEntry('a'))!;
  await expect(StorageManager.open(options)).rejects.toMatchObject({
    code: 'STORAGE_LOCKED',
    message: expect.stringContaining('close the other StorageManager'),
  });
  await first.stopManagerAutosave();
  await first.close();

  now.mockReturnValue(1e12 + 1);
  await using second = await StorageManager.open(options);
  expect((await second.namespace('app').store.getEntry('a'))!.version).toBeGreaterThan(version);
});

test('an unusable directory fails open', async () => {
  const snapshotDir = join(freshDirectory(), 'file');
  writeFileSync(snapshotDir, '');
  await expect(StorageManager.open({ snapshotDir, managerAutosave })).rejects.toMatchObject({
    code: 'NAMESPACES_SAVE_FAILED',
  });
});

test('a failed save is reported, and close can be retried', async () => {
  using warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  const options = { snapshotDir: freshDirectory(), managerAutosave: { ...managerAutosave, intervalMs: 1 } };
  const obstacle = join(options.snapshotDir, 'all.bin');
  const first = await StorageManager.open(options);
  mkdirSync(obstacle);
  await (await first.createNamespace('app')).set('a', '1');
  await until(() => warn.mock.calls.some(([message]) => String(message).startsWith('autosave failed')));
  await expect(first.close()).rejects.toMatchObject({ code: 'NAMESPACES_SAVE_FAILED' });
  rmdirSync(obstacle);
  await first.close();

  await using second = await StorageManager.open(options);
  expect(text(await second.namespace('app').get('a'))).toBe('1');
});
