/** Proves that no descendant of a store continues its encrypted backup without the key, and that it can change keys. */
import { cpSync, readdirSync, rmSync } from 'node:fs';
import { verifyBackup } from '@htkv/backup';
import { freshDirectory } from '@htkv/development/fresh-directory';
import type { SingleNodeEngine } from '@htkv/engine';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, test } from 'vitest';

import { Trial } from './trial.ts';

const KEY = new Uint8Array(32).fill(1);
const OTHER_KEY = new Uint8Array(32).fill(2);

test.each<[string, (trial: Trial, original: string) => Promise<SingleNodeEngine>]>([
  ['a restored store', (trial) => trial.restore({ masterKey: KEY })],
  [
    'a store restored to a time before the key',
    (trial) => trial.restore({ at: trial.now - 10, masterKey: KEY, allowUnencrypted: true }),
  ],
  [
    'a store restored from a portable snapshot',
    async (trial, original) => {
      const dataDir = freshDirectory();
      const target = trial.open({ dataDir, follower: true });
      using snapshot = await trial.open({ dataDir: original }).takeSnapshot();
      await target.installSnapshot(snapshot);
      await target.close();
      return trial.open({ dataDir });
    },
  ],
  [
    'a copy of the directory',
    async (trial, original) => {
      const dataDir = freshDirectory();
      cpSync(original, dataDir, { recursive: true });
      return trial.open({ dataDir });
    },
  ],
  [
    'a store whose newest object is damaged',
    async (trial, dataDir) => {
      const { objects } = trial.objects;
      objects.set([...objects.keys()].at(-1)!, Uint8Array.of(0));
      return trial.open({ dataDir });
    },
  ],
])('%s uploads nothing without the key, and can change it', async (_, descend) => {
  await using trial = new Trial();
  const dataDir = freshDirectory();
  const original = trial.open({ dataDir });
  for (const masterKey of [undefined, KEY, KEY]) {
    trial.now += 5;
    await original.put('card', 'secret');
    await (await trial.start(original, { masterKey })).close();
  }
  await original.close();
  const store = await descend(trial, dataDir);
  const { writes } = trial.objects;
  for (const masterKey of [undefined, OTHER_KEY])
    await expect(trial.start(store, { masterKey })).rejects.toMatchObject({ code: 'BACKUP_WRONG_KEY' });
  expect(trial.objects.writes).toBe(writes);

  await (await trial.start(store, { masterKey: { writing: OTHER_KEY, reading: [KEY] } })).close();
  const next = await trial.restore({ masterKey: OTHER_KEY });
  await (await trial.start(next, { masterKey: OTHER_KEY })).close();
  const to = new MemoryObjects();
  await (await trial.start(next, { to })).close();
  expect(await verifyBackup({ from: to })).toMatchObject({ entries: 1 });
});

test('without its key, a store is refused at its emptied location, and warned at a new one', async () => {
  await using trial = new Trial();
  const [engine, to] = [trial.open(), freshDirectory()];
  await (await trial.start(engine, { to, masterKey: KEY })).close();
  const restored = await trial.restore({ from: to, masterKey: KEY });
  rmSync(to, { recursive: true });
  for (const store of [engine, restored]) {
    await expect(trial.start(store, { to })).rejects.toMatchObject({ code: 'BACKUP_WRONG_KEY' });
    expect(readdirSync(to)).toEqual([]);
    await (await trial.start(store, { to: freshDirectory() })).close();
    expect(trial.failures.splice(0)).toMatchObject([{ code: 'BACKUP_WRONG_KEY' }]);
  }
});
