/** Directories that were written through `open`. */
import assert from 'node:assert/strict';
import { cpSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';

import { open } from 'hightower-kv';

import { QUIET } from '../../../5900646/data/contents.mjs';
import { takeSharedImage } from '../../../5ecbe38f/data/sets/database.mjs';
import { FAR, includes, until } from '../../lib/earlier.mjs';

const HOUR = 3_600_000;
const upTo = (length) => Array.from({ length }, (_, index) => index);
const USERS = upTo(40).map((id) => ({ id, email: `${id}@example.com`, visits: id % 2 }));
const LARGE = new Uint8Array(2 ** 21).fill(7);
const [FINISHED, JOBS] = [150, 170];

const usersOf = (db) => db.collection('users', { key: ({ id }) => id, indexes: { email: { of: ({ email }) => email, unique: true } } });
const mailsOf = (db) => db.queue('mails', { attempts: 3, leaseMs: HOUR, backoffMs: 0 });

/** The archives cannot hold a folder whose name begins with a dot. */
export const takeImage = (from, to) => cpSync(from, to, { recursive: true, filter: (path) => !/\.htkv-(?:shared|spare)$/.test(path) });

/** The archives leave out names that begin with a dot or with `LOCK`, so those files are stored under other names. */
function renameAll(dataDir, pattern, replacement) {
  const names = readdirSync(dataDir).filter((name) => pattern.test(name));
  for (const name of names) renameSync(join(dataDir, name), join(dataDir, name.replace(pattern, replacement)));
  return names.length;
}

export const sets = {
  'shared-directory': {
    about: 'small groups of writes in a preallocated log, updates that kept their terms, a large value, the file from which a guest read, and the spare inodes; killed',
    async write(folder, work) {
      await using owner = await open(join(work, 'store'), { ...QUIET, durability: 'disk' });
      // Other options give a connection of its own.
      await using guest = await open(join(work, 'store'), { ...QUIET, durability: 'disk', timeoutMs: HOUR });
      const [users, ofGuest] = [await usersOf(owner), await usersOf(guest)];
      await owner.put('large', LARGE, { expiresAt: FAR });
      for (let first = 0; first < USERS.length; first += 4) await Promise.all(USERS.slice(first, first + 4).map((user) => users.add({ ...user, visits: 0 })));
      for (let round = 0; round < 3; round += 1) for (const { email } of USERS) await ofGuest.by.email.get(email);
      for (const { id } of USERS.filter(({ visits }) => visits > 0)) await (id < 20 ? users : ofGuest).update(id, (user) => ({ ...user, visits: 1 }));
      takeSharedImage(work, folder);
      assert.ok(renameAll(join(folder, 'store'), /^LOCK(?=\.changes-)/, 'kept-LOCK') > 0 && renameAll(join(folder, 'store'), /^\.htkv-spare$/, 'kept-spare') > 0);
      return {};
    },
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
    async write(folder, work) {
      await using db = await open(join(work, 'store'), QUIET);
      const [mails, copied, started] = [mailsOf(db), Promise.withResolvers(), []];
      for (const job of upTo(JOBS)) await mails.add(job);
      mails.work((job) => (job < FINISHED ? undefined : (started.push(job), copied.promise)), { concurrency: 2 });
      await until(async () => {
        const { waiting, running } = await mails.counts();
        return started.length === 2 && running === 2 && waiting + running === JOBS - FINISHED;
      });
      const { waiting, running } = await mails.counts();
      takeImage(work, folder);
      copied.resolve();
      return { waiting, running };
    },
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
