/** Continuous backups whose timelines name their parents, each with points in time and the contents that a restore to them must have. */
import assert from 'node:assert/strict';
import { renameSync } from 'node:fs';
import { join } from 'node:path';

import { open } from 'hightower-kv';
import { continuousBackup, listBackups, pruneBackups, restoreBackup } from 'hightower-kv/backup';
import { ClusterStore, leaveCluster } from 'hightower-kv/cluster';
import { MemoryLog } from 'hightower-kv/cluster/testing';

import { skip } from '../../../21aa9dc/data/clock.mjs';
import { checkPoints, checkShipping } from '../../../21aa9dc/data/sets/backups.mjs';
import { assertContents, Ledger, openEngine, QUIET } from '../../../5900646/data/contents.mjs';
import { withServer } from '../../../5900646/lib/server.mjs';
import { htkvctl } from '../../../lib/htkvctl.mjs';
import { freshFolder, includes, until } from '../../lib/earlier.mjs';
import { loadObjects, namesIn, refusingObjects, saveObjects, writeObject } from '../objects.mjs';
import { takeSharedImage } from './database.mjs';

const [MINUTE, HOUR, DAY] = [60_000, 3_600_000, 86_400_000];
const masterKey = new Uint8Array(32).fill(1);

const ship = (store, to) => continuousBackup(store, { to, intervalMs: DAY, onFailure: () => {} });
const linesOf = async (from) => (await listBackups({ from })).map(({ line }) => line);
const assertHas = (location, pattern) => assert.ok(namesIn(location).some((name) => pattern.test(name)), `${pattern} in ${namesIn(location).join('\n')}`);

/** Overwrites and adds keys, and returns the point in time after that, with the entries for the ledger of a restored store. */
async function change(ledger, label) {
  await ledger.fill(2, (index) => [['last', `since ${label}`][index], label]);
  const point = { at: Date.now(), contents: await ledger.contents() };
  skip(1000);
  return [point, new Map(ledger.entries)];
}

async function restore(from, options) {
  const dataDir = freshFolder();
  await restoreBackup({ from, dataDir, ...options });
  return openEngine(dataDir);
}

export const sets = {
  'backup-forks': {
    about: 'three timelines: the original; a restore of its latest state; a restore to an earlier time of the second. The last two have no snapshot',
    async write(folder, work) {
      const [points, lines] = [[], []];
      let next = { entries: new Map() };
      for (const name of ['first', 'second', 'third']) {
        await using engine = await (name === 'first' ? openEngine(freshFolder()) : restore(work, { at: next.at }));
        const ledger = Object.assign(new Ledger(engine), { entries: next.entries });
        await using backup = await ship(engine, refusingObjects(work, (object) => name !== 'first' && object.endsWith('.part')));
        await backup.flush();
        const [point, entries] = await change(ledger, name);
        const [{ contents }] = await change(ledger, `end of ${name}`);
        await backup.flush();
        if (name === 'second') next = { at: point.at, entries };
        points.push(point);
        lines.push({ line: backup.stats().line, contents });
        skip(10 * MINUTE);
      }
      for (const pattern of [/_all_.*\.fork$/, /_\d+_[^_]+\.fork$/, /\.superseded$/]) assertHas(work, pattern);
      saveObjects(work, folder);
      return { points, lines };
    },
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
    async write(folder, work) {
      await using original = await openEngine(freshFolder());
      await using first = await ship(original, work);
      const ledger = new Ledger(original);
      const [, entries] = await change(ledger, 'common');
      await first.flush();
      await using restored = await restore(work);
      // The original's write precedes the new timeline, so only the fork shows that the restored store lacks it.
      const [old] = await change(ledger, 'original');
      await first.close();
      skip(10 * MINUTE);
      await using second = await ship(restored, work);
      const [young] = await change(Object.assign(new Ledger(restored), { entries }), 'restored');
      await second.close();
      saveObjects(work, folder);
      return { lines: [[first, old], [second, young]].map(([backup, { contents }]) => ({ line: backup.stats().line, contents })) };
    },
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
    async write(folder, work) {
      let [aheadMs, late] = [0];
      await using engine = await openEngine(freshFolder(), { clock: () => Date.now() + aheadMs });
      const ledger = new Ledger(engine);
      await change(ledger, 'first');
      const refusing = refusingObjects(work, (name, bytes) => name.endsWith('.snapshot') && (late ??= [name, Buffer.from(bytes)]));
      const failing = await ship(engine, refusing);
      await until(() => late);
      await failing.close({ timeoutMs: 1 }).catch(() => {});
      await change(ledger, 'second');
      await using backup = await ship(engine, work);
      await backup.flush();
      const [before] = await change(ledger, 'before');
      await change(ledger, 'just before');
      await backup.flush();

      skip(MINUTE);
      aheadMs = HOUR;
      const [ahead] = await change(ledger, 'ahead');
      await backup.flush();
      aheadMs = 0;
      const [{ contents }] = await change(ledger, 'corrected');
      await backup.close();
      writeObject(work, ...late);
      for (const pattern of [/\.abandoned$/, /\.misdated$/]) assertHas(work, pattern);
      saveObjects(work, folder);
      return { before, misdatedAt: ahead.at, contents };
    },
    async check(folder, { before, misdatedAt, contents }) {
      const from = loadObjects(folder);
      includes(await listBackups({ from }), [{ missing: [] }]);
      await checkPoints(folder, [before, { contents }]);
      await assert.rejects(restore(from, { at: misdatedAt }), { code: 'BACKUP_OUT_OF_RANGE' });
    },
  },

  'backup-deployments': {
    about: 'four encrypted timelines of `open`, 30 days apart, each begun in an empty directory; the last directory, killed with an unshipped write',
    async write(folder, work) {
      const backup = { to: join(work, 'backup'), masterKey, intervalMs: DAY, keepMs: Infinity };
      for (const round of [1, 2, 3, 4]) {
        skip(30 * DAY);
        const dataDir = freshFolder();
        {
          await using db = await open(dataDir, { ...QUIET, backup });
          assert.equal(await db.update('deployments', (count = 0) => count + 1), round);
          await until(() => namesIn(backup.to).filter((name) => name.endsWith('.snapshot')).length === round);
        }
        if (round < 4) continue;
        await using db = await open(dataDir, { ...QUIET, backup });
        await db.put('unshipped', true);
        takeSharedImage(dataDir, join(folder, 'store'));
        saveObjects(backup.to, folder);
      }
      return { lines: await linesOf(backup.to) };
    },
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
    async write(folder, work) {
      await using node = await ClusterStore.open({ dataDir: freshFolder(), node: 'one', log: new MemoryLog(), create: {}, engine: QUIET });
      const backup = await ship(node, work);
      await backup.flush();
      const [{ contents }] = await change(new Ledger(node), 'cluster');
      await backup.close();
      await restoreBackup({ from: work, dataDir: join(folder, 'store') });
      saveObjects(work, folder);
      // The archives leave out dotfiles.
      renameSync(join(folder, 'store', '.restored'), join(folder, 'files', 'restored'));
      return { line: backup.stats().line, contents };
    },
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
