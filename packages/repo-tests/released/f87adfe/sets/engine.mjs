/** What is new in the store of one engine. */
import assert from 'node:assert/strict';
import { join } from 'node:path';

import { acquireLock, lockHolder } from 'hightower-kv/coordination';

import { includes } from '../../lib/checks.mjs';
import { assertContents, openEngine, text } from '../../lib/contents.mjs';
import { FAR } from '../../lib/describe.mjs';
import { htkvctl } from '../../lib/htkvctl.mjs';

const pay = (engine, value) => engine.commit([{ type: 'set', key: 'paid', value }], { receipt: { system: 'shop', key: 'order 1', expiresAt: FAR, describe: () => value } });

export const sets = {
  'larger-log': {
    about: 'a log of 16,384 slots, with sealed segments, a checkpoint and writes after it; killed; its backup',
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
