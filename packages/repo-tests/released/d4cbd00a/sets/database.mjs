/** Directories that were written through `open`, and by `htkvctl copy`. */
import assert from 'node:assert/strict';
import { join } from 'node:path';

import { open } from 'hightower-kv';

import { includes, until } from '../../lib/checks.mjs';
import { QUIET, takeImage } from '../../lib/contents.mjs';
import { htkvctl } from '../../lib/htkvctl.mjs';
import { checkApplication, HOUR, writeApplication } from '../application.mjs';

const DAY = 24 * HOUR;
const SCHEDULES = { interrupted: { everyMs: DAY }, interval: { everyMs: DAY }, nightly: { cron: '30 2 * * *', timeZone: 'Europe/Berlin' } };

const schedulesOf = (db) => db.queue('schedules', { leaseMs: HOUR, backoffMs: 0 });

export const sets = {
  database: {
    about: 'plain values, a collection, an encrypted collection with an index, a repeating job and a released lock; killed',
    async write(folder, work) {
      await using db = await open(join(work, 'store'), QUIET);
      const expected = await writeApplication(db);
      takeImage(work, folder);
      return expected;
    },
    async check(folder, expected) {
      await using db = await open(join(folder, 'store'), QUIET);
      await checkApplication(db, expected);
    },
  },

  'repeating-jobs': {
    about: 'jobs with an interval and with a cron expression, which have missed many occurrences, and one that was running; killed',
    async write(folder, work) {
      await using db = await open(join(work, 'store'), QUIET);
      const [queue, started, release] = [schedulesOf(db), Promise.withResolvers(), Promise.withResolvers()];
      for (const [id, repeat] of Object.entries(SCHEDULES)) await queue.add(id, { id, repeat, delay: id === 'interrupted' ? 0 : HOUR });
      const worker = queue.work((_, { runId }) => (started.resolve(runId), release.promise));
      const runId = await started.promise;
      await db.put('synced', true);
      takeImage(work, folder);
      release.resolve();
      await worker.close();
      return { runId };
    },
    async check(folder, { runId }) {
      await using db = await open(join(folder, 'store'), QUIET);
      const [queue, runs] = [schedulesOf(db), {}];
      const worker = queue.work((id, job) => void (runs[id] ??= job), { onError: () => {} });
      await until(() => Object.keys(runs).length === 3);
      await worker.close();
      includes(runs, { interrupted: { attempt: 2, runId }, interval: { attempt: 1 }, nightly: { attempt: 1, scheduledAt: Date.UTC(2024, 0, 1, 1, 30) } });
      const { waiting, delayed, running, dead } = await queue.counts();
      assert.deepEqual([waiting + delayed, running, dead], [3, 0, 0], 'each schedule continues');
      for (const [id, repeat] of Object.entries(SCHEDULES)) includes(await queue.add(id, { id, repeat, replace: true }), { added: false }, id);
    },
  },

  copies: {
    about: 'a source, and targets of `htkvctl copy`: plain, finished, caught up, and caught up and then used by the application',
    async write(folder) {
      const source = join(folder, 'source');
      let expected;
      {
        await using db = await open(source, QUIET);
        expected = await writeApplication(db);
      }
      const following = ['--follow', '--once'];
      for (const [name, flags] of Object.entries({ plain: [], finished: ['--finish'], unfinished: following, used: following })) {
        includes(await htkvctl(['copy', ...flags, source, join(folder, name)]), { code: 0 }, name);
      }
      await using used = await open(join(folder, 'used'), QUIET);
      await used.store.put('raw/later', 'written to the target');
      return expected;
    },
    async check(folder, expected) {
      for (const name of ['source', 'plain', 'finished', 'unfinished', 'used']) {
        await using db = await open(join(folder, name), QUIET);
        await checkApplication(db, expected);
        assert.equal(await db.store.has('raw/later'), name === 'used');
      }
    },
  },
};
