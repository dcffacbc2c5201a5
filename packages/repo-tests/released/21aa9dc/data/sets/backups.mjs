/** Continuous backups, each with points in time and the contents that a restore to them must have. */
import assert from 'node:assert/strict';
import { globSync, statSync } from 'node:fs';
import { join } from 'node:path';

import { continuousBackup, listBackups, restoreBackup } from 'hightower-kv/backup';
import { StorageManager } from 'hightower-kv/namespaces';

import { assertContents, contentsOf, digits, Ledger, openEngine, takeImage, text } from '../../../5900646/data/contents.mjs';
import { FAR, freshFolder, includes } from '../../lib/earlier.mjs';
import { skip } from '../clock.mjs';

const [MINUTE, DAY] = [60_000, 86_400_000];
const [OLD_KEY, NEW_KEY] = [1, 2].map((byte) => new Uint8Array(32).fill(byte));
const BOTH_KEYS = { writing: NEW_KEY, reading: [OLD_KEY] };

const ship = (store, folder, options) => continuousBackup(store, { to: join(folder, 'backup'), ...options });

/** Overwrites, adds and deletes keys, and returns the point in time after that. */
async function change(ledger, label) {
  await ledger.delete((key) => key.startsWith('only in'));
  await ledger.fill(3, (index) => [['last', `only in ${label}`, `since ${label}`][index], `${label} `.repeat(30)]);
  const point = { at: Date.now(), contents: await ledger.contents() };
  skip(1000);
  return point;
}

/** Restores into a new directory, and opens it. */
async function restore(folder, options, config) {
  const dataDir = freshFolder();
  includes(await restoreBackup({ from: join(folder, 'backup'), dataDir, ...options }), { damaged: [] });
  return openEngine(dataDir, config);
}

/** A point without `at` is the latest state. */
export async function checkPoints(folder, points, options) {
  for (const { contents, ...point } of points) {
    await using engine = await restore(folder, { ...point, ...options }, { readOnly: true });
    await assertContents(engine, contents, `the restore of ${JSON.stringify(point)}`);
  }
}

/** `store` continues the backup, and the `earlier` points stay restorable. */
export async function checkShipping(store, folder, earlier, options) {
  {
    await using backup = await ship(store, folder, { keepMs: Infinity, ...options });
    await store.put('after the upgrade', 'shipped');
    await backup.flush();
  }
  await checkPoints(folder, [{ contents: await contentsOf(store.entries()) }, ...earlier], options);
}

/** A store recognises a copy by its inode. Updating the stored inode makes the unpacked directory the original, as in an upgrade in place. */
async function openAsOriginal(folder) {
  const engine = await openEngine(join(folder, 'store'));
  const record = JSON.parse(text(await engine.system('backup').get('shipped')));
  record.note.directory = String(statSync(join(folder, 'store'), { bigint: true }).ino);
  await engine.system('backup').put('shipped', JSON.stringify(record));
  return engine;
}

