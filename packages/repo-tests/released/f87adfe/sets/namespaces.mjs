/** Namespaces whose totals are committed with their keys. Those inside of a store are in the sets `server`, `cluster` and `tiered`. */
import assert from 'node:assert/strict';
import { join } from 'node:path';

import { StorageManager } from 'hightower-kv/namespaces';

import { includes } from '../../lib/checks.mjs';
import { assertContents, QUIET } from '../../lib/contents.mjs';
import { FAR } from '../../lib/describe.mjs';
import { htkvctl } from '../../lib/htkvctl.mjs';

const open = (dataDir, folder, more) => StorageManager.open({ dataDir, snapshotDir: join(folder, 'files'), engine: { ...QUIET, memoryBudget: 2 ** 23, ...more } });

export const sets = {
  namespaces: {
    about: 'a folder of namespaces with totals, `maxTotalSize` and expiry times, on one shard and on two; killed; its backup, and the file of `saveAll`',
    async check(folder, { contents }) {
      includes(await htkvctl(['restore', join(folder, 'files', 'folder.backup'), join(folder, 'restored')]), { code: 0 });
      for (const name of ['data', 'restored', 'loaded']) {
        await using storage = await open(join(folder, name), folder);
        if (name === 'loaded') await storage.loadAll('all.snapshot');
        for (const shop of [storage.namespace('Shop 1'), storage.namespace('Shop 2')]) {
          await assertContents(shop.store, contents, name);
          includes(await shop.stats(), { keyCount: 82, totalSize: 910 }, name);
          includes(await shop.store.getEntry('expires'), { expiresAt: FAR }, name);
          await assert.rejects(shop.set('more', 'm'.repeat(91)), { code: 'NAMESPACES_FULL' });
          await shop.set('more', 'm'.repeat(90));
        }
      }
      await using later = await open(join(folder, 'data'), folder, { clock: () => FAR + 86_400_000 });
      includes(await later.namespace('Shop 1').stats(), { keyCount: 82, totalSize: 900 }, 'after the expiry');
    },
  },
};
