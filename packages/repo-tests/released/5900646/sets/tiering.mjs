/** Tiered stores, each with the objects of its bucket. */
import assert from 'node:assert/strict';
import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

import { TieredStore } from 'hightower-kv/tiering';

import { assertContents, openEngine } from '../../lib/contents.mjs';
import { FAR } from '../../lib/describe.mjs';
import { FolderObjects } from '../../lib/folder-objects.mjs';
import { htkvctl } from '../../lib/htkvctl.mjs';
import { openShards } from '../../sets/sharding.mjs';

const openTier = (below, folder, more) =>
  TieredStore.open(below, { objects: new FolderObjects(join(folder, 'bucket')), intervalMs: 0, returnAtRead: 0, objectBytes: 64 * 1024, ...more });

/** Reads all, moves more as the owner of the prefix, collects garbage, and ends without the tier. */
async function checkTier(below, folder, { contents, outside }) {
  {
    await using store = await openTier(below, folder, { keepGarbageMs: 0 });
    await assertContents(store, contents, 'through the tier');
    assert.equal((await store.getEntry('expires')).expiresAt, FAR);
    assert.deepEqual([(await store.tier.status()).values, (await store.tier.verify()).damages], [outside, []]);
    await store.put('check:', 'c'.repeat(1000));
    await delay(5);
    assert.ok((await store.tier.migrate(0)).values > 0, 'it still owns its prefix');
    await store.delete('check:');
    for (let pass = 0; pass < 2; pass += 1) await store.tier.collectGarbage();
    await assertContents(store, contents, 'after garbage was collected');
    await store.tier.retire();
  }
  await assertContents(below, contents, 'without the tier');
}

export const sets = {
  tiered: {
    about: 'values outside, brought back, overwritten and deleted; an object that is garbage; compacted; closed; a backup and a snapshot with places',
    async check(folder, expected) {
      assert.equal((await htkvctl(['restore', join(folder, 'files', 'store.backup'), join(folder, 'restored')])).code, 0);
      for (const name of ['restored', 'filled']) {
        await using copy = await openEngine(join(folder, name));
        if (name === 'filled') await copy.installSnapshot(createReadStream(join(folder, 'files', 'portable.snapshot')));
        await using store = await openTier(copy, folder);
        await assertContents(store, expected.contents, name);
      }
      await using engine = await openEngine(join(folder, 'engine'));
      assert.throws(() => engine.get('expires'), { code: 'STORAGE_VALUE_OUTSIDE' });
      await checkTier(engine, folder, expected);
    },
  },

  'tiered-in-upload': {
    about: 'objects whose values have moved, and one that was uploaded and does not count yet; killed',
    async check(folder, expected) {
      await using engine = await openEngine(join(folder, 'engine'));
      await checkTier(engine, folder, expected);
    },
  },

  'tiered-shards': {
    about: 'a tier over two shards that have become three while the values were outside; closed',
    async check(folder, expected) {
      await using shards = await openShards(folder, 3);
      await checkTier(shards, folder, expected);
    },
  },
};
