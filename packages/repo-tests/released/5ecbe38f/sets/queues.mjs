/** Jobs that were replaced or cancelled. */
import assert from 'node:assert/strict';
import { join } from 'node:path';

import { openQueue } from 'hightower-kv/coordination';
import { structured } from 'hightower-kv/documents';

import { includes, until } from '../../lib/checks.mjs';
import { openEngine } from '../../lib/contents.mjs';

const HOUR = 3_600_000;
const openMails = (engine, options) => openQueue(engine, 'mails', { backoffMs: HOUR, leaseMs: HOUR, ...options });

/** Runs `count` jobs, and returns the data and attempt of each, by id. */
async function run(queue, count, handler = () => {}) {
  const [jobs, done] = [[], Promise.withResolvers()];
  const record = (data, { id, attempt }) => {
    if (jobs.push([id, data, attempt]) === count) done.resolve();
    return handler(id);
  };
  await using worker = queue.work(record, { concurrency: count, onError: (error, job) => job ?? done.reject(error) });
  await done.promise;
  // An ended lease may lead to no run, so nothing else shows that the worker has dealt with it.
  await until(async () => (await queue.counts()).running === 0);
  return jobs.toSorted();
}

export const sets = {
  'replaced-jobs': {
    about: 'waiting, delayed, retrying and running jobs that were replaced or cancelled, also by their handler; numeric data in both encodings; killed',
    async check(folder) {
      await using engine = await openEngine(join(folder, 'store'), { durability: 'os' });
      const mails = openMails(engine, { backoffMs: 1 });
      includes(await mails.add('again', { id: 'far/😀' }), { added: false });
      assert.deepEqual([await mails.cancel('to cancel'), await mails.cancel('gone')], [true, false]);
      for (const id of ['far/😀', 'retrying']) await mails.add('newer', { id, replace: true });

      // The leases have ended, so the replacements and the cancellation apply.
      assert.deepEqual(await run(mails, 6), [['far/😀', 'newer', 1], ['own', 'new', 1], ['replaced', 'new', 1], ['retrying', 'newer', 1], ['untouched', 'old', 2], ['waiting', 'new', 1]]);
      includes(await mails.counts(), { waiting: 0, delayed: 1, running: 0, dead: 0 });
      assert.deepEqual([await mails.cancel('postponed'), await mails.cancel('cancelled')], [true, false]);
      assert.deepEqual(await run(openQueue(engine, 'numbers', { encoding: structured() }), 2), [['json', 5, 1], ['structured', -20, 1]]);
    },
  },
};
