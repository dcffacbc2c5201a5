/** A tier whose claim has generations, with the objects of its bucket. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

import { StorageManager } from 'hightower-kv/namespaces';
import { TieredStore } from 'hightower-kv/tiering';

import { includes } from '../../lib/checks.mjs';
import { assertContents, openEngine, text } from '../../lib/contents.mjs';
import { FolderObjects } from '../../lib/folder-objects.mjs';
import { htkvctl } from '../../lib/htkvctl.mjs';

const LONG = 'long '.repeat(200);
const openTier = (engine, folder, more) => TieredStore.open(engine, { objects: new FolderObjects(join(folder, 'bucket')), intervalMs: 0, returnAtRead: 0, ...more });
const migrate = (store) => delay(5).then(() => store.tier.migrate(0));

export const sets = {
  tiered: {
    about: 'a claim in a later generation, stored settings, offloaded values of a namespace; closed; an outdated copy; backups with and without the values',
    async check(folder, { contents }) {
      {
        await using copy = await openEngine(join(folder, 'copy'));
        await using store = await openTier(copy, folder);
        await store.put('new', LONG);
        await assert.rejects(migrate(store), { code: 'TIERING_PREFIX_TAKEN' });
      }
      for (const name of ['values', 'locations', 'engine']) {
        if (name !== 'engine') includes(await htkvctl(['restore', join(folder, 'files', name), join(folder, name)]), { code: 0 });
        await using engine = await openEngine(join(folder, name));
        await using store = name === 'values' ? engine : await openTier(engine, folder);
        await using storage = await StorageManager.open({ store });
        await assertContents(store, contents, name);
        assert.equal(text(await storage.namespace('shop').store.get('a')), LONG);
        if (name !== 'engine') continue;
        await store.put('new', LONG);
        includes(await migrate(store), { values: 1 }, 'what the owner moves, which still keeps hot:');
        includes(await store.tier.verify(), { damages: [] });
      }
    },
  },
};
