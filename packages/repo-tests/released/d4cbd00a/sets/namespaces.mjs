/** The files that autosave has written, with and without a `dataDir`. */
import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

import { StorageManager } from 'hightower-kv/namespaces';

import { includes, until } from '../../lib/checks.mjs';
import { QUIET, text } from '../../lib/contents.mjs';
import { FAR } from '../../lib/describe.mjs';
import { HOUR } from '../application.mjs';

const openStorage = (folder, isDurable, intervalMs) =>
  StorageManager.open({
    ...(isDurable && { dataDir: join(folder, 'data'), engine: { ...QUIET, memoryBudget: 2 ** 23 } }),
    snapshotDir: join(folder, 'snapshots'),
    managerAutosave: { intervalMs, filename: 'all.snapshot' },
    namespaceAutosave: [{ namespaceName: 'app', intervalMs, filenamePattern: '{ns}-{ts}.snapshot', keep: 2 }],
  });

async function checkNamespace(namespace) {
  assert.deepEqual((await namespace.listKeys()).map(text), ['session', 'user:1']);
  assert.equal(text(await namespace.get('user:1')), 'Ada');
  includes([await namespace.store.getEntry('session'), namespace.config], [{ expiresAt: FAR }, { maxKeys: 100 }]);
}

const autosaveSet = (isDurable) => ({
  about: `the files of managerAutosave and namespaceAutosave, ${isDurable ? 'and the dataDir, with two shards' : 'of a manager in memory'}; closed`,
  async write(folder) {
    {
      await using storage = await openStorage(folder, isDurable, HOUR);
      const app = await storage.createNamespace('app', { maxKeys: 100, ...(isDurable && { shardCount: 2 }) });
      await app.set('user:1', 'Ada');
      await app.set('session', 'open', { expiresAt: FAR });
      await (await storage.createNamespace('other', isDurable ? { shardCount: 1 } : {})).set('key', 'value');
    }
    const snapshots = join(folder, 'snapshots');
    const saved = () => readdirSync(snapshots).filter((name) => /^app-.*\.snapshot$/.test(name));
    {
      await using _ = await openStorage(folder, isDurable, 100);
      await until(() => existsSync(join(snapshots, 'all.snapshot')) && saved().length >= 2);
    }
    return { files: saved() };
  },
  async check(folder, { files }) {
    {
      await using storage = await openStorage(folder, isDurable, HOUR);
      await checkNamespace(storage.namespace('app'));
      assert.equal(text(await storage.namespace('other').get('key')), 'value');
    }
    await using storage = await StorageManager.open({ snapshotDir: join(folder, 'snapshots') });
    await storage.loadAll('all.snapshot');
    for (const [index, file] of files.entries()) await storage.loadNamespace(file, `copy${index}`);
    for (const name of ['app', ...files.map((_, index) => `copy${index}`)]) await checkNamespace(storage.namespace(name));
  },
});

export const sets = { 'autosave-in-memory': autosaveSet(false), 'autosave-on-disk': autosaveSet(true) };
