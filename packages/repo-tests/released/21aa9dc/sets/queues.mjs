/** Queues with jobs in every state. */
import assert from 'node:assert/strict';
import { join } from 'node:path';

import { openQueue } from 'hightower-kv/coordination';
import { structured } from 'hightower-kv/documents';

import { includes } from '../../lib/checks.mjs';
import { openEngine } from '../../lib/contents.mjs';

const HOUR = 3_600_000;
const BACKLOG = Array.from({ length: 150 }, (_, index) => index);
const RICH = { at: new Date(1234), amount: 5n };
const openMails = (engine, options) => openQueue(engine, 'mails/ü', { backoffMs: HOUR, leaseMs: HOUR, ...options });
const openRich = (engine) => openQueue(engine, 'rich', { encoding: structured() });

/** Runs `count` jobs, and returns the data, id and attempt of each. */
async function run(queue, count, handler = () => {}) {
  const [jobs, done] = [[], Promise.withResolvers()];
  const record = (data, { id, attempt }) => {
    if (jobs.push({ data, id, attempt }) === count) done.resolve();
    return handler();
  };
  await using worker = queue.work(record, { onError: (error) => error.code === 'COORDINATION_LEASE_LOST' || done.reject(error) });
  await done.promise;
  return jobs;
}

export const sets = {
  queues: {
    about: 'waiting, delayed, retrying, running and dead jobs; merged counts; JSON and structured data; killed',
    async check(folder) {
      await using engine = await openEngine(join(folder, 'store'), { durability: 'os' });
      const mails = openMails(engine, { backoffMs: 1 });
      includes(await mails.counts(), { waiting: 152, delayed: 1, running: 1, dead: 2 });
      includes(await mails.deadJobs(), ['dead', 'discarded'].map((id) => ({ id, data: { to: id }, attempts: 1, error: 'mailbox full', code: 'MAIL_FULL', failedAt: Number })));
      for (const id of ['dead', 'far/ü']) includes(await mails.add({}, { id }), { id, added: false });
      assert.deepEqual([await mails.retry('dead'), await mails.discard('discarded')], [true, true]);

      const { number: backlog, object: named } = Object.groupBy(await run(mails, 154), ({ data }) => typeof data);
      assert.deepEqual(backlog.map(({ data }) => data), BACKLOG);
      assert.deepEqual(new Set(named), new Set(Object.entries({ dead: 1, due: 1, retrying: 2, running: 2 }).map(([id, attempt]) => ({ data: { to: id }, id, attempt }))));
      includes(await mails.counts(), { waiting: 0, delayed: 1, running: 0, dead: 0 });
      assert.deepEqual((await run(openRich(engine), 1))[0].data, RICH);
    },
  },
};
