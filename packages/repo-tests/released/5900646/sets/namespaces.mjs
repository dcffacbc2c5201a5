/** Namespaces in a folder of engines, and the files that they were saved to. Those inside of a store are in `server.mjs`. */
import assert from 'node:assert/strict';
import { join } from 'node:path';

import { StorageManager } from 'hightower-kv/namespaces';

import { includes } from '../../lib/checks.mjs';
import { assertContents, QUIET } from '../../lib/contents.mjs';

const open = (dataDir, folder) =>
  StorageManager.open({ dataDir, snapshotDir: join(folder, 'snapshots'), engine: { ...QUIET, memoryBudget: 8 * 1024 ** 2 } });

async function assertNamespace(namespace, { config, contents, stats, shardKeyCounts }) {
  includes(namespace.config, config, `the config of ${namespace.name}`);
  includes(await namespace.stats(), stats, `the stats of ${namespace.name}`);
  assert.deepEqual(await namespace.shardKeyCounts(), shardKeyCounts);
  await assertContents(namespace.store, contents, namespace.name);
}

async function assertAll(storage, namespaces) {
  assert.deepEqual(storage.listNamespaces().toSorted(), Object.keys(namespaces).sort());
  for (const [name, expected] of Object.entries(namespaces)) await assertNamespace(storage.namespace(name), expected);
}

async function checkFolder(folder, { namespaces }) {
  for (let opening = 0; opening < 2; opening += 1) {
    await using storage = await open(join(folder, 'data'), folder);
    await assertAll(storage, namespaces);
    await assert.rejects(storage.namespace('Größe/ü 1').set('one', 'too many'), { code: 'NAMESPACES_FULL' });
    await (await storage.createNamespace('new')).set('key:00000', 'of another namespace');
    await storage.deleteNamespace('new');
  }
}

export const sets = {
  namespaces: {
    about: 'a folder of namespaces with limits, one resized, one made anew; closed; the files of `saveAll` and `saveNamespace`',
    async check(folder, { namespaces }) {
      await checkFolder(folder, { namespaces });
      await using storage = await open(join(folder, 'loaded'), folder);
      await storage.loadAll('all.snapshot');
      await assertAll(storage, namespaces);
      await assertNamespace(storage.namespace(await storage.loadNamespace('app.snapshot', 'copy')), namespaces.app);
    },
  },

  'namespaces-killed': {
    about: 'the same folder without saved counts; killed',
    check: checkFolder,
  },
};
