/** What is new in the store of one engine. */
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';

import { acquireLock, lockHolder } from 'hightower-kv/coordination';

import { assertContents, digits, Ledger, openEngine, takeImage, text } from '../../../5900646/data/contents.mjs';
import { htkvctl } from '../../../lib/htkvctl.mjs';
import { FAR, includes } from '../../lib/earlier.mjs';

const pay = (engine, value) => engine.commit([{ type: 'set', key: 'paid', value }], { receipt: { system: 'shop', key: 'order 1', expiresAt: FAR, describe: () => value } });

export const sets = {
  'larger-log': {
    about: 'a log of 16,384 slots, with sealed segments, a checkpoint and writes after it; killed; its backup',
    isGolden: true,
    async write(folder, work) {
      const config = { maxSegmentSize: 2 ** 17, maxLogSize: 2 ** 31 };
      await using engine = await openEngine(join(work, 'store'), config);
      const ledger = new Ledger(engine);
      for (let round = 0; round < 8; round += 1) await ledger.fill(100, (index) => [`key:${digits(round * 60 + index)}`, `${round} `.repeat(index * 3)]);
      await engine.checkpoint();
      await ledger.delete((key) => key.endsWith('7'));
      await ledger.put('large', 'l'.repeat(300_000));
      takeImage(work, folder);
      mkdirSync(join(folder, 'files'));
      includes(await htkvctl(['backup', '-d', join(work, 'store'), join(folder, 'files', 'store.backup')]), { code: 0 });
      return { config, contents: await ledger.contents() };
    },
    async check(folder, { config, contents }) {
      includes(await htkvctl(['restore', join(folder, 'files', 'store.backup'), join(folder, 'restored'), '--max-log-gb', '1024']), { code: 0 });
      for (const name of ['store', 'restored']) {
        await using engine = await openEngine(join(folder, name), config);
        await assertContents(engine, contents, name);
      }
    },
  },

  'locks-and-receipts': {
    about: 'a lock that is held, one that was released, and a receipt; killed',
    async write(folder, work) {
      const writtenAt = Date.now();
      await using engine = await openEngine(join(work, 'store'));
      await (await acquireLock(engine, 'released')).release();
      await using lock = await acquireLock(engine, 'leader', { ttl: 3_600_000, value: 'node-1\nport 1' });
      await pay(engine, 'once');
      takeImage(work, folder);
      return { writtenAt, token: lock.token };
    },
    async check(folder, { writtenAt, token }) {
      let now = writtenAt + 60_000;
      await using engine = await openEngine(join(folder, 'store'), { clock: () => now });
      includes(await lockHolder(engine, 'leader'), { value: 'node-1\nport 1', expiresAt: Number });
      await assert.rejects(acquireLock(engine, 'leader', { wait: false }), { code: 'COORDINATION_LOCK_TAKEN' });
      await (await acquireLock(engine, 'released', { wait: false })).release();
      now += 3_600_000;
      await using lock = await acquireLock(engine, 'leader', { wait: false });
      assert.ok(lock.token > token, 'fencing tokens grow');
      includes(await pay(engine, 'twice'), { applied: false });
      assert.deepEqual([text(engine.get('paid')), text(await engine.system('shop').get('order 1')).trimEnd()], ['once', 'once']);
    },
  },
};
