/** Directories of `open` and their continuous backups, after deployments that went wrong. */
import assert from 'node:assert/strict';
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { open } from 'hightower-kv';
import { listBackups, restoreBackup } from 'hightower-kv/backup';

import { skip } from '../../../21aa9dc/data/clock.mjs';
import { QUIET, text } from '../../../5900646/data/contents.mjs';
import { loadObjects, namesIn, saveObjects } from '../../../5ecbe38f/data/objects.mjs';
import { takeSharedImage } from '../../../5ecbe38f/data/sets/database.mjs';
import { freshFolder, includes, until } from '../../lib/earlier.mjs';

const [MINUTE, HOUR] = [60_000, 3_600_000];

// These deployments cause warnings on purpose.
process.removeAllListeners('warning');

const openWith = (dataDir, to, options) => open(dataDir, { ...QUIET, ...options, backup: { to, keepMs: Infinity } });

/** One run of a service, which appends `name` to a list. Resolves with the list. */
async function deploy(name, to, dataDir = freshFolder()) {
  skip(10 * MINUTE);
  await using db = await openWith(dataDir, to);
  return await db.update('runs', (runs = []) => [...runs, name]);
}

function copyOf(dataDir) {
  const copy = freshFolder();
  takeSharedImage(dataDir, copy);
  return copy;
}

export const sets = {
  'left-location': {
    about: 'a directory that left its backup location and shipped to another; the first location as it was left, and after another directory had continued there',
    async write(folder, work) {
      const [dataDir, home] = [join(work, 'store'), freshFolder()];
      await deploy('at home', home, dataDir);
      saveObjects(home, join(folder, 'left'));
      await deploy('on another host', home);
      saveObjects(home, join(folder, 'continued'));
      await deploy('elsewhere', freshFolder(), dataDir);
      takeSharedImage(work, folder);
      await using db = await open(dataDir, QUIET);
      includes(JSON.parse(text(await db.store.system('backup').get('shipped'))).note, { departures: [Object] });
      return {};
    },
    async check(folder) {
      const [left, continued] = ['left', 'continued'].map((name) => loadObjects(join(folder, name)));
      // Only the departure shows that the directory, whose timeline is the newest, lacks the other host's write.
      await assert.rejects(deploy('outdated', continued, copyOf(join(folder, 'store'))), { code: 'BACKUP_OUTDATED' });
      assert.deepEqual(await deploy('restored', continued), ['at home', 'on another host', 'restored']);

      await deploy('back', left, join(folder, 'store'));
      assert.deepEqual(await deploy('restored', left), ['at home', 'elsewhere', 'back', 'restored']);
    },
  },

  'failed-rollout': {
    about: 'a timeline that continued after a fork whose only commits are the catalog of an empty collection and the receipt of a guest',
    async write(folder, work) {
      await using original = await openWith(freshFolder(), work);
      await original.put('runs', ['first']);
      await until(async () => (await original.stats()).backup.lagMs === 0);
      skip(MINUTE);
      {
        const dataDir = freshFolder();
        await using owner = await openWith(dataDir, work);
        await using guest = await openWith(dataDir, work, { timeoutMs: HOUR });
        await guest.collection('users', { key: ({ id }) => id, indexes: { email: ({ email }) => email } });
      }
      skip(MINUTE);
      await original.put('runs', ['first', 'after the rollout']);
      await original.close();
      const [, { line }] = await listBackups({ from: work });
      assert.ok(namesIn(work).some((name) => name.startsWith(line) && /0{11}[1-9]-\d+-000000/.test(name)), namesIn(work).join('\n'));
      saveObjects(work, folder);
      return {};
    },
    async check(folder) {
      assert.deepEqual(await deploy('restored', loadObjects(folder)), ['first', 'after the rollout', 'restored']);
    },
  },

  'behind-backup': {
    about: 'a directory that lacks a write of its backup, and the replacement that catching up builds for it',
    async write(folder, work) {
      const [dataDir, to] = [join(work, 'store'), freshFolder()];
      await deploy('first', to, dataDir);
      await deploy('on another host', to);
      await restoreBackup({ from: to, dataDir: join(work, 'built') });
      takeSharedImage(work, folder);
      saveObjects(to, folder);
      return {};
    },
    async check(folder) {
      const killed = copyOf(join(folder, 'store'));
      // What a kill leaves just before the files are exchanged. The archives leave out names that begin with a dot.
      mkdirSync(join(killed, '.replacement'));
      renameSync(join(folder, 'built'), join(killed, '.replacement', 'built'));
      writeFileSync(join(killed, 'UNFINISHED'), '');
      for (const dataDir of [join(folder, 'store'), killed]) {
        assert.deepEqual(await deploy('back', loadObjects(folder, freshFolder()), dataDir), ['first', 'on another host', 'back']);
      }
    },
  },
};
