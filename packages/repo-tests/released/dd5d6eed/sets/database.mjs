/** Directories that were written through `open`. */
import assert from 'node:assert/strict';
import { readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';

import { open } from 'hightower-kv';

import { includes, until } from '../../lib/checks.mjs';
import { QUIET } from '../../lib/contents.mjs';

const HOUR = 3_600_000;
const upTo = (length) => Array.from({ length }, (_, index) => index);
const USERS = upTo(40).map((id) => ({ id, email: `${id}@example.com`, visits: id % 2 }));
const LARGE = new Uint8Array(2 ** 21).fill(7);
const [FINISHED, JOBS] = [150, 170];

const usersOf = (db) => db.collection('users', { key: ({ id }) => id, indexes: { email: { of: ({ email }) => email, unique: true } } });
const mailsOf = (db) => db.queue('mails', { attempts: 3, leaseMs: HOUR, backoffMs: 0 });

/** The archives leave out names that begin with a dot or with `LOCK`, so those files are stored under other names. */
function renameAll(dataDir, pattern, replacement) {
  const names = readdirSync(dataDir).filter((name) => pattern.test(name));
  for (const name of names) renameSync(join(dataDir, name), join(dataDir, name.replace(pattern, replacement)));
  return names.length;
}

export const sets = {
  'shared-directory': {
    about: 'small groups of writes in a preallocated log, updates that kept their terms, a large value, the file from which a guest read, and the spare inodes; killed',
    async check(folder) {
      const dataDir = join(folder, 'store');
      assert.ok(renameAll(dataDir, /^kept-LOCK/, 'LOCK') > 0 && renameAll(dataDir, /^kept-spare$/, '.htkv-spare') > 0);
      const read = async (db) => {
        const users = await usersOf(db);
        assert.deepEqual([await users.values().toArray(), await users.verify(), await db.get('large')], [USERS, [], LARGE]);
        for (let round = 0; round < 3; round += 1) for (const user of USERS) assert.deepEqual(await users.by.email.get(user.email), user);
        assert.ok((await db.stats()).storedBytes > LARGE.length, 'storedBytes includes the large value');
      };
      {
        await using reader = await open(dataDir, { readOnly: true });
        await read(reader);
      }
      await using owner = await open(dataDir, QUIET);
      await using guest = await open(dataDir, { ...QUIET, timeoutMs: HOUR });
      for (const db of [guest, owner]) await read(db);
      await (await usersOf(owner)).delete(1);
      assert.equal(await (await usersOf(guest)).by.email.get(USERS[1].email), undefined);
    },
  },

  'busy-queue': {
    about: 'a queue whose only worker had finished many jobs and ran two; its merged count keys; killed',
    async check(folder, { waiting, running }) {
      await using db = await open(join(folder, 'store'), QUIET);
      const [mails, runs] = [mailsOf(db), []];
      includes(await mails.counts(), { waiting, delayed: 0, running, dead: 0 });
      const worker = mails.work((job, { attempt }) => runs.push([job, attempt]), { concurrency: 2, onError: () => {} });
      await until(() => runs.length >= waiting + running);
      await worker.close();
      assert.deepEqual(runs.sort(), upTo(JOBS - FINISHED).map((index) => [FINISHED + index, index < running ? 2 : 1]));
      includes(await mails.counts(), { waiting: 0, delayed: 0, running: 0, dead: 0 });
    },
  },
};
