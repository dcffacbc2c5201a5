/** Proves that a program can restore a backup file. The tests of `htkvctl restore` cover each kind of file. */
import { existsSync, truncateSync } from 'node:fs';
import { join } from 'node:path';

import { restoreFile } from '@htkv/backup';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { expect, test } from 'vitest';

import { stateOf, Trial } from './trial.ts';

test('a file is restored completely or not at all', async () => {
  await using trial = new Trial();
  const engine = trial.open();
  await engine.put('key', 'value');
  const [file, dataDir] = [join(freshDirectory(), 'kv.backup'), freshDirectory()];
  const { bytes } = await engine.backup(file);
  expect(await restoreFile({ file, dataDir })).toMatchObject({ entries: 1, warnings: [] });
  expect(await stateOf(trial.open({ dataDir }))).toBe(await stateOf(engine));
  await expect(restoreFile({ file, dataDir })).rejects.toMatchObject({ code: 'BACKUP_TARGET_TAKEN' });

  const options = { file, dataDir: join(freshDirectory(), 'new') };
  const stop = new AbortController();
  const aborted = restoreFile({ ...options, signal: stop.signal });
  stop.abort();
  await expect(aborted).rejects.toBe(stop.signal.reason);
  await expect(restoreFile({ ...options, file: `${file}.absent` })).rejects.toMatchObject({
    code: 'STORAGE_IO',
  });
  truncateSync(file, bytes - 1);
  await expect(restoreFile(options)).rejects.toMatchObject({ code: 'BACKUP_DAMAGED' });
  expect(existsSync(options.dataDir)).toBe(false);
});

test('the users and API keys of views are counted', async () => {
  await using trial = new Trial();
  const engine = trial.open();
  const records = ['secret', 'user/usr-1', 'user/usr-2', 'apikey/key-1'].map((name) => `shop/auth/${name}`);
  await engine.putMany([...records, 'own/auth/user/usr-1'].map((key) => [key, '']));
  const file = join(freshDirectory(), 'kv.backup');
  await engine.backup(file);
  expect(await restoreFile({ file, dataDir: freshDirectory() })).toMatchObject({ users: 2, apiKeys: 1 });
});
