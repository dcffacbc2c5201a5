/** Directories that were written through `open`. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { open } from 'hightower-kv';

import { includes, until } from '../../lib/checks.mjs';
import { QUIET } from '../../lib/contents.mjs';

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
    async check(folder, { tasks }) {
      for (const name of Object.keys(tasks)) {
        await using db = await open(join(folder, name), QUIET);
        // `stats()` reports the previous list, at first an empty one, when reading it takes more than half a second.
        let found;
        await until(async () => (found = (await db.stats()).tasks).length > 0);
        includes(found, [{ kind: 'check', collection: 'users', index: 'email' }], name);
        assert.ok(found[0].done > 0, 'the stored position is understood');
        const users = await keptUsersOf(db, migrate);
        await assert.rejects(users.add({ ...USERS[COUNT - 2], id: COUNT }), { code: 'DOCUMENTS_NOT_UNIQUE' });
        await users.ready();
        assert.deepEqual(await users.by.email.terms().toArray(), USERS.map((user) => migrate(user).email).sort());
        assert.deepEqual(await users.verify(), []);
        await until(async () => (await db.stats()).tasks.length === 0);
      }
    },
  },

  'withdrawn-write': {
    about: "a guest's write that timed out behind a reservation, and the name of the file that withdrew it; killed",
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