export const sets = {
  backup: {
    about: 'one timeline with pruned and merged changes, several snapshots, a namespace, an expiry time and a large value; its store, killed with an unshipped write',
    async write(folder, work) {
      await using engine = await openEngine(join(work, 'store'));
      await using storage = await StorageManager.open({ store: engine });
      const ledger = new Ledger(engine);
      await ledger.fill(100, (index) => [`key:${digits(index)}`, `${index}`]);
      await using backup = await ship(engine, work, { intervalMs: DAY });
      const points = [];
      for (let round = 0; round < 75; round += 1) {
        const point = await change(ledger, `round ${round}`);
        if ([4, 40, 74].includes(round)) points.push(point);
        await ledger.put('last', 'a later commit in the same object');
        await backup.flush();
        skip(round < 5 ? 3 * DAY : MINUTE);
      }
      await (await storage.createNamespace('shop')).set('a', 'of the shop');
      await ledger.put('large', 'l'.repeat(2_000_000), { expiresAt: FAR });
      await backup.flush();
      points.push({ contents: await ledger.contents() });
      await ledger.put('unshipped', 'value');
      takeImage(work, folder);
      const spans = globSync('backup/*/*.changes', { cwd: folder }).map((name) => name.match(/(?<=[/_])\d{12}(?=-)/g));
      assert.ok(spans.every(([from]) => from > 1) && spans.some(([from, to]) => to - from > 1), 'changes were pruned and merged');
      const { version, timestamp } = engine.getEntry('large');
      return { line: backup.stats().line, points, large: { version, timestamp }, contents: await ledger.contents() };
    },
    async check(folder, { line, points, large, contents }) {
      await checkPoints(folder, points);
      await using restored = await restore(folder);
      includes(restored.getEntry('large'), { ...large, expiresAt: FAR });
      await using storage = await StorageManager.open({ store: restored });
      assert.equal(text(await storage.namespace('shop').get('a')), 'of the shop');

      await using engine = await openAsOriginal(folder);
      await assertContents(engine, contents, 'the store');
      await checkShipping(engine, folder, [points[1]]);
      includes((await listBackups({ from: join(folder, 'backup') })).find((each) => each.line === line), { missing: [] });
    },
  },

  'backup-encrypted': {
    about: 'one timeline: unencrypted, then with a master key, then with another; its store, closed',
    async write(folder) {
      await using engine = await openEngine(join(folder, 'store'));
      const [ledger, points] = [new Ledger(engine), {}];
      for (const [name, masterKey] of Object.entries({ plain: undefined, old: OLD_KEY, rotated: BOTH_KEYS })) {
        await using backup = await ship(engine, folder, { masterKey });
        await change(ledger, `before ${name}`);
        await backup.flush();
        points[name] = await change(ledger, name);
      }
      return points;
    },
    async check(folder, { plain, old, rotated }) {
      await checkPoints(folder, [{ ...plain, allowUnencrypted: true }, old], { masterKey: BOTH_KEYS });
      await checkPoints(folder, [rotated], { masterKey: NEW_KEY });
      for (const options of [{}, { masterKey: OLD_KEY }, { masterKey: BOTH_KEYS, at: plain.at }]) await assert.rejects(restore(folder, options), { code: 'BACKUP_WRONG_KEY' });
      await using engine = await openAsOriginal(folder);
      await checkShipping(engine, folder, [old], { masterKey: BOTH_KEYS });
    },
  },

  'backup-timelines': {
    about: 'three timelines: the original, a restore of its latest state, and a restore to an earlier time of the second',
    async write(folder) {
      const [points, lines] = [[], []];
      let next = { entries: new Map() };
      for (const name of ['first', 'second', 'third']) {
        await using engine = await (name === 'first' ? openEngine(freshFolder()) : restore(folder, { at: next.at }));
        const ledger = Object.assign(new Ledger(engine), { entries: next.entries });
        await using backup = await ship(engine, folder);
        await backup.flush();
        points.push(await change(ledger, name));
        if (name === 'second') next = { at: points.at(-1).at, entries: new Map(ledger.entries) };
        lines.push({ line: backup.stats().line, contents: (await change(ledger, `end of ${name}`)).contents });
        skip(10 * MINUTE);
      }
      return { points, lines };
    },
    async check(folder, { points, lines }) {
      assert.deepEqual(new Set((await listBackups({ from: join(folder, 'backup') })).map(({ line }) => line)), new Set(lines.map(({ line }) => line)));
      await checkPoints(folder, [...points, ...lines]);
      await using engine = await restore(folder);
      await assertContents(engine, lines[2].contents, 'the latest state');
      await checkShipping(engine, folder, [points[0]]);
    },
  },

  'backup-concurrent': {
    about: 'the timelines of an original and a restored store that ran concurrently',
    async write(folder) {
      await using original = await openEngine(freshFolder());
      await using first = await ship(original, folder, { onFailure: () => {} });
      await first.flush();
      await using trial = await restore(folder);
      await using second = await ship(trial, folder, { onFailure: () => {} });
      const lines = [];
      for (const [engine, backup] of [[trial, second], [original, first]]) {
        skip(10 * MINUTE);
        const { contents } = await change(new Ledger(engine), `store ${lines.length}`);
        await backup.flush();
        lines.push({ line: backup.stats().line, contents });
      }
      return { lines };
    },
    async check(folder, { lines }) {
      await checkPoints(folder, lines);
      await assert.rejects(restore(folder), { code: 'BACKUP_AMBIGUOUS' });
    },
  },
};
