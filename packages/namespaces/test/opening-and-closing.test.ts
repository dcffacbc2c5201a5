/** Proves that opening and closing a storage lose nothing, whatever its folder lacks and whatever is under way. */
import { mkdirSync, readdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';

import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { freshDirectory } from './fresh-directory.ts';
import { storageOf, text } from './storage-of.ts';

const entries = Array.from({ length: 40 }, (_, index) => [`${index}`, 'v'] as const);

test('a folder without its first engine is refused, and the others keep their keys', async () => {
  const [dataDir, away] = [freshDirectory(), freshDirectory()];
  const first = await storageOf({ dataDir });
  await (await first.createNamespace('app')).setMultiple(entries, 'allOrNothing');
  await first.close();
  renameSync(`${dataDir}/0`, `${away}/0`);
  await expect(storageOf({ dataDir })).rejects.toMatchObject({ code: 'STORAGE_NOT_FOUND' });
  // Like a volume that is not mounted.
  mkdirSync(`${dataDir}/0`);
  await expect(storageOf({ dataDir })).rejects.toMatchObject({ code: 'STORAGE_NOT_FOUND' });
  rmSync(`${dataDir}/0`, { recursive: true });
  renameSync(`${away}/0`, `${dataDir}/0`);
  expect(await (await storageOf({ dataDir })).namespace('app').listKeys()).toHaveLength(40);
});

test('an engine that could not be opened is tried again', async () => {
  const dataDir = freshDirectory();
  const storage = await storageOf({ dataDir });
  writeFileSync(`${dataDir}/1`, '');
  await expect(storage.createNamespace('app')).rejects.toMatchObject({ code: 'STORAGE_IO' });
  rmSync(`${dataDir}/1`);
  await storage.createNamespace('app');
  await storage.deleteNamespace('app');
  await storage.close();
});

test('a name that begins with a byte order mark stays another name', async () => {
  const dataDir = freshDirectory();
  const names = ['app', '\uFEFFapp'];
  const first = await storageOf({ dataDir });
  for (const name of names) await (await first.createNamespace(name)).set('name', name.length.toString());
  await first.close();
  const second = await storageOf({ dataDir });
  expect(second.listNamespaces()).toEqual(names);
  expect(text(await second.namespace('app').get('name'))).toBe('3');
});

test('close waits for a save that is under way', async () => {
  const snapshotDir = freshDirectory();
  const first = await storageOf({ snapshotDir });
  await (await first.createNamespace('app')).setMultiple(entries, 'allOrNothing');
  await Promise.all([first.saveAll('all'), first.close()]);
  const second = await storageOf({ snapshotDir });
  await second.loadAll('all');
  expect((await second.namespace('app').stats()).keyCount).toBe(40);
});

test('opening, reading the totals and closing write nothing', async () => {
  await using store = await SingleNodeEngine.open({ dataDir: freshDirectory(), workerThreads: 0 });
  const crashed = await storageOf({ store });
  await (await crashed.createNamespace('app')).setMultiple(entries, 'allOrNothing');
  const sequence = store.latestSequence();
  const storage = await storageOf({ store });
  expect(await storage.stats()).toEqual({ app: { keyCount: 40, totalSize: 40 } });
  await storage.close();
  expect(store.latestSequence()).toBe(sequence);
});

test('the directory of a store is refused, and the store still opens', async () => {
  const dataDir = freshDirectory();
  const engine = await SingleNodeEngine.open({ dataDir });
  await engine.put('key', 'value');
  await engine.close();
  await expect(storageOf({ dataDir })).rejects.toMatchObject({ code: 'STORAGE_FOREIGN_FILE' });
  await using again = await SingleNodeEngine.open({ dataDir });
  expect(again.getString('key')).toBe('value');
});

test.runIf(process.platform !== 'win32')('new shards are created in the folder that was opened', async () => {
  const [first, other, dataDir] = [freshDirectory(), freshDirectory(), `${freshDirectory()}/current`];
  symlinkSync(first, dataDir);
  const storage = await storageOf({ dataDir });
  rmSync(dataDir);
  symlinkSync(other, dataDir);
  await storage.createNamespace('app', { shardCount: 2 });
  expect([readdirSync(first), readdirSync(other)]).toEqual([['0', '1'], []]);
});
