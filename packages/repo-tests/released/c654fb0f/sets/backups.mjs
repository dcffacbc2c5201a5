/** Directories of `open` and their continuous backups, after deployments that went wrong. */
import assert from 'node:assert/strict';
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { open } from 'hightower-kv';

import { takeSharedImage } from '../../5ecbe38f/sets/database.mjs';
import { freshFolder } from '../../lib/checks.mjs';
import { skip } from '../../lib/clock.mjs';
import { QUIET } from '../../lib/contents.mjs';
import { loadObjects } from '../../lib/objects.mjs';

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
    async check(folder) {
      assert.deepEqual(await deploy('restored', loadObjects(folder)), ['first', 'after the rollout', 'restored']);
    },
  },

  'behind-backup': {
    about: 'a directory that lacks a write of its backup, and the replacement that catching up builds for it',
    async check(folder) {
      const killed = copyOf(join(folder, 'store'));
      // What a kill leaves just before the files are exchanged. The archives leave out names that begin with a dot.
      mkdirSync(join(killed, '.replacement'));
      renameSync(join(folder, 'built'), join(killed, '.replacement', 'built'));
      writeFileSync(join(killed, 'UNFINISHED'), '');
      await assert.rejects(deploy('back', loadObjects(folder, freshFolder()), join(folder, 'store')), { code: 'BACKUP_OUTDATED' });
      await using outdated = await open(join(folder, 'store'), QUIET);
      assert.deepEqual(await outdated.get('runs'), ['first'], 'the directory keeps its writes');
      for (const dataDir of [freshFolder(), killed]) {
        assert.deepEqual(await deploy('back', loadObjects(folder, freshFolder()), dataDir), ['first', 'on another host', 'back']);
      }
    },
  },
};
