/** Directories that were written through `open`. */
import assert from 'node:assert/strict';
import { join } from 'node:path';

import { open } from 'hightower-kv';
import { HtkvKeyv } from 'hightower-kv/adapters/keyv';
import { HtkvLevel } from 'hightower-kv/adapters/level';
import { htkvDriver } from 'hightower-kv/adapters/unstorage';
import { structured } from 'hightower-kv/documents';
import { Keyv } from 'keyv';
import { createStorage } from 'unstorage';

import { includes, until } from '../../lib/checks.mjs';
import { QUIET } from '../../lib/contents.mjs';
import { FAR } from '../../lib/describe.mjs';
import { ARRAYS } from '../values.ts';

const HOUR = 3_600_000;
const ENTRIES = [['Float16Array', Float16Array.of(0.5, -2)], ...ARRAYS].sort(([one], [other]) => (one < other ? -1 : 1));
const VECTORS = ENTRIES.map(([name, vector], id) => ({ id, name, vector }));

const vectorsOf = (db) => db.collection('vectors', { key: ({ id }) => id, compression: true, indexes: { name: { of: ({ name }) => name, unique: true } } });
const adaptersOf = (db) => [new HtkvLevel(db), new Keyv({ store: new HtkvKeyv(db) }), createStorage({ driver: htkvDriver({ store: db }) })];
const mailsOf = (db) => db.queue('mails', { attempts: 2, leaseMs: HOUR, backoffMs: 0, encoding: structured() });

export const sets = {
  'typed-arrays': {
    about: 'every typed array, as a plain value and in a compressed collection; a dictionary; the keys of three adapters over the database; killed',
    async check(folder, { version }) {
      for (const options of [{ readOnly: true }, QUIET]) {
        await using db = await open(join(folder, 'store'), options);
        assert.deepEqual(await db.entries({ lt: 'with' }).toArray(), ENTRIES);
        for (const [key, value] of ENTRIES) assert.deepEqual(await db.get(key), value);
        includes(await db.getEntry('with a dictionary'), { value: { page: '2' }, version, expiresAt: FAR });
        const vectors = await vectorsOf(db);
        assert.deepEqual([await vectors.by.name.values().toArray(), await vectors.by.name.get('view'), await vectors.verify()], [VECTORS, VECTORS.at(-1), []]);
        const [level, cache, storage] = adaptersOf(db);
        assert.deepEqual([await level.get('a'), await cache.get('a'), await storage.getItem('a')], ['of Level', 'of Keyv', 'of unstorage']);
      }
    },
  },

  'running-jobs': {
    about: 'jobs that ran in the owner and in a guest, one of them in its last attempt; finished and waiting ones beside them; killed',
    async check(folder) {
      await using db = await open(join(folder, 'store'), QUIET);
      const [mails, runs] = [mailsOf(db), []];
      includes(await mails.counts(), { waiting: 1, delayed: 0, running: 3, dead: 0 });
      const worker = mails.work((data, { id, attempt }) => runs.push([id, attempt, data]), { concurrency: 2, onError: () => {} });
      await until(() => runs.length >= 3);
      await worker.close();
      assert.deepEqual(runs.sort(), [['in a guest', 2], ['in the owner', 2], ['waiting', 1]].map(([id, attempt]) => [id, attempt, Int16Array.of(-1, id.length)]));
      includes(await mails.deadJobs(), [{ id: 'last attempt', attempts: 2, code: 'COORDINATION_LEASE_LOST' }]);
      includes(await mails.counts(), { waiting: 0, delayed: 0, running: 0, dead: 1 });
    },
  },
};
