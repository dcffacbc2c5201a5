/** Proves that wrong names, numbers and files are refused by a code that names the cause, and that nothing is lost then. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';

import { SingleNodeEngine } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { expect, test, vi } from 'vitest';

import { freshDirectory } from './fresh-directory.ts';
import { storageOf, text } from './storage-of.ts';

const snapshotDir = '/never';
const autosave = { namespaceName: 'app', intervalMs: 1_000, filenamePattern: '{ns}' };

test.for([
  ['null as options', null, 'VALIDATION_TYPE'],
  ['a number as place', { dataDir: 5 }, 'VALIDATION_TYPE'],
  ['an unknown option', { dataDir: '/never', shards: 4 }, 'VALIDATION_TYPE'],
  ['a negative limit', { dataDir: '/never', maxNamespaces: -1 }, 'VALIDATION_RANGE'],
  ['a text as limit', { dataDir: '/never', maxNamespaces: '5' }, 'VALIDATION_TYPE'],
  ['autosave without a folder', { dataDir: '/never', namespaceAutosave: [autosave] }, 'VALIDATION_TYPE'],
  ['an autosave that is none', { dataDir: '/never', snapshotDir, managerAutosave: null }, 'VALIDATION_TYPE'],
  [
    'an autosave that never pauses',
    { dataDir: '/never', snapshotDir, namespaceAutosave: [{ ...autosave, intervalMs: 0 }] },
    'VALIDATION_RANGE',
  ],
  [
    'a negative number of files',
    { dataDir: '/never', snapshotDir, namespaceAutosave: [{ ...autosave, keep: -1 }] },
    'VALIDATION_RANGE',
  ],
] as const)('a storage with %s', async ([, options, code]) => {
  await expect(StorageManager.open(options as never)).rejects.toMatchObject({ code });
});

test('a handle in place of its store', async () => {
  await using store = await SingleNodeEngine.open({ dataDir: freshDirectory(), memoryBudget: 2 ** 22 });
  await expect(StorageManager.open({ store: { store } as never })).rejects.toMatchObject({
    code: 'VALIDATION_TYPE',
    message: expect.stringContaining('db.store'),
  });
});

test('a second storage on one dataDir is not advised to use open', async () => {
  const options = { dataDir: freshDirectory() };
  await using _ = await StorageManager.open(options);
  await expect(StorageManager.open(options)).rejects.toMatchObject({
    code: 'STORAGE_LOCKED',
    message: expect.stringMatching(/this process \([^)]*\); close the other StorageManager/),
    details: { pid: process.pid },
  });
});

test('wrong namespaces', async () => {
  const storage = await storageOf();
  for (const [name, config, code] of [
    [5, {}, 'VALIDATION_TYPE'],
    [undefined, {}, 'VALIDATION_TYPE'],
    ['app', null, 'VALIDATION_TYPE'],
    ['app', { maxKeys: -1 }, 'VALIDATION_RANGE'],
    ['app', { maxKeys: 1.5 }, 'VALIDATION_RANGE'],
    ['app', { maxValueSize: Number.NaN }, 'VALIDATION_RANGE'],
    ['app', { shardCount: 257 }, 'VALIDATION_RANGE'],
    ['app', { max_keys: 5 }, 'VALIDATION_TYPE'],
  ]) {
    await expect(storage.createNamespace(name as never, config as never)).rejects.toMatchObject({ code });
  }
  expect(storage.listNamespaces()).toEqual([]);
  await expect(storage.deleteNamespace('none')).rejects.toMatchObject({ code: 'NAMESPACES_NOT_FOUND' });
  await expect(storage.saveAll('file')).rejects.toMatchObject({ code: 'NAMESPACES_NO_SNAPSHOT_DIR' });
});

test('wrong keys, values and modes change nothing', async () => {
  const app = await (await storageOf()).createNamespace('app');
  await app.set('k', 'v');
  for (const call of [
    () => app.set(5 as never, 'v'),
    () => app.set('k', undefined as never),
    () => app.set('x'.repeat(65_536), 'v'),
    () =>
      app.setMultiple(
        [
          ['k', 'w'],
          ['l', 5 as never],
        ],
        'bestEffort',
      ),
    () => app.setMultiple([['k', 'w']], 'most' as never),
    () => app.deleteMultiple(['k', null as never], 'bestEffort'),
    () => app.deleteMultiple('key', 'bestEffort'),
    () => app.consumeMultiple(5 as never, 'bestEffort'),
    () => app.getMultiple(5 as never, 'bestEffort'),
    () => app.setMultiple(['kw'] as never, 'bestEffort'),
    () => app.resizeShards(undefined as never),
    () => app.setMaxKeys(undefined as never),
    () => app.setMaxValueSize(undefined as never),
  ]) {
    await expect(call()).rejects.toMatchObject({ code: expect.stringMatching(/^VALIDATION_/) });
  }
  expect(text(await app.get('k'))).toBe('v');
  expect(await app.stats()).toEqual({ keyCount: 1, totalSize: 1 });
});

test('a snapshot of another kind is refused', async () => {
  const directory = freshDirectory();
  const storage = await storageOf({ snapshotDir: directory });
  const engine = await SingleNodeEngine.open({ dataDir: freshDirectory() });
  await engine.put('k', 'v');
  const chunks: Uint8Array[] = [];
  for await (const chunk of await engine.takeSnapshot()) chunks.push(chunk);
  await engine.close();
  writeFileSync(`${directory}/engine`, Buffer.concat(chunks));
  await expect(storage.loadNamespace('engine')).rejects.toMatchObject({
    code: 'NAMESPACES_SNAPSHOT_DAMAGED',
  });
  expect(storage.listNamespaces()).toEqual([]);
});

test('a device that is full while a snapshot is saved', async () => {
  const directory = freshDirectory();
  const storage = await storageOf({ snapshotDir: directory });
  const app = await storage.createNamespace('app');
  await app.set('k', 'v');
  await storage.saveNamespace('app', 'file');
  const before = readFileSync(`${directory}/file`);
  await app.set('k', 'other');
  const file = await open(`${directory}/file`);
  const full = Object.assign(new Error('no space left on device'), { code: 'ENOSPC' });
  const writing = vi.spyOn(Object.getPrototypeOf(file), 'write').mockRejectedValue(full);
  await file.close();
  await expect(storage.saveNamespace('app', 'file')).rejects.toMatchObject({
    code: 'NAMESPACES_SAVE_FAILED',
    cause: full,
  });
  expect(writing).toHaveBeenCalled();
  writing.mockRestore();
  expect(readdirSync(directory)).toEqual(['file']);
  expect(readFileSync(`${directory}/file`)).toEqual(before);
  expect(text(await app.get('k'))).toBe('other');
  await storage.saveNamespace('app', 'file');
});
