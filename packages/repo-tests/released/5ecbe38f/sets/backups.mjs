/** Continuous backups whose timelines name their parents, each with points in time and the contents that a restore to them must have. */
import assert from 'node:assert/strict';
import { renameSync } from 'node:fs';
import { join } from 'node:path';

import { open } from 'hightower-kv';
import { listBackups, pruneBackups, restoreBackup } from 'hightower-kv/backup';
import { ClusterStore, leaveCluster } from 'hightower-kv/cluster';
import { MemoryLog } from 'hightower-kv/cluster/testing';

import { checkPoints, checkShipping } from '../../21aa9dc/sets/backups.mjs';
import { freshFolder, includes, until } from '../../lib/checks.mjs';
import { assertContents, openEngine, QUIET } from '../../lib/contents.mjs';
import { htkvctl } from '../../lib/htkvctl.mjs';
import { loadObjects, namesIn } from '../../lib/objects.mjs';
import { withServer } from '../../lib/server.mjs';

const masterKey = new Uint8Array(32).fill(1);

const linesOf = async (from) => (await listBackups({ from })).map(({ line }) => line);

async function restore(from, options) {
  const dataDir = freshFolder();
  await restoreBackup({ from, dataDir, ...options });
  return openEngine(dataDir);
}

export const sets = {
  'backup-forks': {
    about: 'three timelines: the original; a restore of its latest state; a restore to an earlier time of the second. The last two have no snapshot',
    async check(folder, { points, lines }) {
      const from = loadObjects(folder);
      const [first, second, third] = lines.map(({ line }) => line);
      includes(await listBackups({ from }), [
        { line: first, parent: undefined, dependsOn: undefined, missing: [] },
        { line: second, parent: first, dependsOn: String, status: 'superseded', missing: [] },
        { line: third, parent: second, dependsOn: String, status: 'current', missing: [] },
      ]);
      await checkPoints(folder, [...points, ...lines]);
      await assert.rejects(pruneBackups({ from, line: first }), { code: 'BACKUP_IN_USE' });
      await using engine = await restore(from);
      await assertContents(engine, lines[2].contents, 'the latest state');
      await checkShipping(engine, folder, [points[1]]);
    },
  },

  'backup-conflict': {
    about: 'a timeline that continued after a restored store had forked from it and written',
    async check(folder, { lines }) {
      const from = loadObjects(folder);
      await checkPoints(folder, lines);
      includes(await listBackups({ from }), lines.map(({ line }) => ({ line, status: 'conflicting' })));
      await assert.rejects(open(freshFolder(), { ...QUIET, backup: from }), { code: 'BACKUP_AMBIGUOUS' });
      includes(await pruneBackups({ from, line: lines[1].line }), { lines: [lines[1].line] });
      await checkPoints(folder, [{ contents: lines[0].contents }]);
    },
  },

  'backup-marks': {
    about: 'one timeline with an abandoned snapshot that arrived late, and a commit that was made while the clock was ahead',
    async check(folder, { before, misdatedAt, contents }) {
      const from = loadObjects(folder);
      includes(await listBackups({ from }), [{ missing: [] }]);
      await checkPoints(folder, [before, { contents }]);
      await assert.rejects(restore(from, { at: misdatedAt }), { code: 'BACKUP_OUT_OF_RANGE' });
    },
  },

  'backup-deployments': {
    about: 'four encrypted timelines of `open`, 30 days apart, each begun in an empty directory; the last directory, killed with an unshipped write',
    async check(folder, { lines }) {
      const copy = () => loadObjects(folder, freshFolder());
      const entriesOf = async (dataDir, to) => {
        await using db = await open(dataDir, { ...QUIET, backup: { to, masterKey } });
        return await db.entries().toArray();
      };
      const to = copy();
      for (const dataDir of [join(folder, 'store'), freshFolder()]) assert.deepEqual(await entriesOf(dataDir, to), [['deployments', 4], ['unshipped', true]]);
      await assert.rejects(open(freshFolder(), { ...QUIET, backup: to }), { code: 'BACKUP_WRONG_KEY' });

      // The time since the last write may count as a jump of the clock, so only the first two timelines are sure to expire.
      const pruned = copy();
      const prune = async (...more) => JSON.parse((await htkvctl(['backups', 'prune', '--from', pruned, '--keep', '7d', '--json', ...more])).out);
      const report = { lines: { 0: lines[0], 1: lines[1] }, objects: Number, bytes: Number, warnings: Array };
      includes([await prune('--dry-run'), await linesOf(pruned), await prune('--yes'), (await linesOf(pruned))[0] > lines[1]], [report, lines, report, true]);
      assert.deepEqual(await entriesOf(freshFolder(), pruned), [['deployments', 4]]);

      const env = { DATA_DIR: freshFolder(), BACKUP_URL: copy(), BACKUP_RESTORE: 'true', BACKUP_PRUNE: 'true', HTKV_MASTER_KEY: Buffer.from(masterKey).toString('hex') };
      await withServer(['--trust-local'], env, async ({ url }) => {
        await using db = await open(url);
        assert.equal(await db.get('deployments'), 4);
        await until(() => !namesIn(env.BACKUP_URL).some((name) => name.startsWith(lines[0])));
      });
    },
  },

  'restored-node': {
    about: 'the continuous backup of a cluster, and a directory that was restored from it and has not yet left the cluster',
    async check(folder, { line, contents }) {
      const [from, dataDir] = [loadObjects(folder), join(folder, 'store')];
      renameSync(join(folder, 'files', 'restored'), join(dataDir, '.restored'));
      await leaveCluster(dataDir);
      await using node = await ClusterStore.open({ dataDir, node: 'one', log: new MemoryLog(), create: { fromData: true }, engine: QUIET });
      await assertContents(node, contents, 'the new cluster');
      await checkShipping(node, folder, []);
      includes(await listBackups({ from }), [{ line }, { parent: line, status: 'current' }]);
    },
  },
};
