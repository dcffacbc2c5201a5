/** A tier whose claim has generations, with the objects of its bucket. */
import assert from 'node:assert/strict';
import { createWriteStream, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { setTimeout as delay } from 'node:timers/promises';

import { StorageManager } from 'hightower-kv/namespaces';
import { TieredStore } from 'hightower-kv/tiering';

import { assertContents, digits, Ledger, openEngine, takeImage, text } from '../../../5900646/data/contents.mjs';
import { FolderObjects } from '../../../5900646/lib/folder-objects.ts';
import { htkvctl } from '../../../lib/htkvctl.mjs';
import { includes } from '../../lib/earlier.mjs';

const LONG = 'long '.repeat(200);
const openTier = (engine, folder, more) => TieredStore.open(engine, { objects: new FolderObjects(join(folder, 'bucket')), intervalMs: 0, returnAtRead: 0, ...more });
const migrate = (store) => delay(5).then(() => store.tier.migrate(0));

export const sets = {
  tiered: {
    about: 'a claim in a later generation, stored settings, offloaded values of a namespace; closed; an outdated copy; backups with and without the values',
    async write(folder) {
      await using engine = await openEngine(join(folder, 'engine'));
      await using store = await openTier(engine, folder, { keep: ['hot:'] });
      await using storage = await StorageManager.open({ store });
      await (await storage.createNamespace('shop')).set('a', LONG);
      const ledger = new Ledger(store);
      await ledger.fill(20, (index) => [`photo:${digits(index)}`, `${index} ${LONG}`]);
      await ledger.put('hot:1', LONG);
      includes(await migrate(store), { values: 21 });
      await engine.flush();
      takeImage(join(folder, 'engine'), join(folder, 'copy'));
      await ledger.put('photo:00000', LONG);
      includes(await migrate(store), { values: 1 });
      await store.tier.collectGarbage();
      mkdirSync(join(folder, 'files'));
      await pipeline(await engine.takeSnapshot(), createWriteStream(join(folder, 'files', 'locations')));
      await pipeline(await store.takeFullSnapshot(), createWriteStream(join(folder, 'files', 'values')));
      return { contents: await ledger.contents() };
    },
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
