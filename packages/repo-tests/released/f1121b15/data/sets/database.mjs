/** Directories that were written through `open`. */
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { open } from 'hightower-kv';

import { skip } from '../../../21aa9dc/data/clock.mjs';
import { QUIET } from '../../../5900646/data/contents.mjs';
import { takeImage } from '../../../dd5d6eed/data/sets/database.mjs';
import { freshFolder, includes } from '../../lib/earlier.mjs';

const HOUR = 3_600_000;
const COUNT = 1500;
const USERS = Array.from({ length: COUNT }, (_, id) => ({ id, email: `${id}@example.com` }));
/** The documents whose term the new version changes, although it lists the index as unchanged. */
const CHANGED = [0, COUNT - 1];

// The check warns about the changed terms.
process.removeAllListeners('warning');

const migrate = (user) => (CHANGED.includes(user.id) ? { ...user, email: `${user.id}@example.org` } : user);
const usersOf = (db, more) => db.collection('users', { key: ({ id }) => id, indexes: { email: { of: ({ email }) => email, unique: true } }, ...more });
const keptUsersOf = (db, migrate) => usersOf(db, { version: 1, migrate, unchangedIndexes: { version: 1, names: ['email'] } });

export const sets = {
  'index-check': {
    about: 'an index that a new version kept although two of its terms changed; killed while it was checked, once among the documents and once among the entries',
    async write(folder, work) {
      const dataDir = join(work, 'store');
      {
        await using db = await open(dataDir, QUIET);
        await (await usersOf(db)).putMany(USERS);
      }
      await using db = await open(dataDir, QUIET);
      const images = [];
      // A slow migration makes the check pause after each step.
      await keptUsersOf(db, (user) => (skip(1), migrate(user)));
      do {
        await db.store.commit([], { durability: 'disk' });
        takeImage(dataDir, images[images.push(freshFolder()) - 1]);
        await new Promise((resolve) => setImmediate(resolve));
      } while ((await db.stats()).tasks.length > 0);
      const tasks = {};
      for (const image of images) {
        await using reader = await open(image, { readOnly: true });
        const [[, progress] = []] = await reader.store.entries({ prefix: 'collections/users/d#/progress/' }).toArray();
        const name = progress?.[0] === 0xff ? 'entries' : 'documents';
        if (progress === undefined || name in tasks) continue;
        [tasks[name]] = (await reader.stats()).tasks;
        takeImage(image, join(folder, name));
      }
      assert.deepEqual(Object.keys(tasks), ['documents', 'entries']);
      return { tasks };
    },
    async check(folder, { tasks }) {
      for (const name of Object.keys(tasks)) {
        await using db = await open(join(folder, name), QUIET);
        const { tasks: found } = await db.stats();
        includes(found, [{ kind: 'check', collection: 'users', index: 'email' }], name);
        assert.ok(found[0].done > 0, 'the stored position is understood');
        const users = await keptUsersOf(db, migrate);
        await assert.rejects(users.add({ ...USERS[COUNT - 2], id: COUNT }), { code: 'DOCUMENTS_NOT_UNIQUE' });
        await users.ready();
        assert.deepEqual(await users.by.email.terms().toArray(), USERS.map((user) => migrate(user).email).sort());
        assert.deepEqual([await users.verify(), (await db.stats()).tasks], [[], []]);
      }
    },
  },

  'withdrawn-write': {
    about: "a guest's write that timed out behind a reservation, and the name of the file that withdrew it; killed",
    async write(folder, work) {
      const dataDir = join(work, 'store');
      await using owner = await open(dataDir, QUIET);
      await using guest = await open(dataDir, { ...QUIET, callTimeoutMs: 1000 });
      await guest.put('credit', 0);
      let files;
      let next = Promise.withResolvers();
      // Started outside the transaction, whose own writes do not wait.
      const rival = async () => {
        for (let credit = 1; files === undefined; credit += 1) {
          const resume = await next.promise;
          next = Promise.withResolvers();
          await guest.put('credit', credit).catch((error) => {
            assert.equal(error.code, 'CLIENT_COMMIT_UNKNOWN');
            files = readdirSync(join(dataDir, '.htkv-shared')).filter((name) => name.startsWith('withdrawn-'));
            takeImage(work, folder);
          });
          resume();
        }
      };
      const attempt = async (tx) => {
        const credit = await tx.get('credit');
        await new Promise((resume) => next.resolve(resume));
        await tx.put('seen', credit);
        return credit;
      };
      const [credit] = await Promise.all([owner.transaction(attempt), rival()]);
      assert.equal(files.length, 1);
      return { credit, files };
    },
    async check(folder, { credit, files }) {
      // The archives cannot hold a folder whose name begins with a dot.
      const dataDir = join(folder, 'store');
      mkdirSync(join(dataDir, '.htkv-shared'), { mode: 0o700 });
      for (const name of files) writeFileSync(join(dataDir, '.htkv-shared', name), '');
      await using owner = await open(dataDir, QUIET);
      await using guest = await open(dataDir, { ...QUIET, callTimeoutMs: HOUR });
      assert.deepEqual(await guest.getMany(['credit', 'seen']), [credit, undefined]);
      await guest.put('credit', credit + 1);
      assert.equal(await owner.get('credit'), credit + 1);
    },
  },
};
