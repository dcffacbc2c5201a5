/** Continuous backups, each with points in time and the contents that a restore to them must have. */
import assert from 'node:assert/strict';
import { join } from 'node:path';

import { continuousBackup, listBackups, restoreBackup } from 'hightower-kv/backup';
import { StorageManager } from 'hightower-kv/namespaces';

import { freshFolder, includes } from '../../lib/checks.mjs';
import { assertContents, contentsOf, openAsOriginal, openEngine, text } from '../../lib/contents.mjs';
import { FAR } from '../../lib/describe.mjs';

const [OLD_KEY, NEW_KEY] = [1, 2].map((byte) => new Uint8Array(32).fill(byte));
const BOTH_KEYS = { writing: NEW_KEY, reading: [OLD_KEY] };

const ship = (store, folder, options) => continuousBackup(store, { to: join(folder, 'backup'), ...options });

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

export const sets = {
  backup: {
    about: 'one timeline with pruned and merged changes, several snapshots, a namespace, an expiry time and a large value; its store, killed with an unshipped write',
    async check(folder, { line, points, large, contents }) {
      await checkPoints(folder, points);
      await using restored = await restore(folder);
      includes(restored.getEntry('large'), { ...large, expiresAt: FAR });
      await using storage = await StorageManager.open({ store: restored });
      assert.equal(text(await storage.namespace('shop').get('a')), 'of the shop');

      await using engine = await openAsOriginal(join(folder, 'store'));
      await assertContents(engine, contents, 'the store');
      await checkShipping(engine, folder, [points[1]]);
      includes((await listBackups({ from: join(folder, 'backup') })).find((each) => each.line === line), { missing: [] });
    },
  },

  'backup-encrypted': {
    about: 'one timeline: unencrypted, then with a master key, then with another; its store, closed',
    async check(folder, { plain, old, rotated }) {
      await checkPoints(folder, [{ ...plain, allowUnencrypted: true }, old], { masterKey: BOTH_KEYS });
      await checkPoints(folder, [rotated], { masterKey: NEW_KEY });
      for (const options of [{}, { masterKey: OLD_KEY }, { masterKey: BOTH_KEYS, at: plain.at }]) await assert.rejects(restore(folder, options), { code: 'BACKUP_WRONG_KEY' });
      await using engine = await openAsOriginal(join(folder, 'store'));
      await checkShipping(engine, folder, [old], { masterKey: BOTH_KEYS });
    },
  },

  'backup-timelines': {
    about: 'three timelines: the original, a restore of its latest state, and a restore to an earlier time of the second',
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
    async check(folder, { lines }) {
      await checkPoints(folder, lines);
      await assert.rejects(restore(folder), { code: 'BACKUP_AMBIGUOUS' });
    },
  },
};
