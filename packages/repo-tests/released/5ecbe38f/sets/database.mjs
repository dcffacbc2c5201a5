/** Directories that were written through `open`. */
import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';

import { open } from 'hightower-kv';

import { includes } from '../../lib/checks.mjs';
import { QUIET } from '../../lib/contents.mjs';
import { FAR } from '../../lib/describe.mjs';
import { ENTRIES } from '../values.ts';

const USERS = [1, 2, 3].map((id) => ({ id, email: `${id}@example.com` }));

/** Copies a folder that is in use, as a kill would leave it. A socket cannot be copied. */
export const takeSharedImage = (from, to) => cpSync(from, to, { recursive: true, filter: (path) => !path.endsWith('.htkv-shared') });

const usersOf = (db) => db.collection('users', { key: ({ id }) => id, indexes: { email: { of: ({ email }) => email, unique: true } } });
const notesOf = (db, migrate) => db.collection('notes', { key: ({ id }) => id, version: 1, migrate, indexes: { title: ({ title }) => title } });

export const sets = {
  database: {
    about: 'plain values of every type from an owner and a guest, with expiry times and a cursor; a collection, a job and a held lock; killed',
    async check(folder, { cursor, token }) {
      await using db = await open(join(folder, 'store'), QUIET);
      assert.deepEqual(await db.entries().toArray(), ENTRIES);
      assert.deepEqual(await db.getMany(['deleted', 'expired', ...ENTRIES.map(([key]) => key)]), [undefined, undefined, ...ENTRIES.map(([, value]) => value)]);
      assert.deepEqual((await db.page({ prefix: ['session'], cursor })).keys, [['session', 'a'], ['session', 'b']]);

      const users = await usersOf(db);
      assert.deepEqual([await users.values().toArray(), await users.by.email.get('2@example.com'), await users.verify()], [USERS, USERS[1], []]);
      includes(await db.queue('mails').counts(), { waiting: 1 });
      await using lock = await db.lock('report', { wait: false });
      assert.ok(lock.token > token, 'the fencing token increases');

      await using watch = db.watch({ key: 'long' });
      await db.update('long', (text) => text.slice(0, 6));
      includes((await watch.next()).value, { value: 'a long', expiresAt: FAR });
    },
  },

  'skipped-documents': {
    about: 'an index whose build skipped a document that failed to migrate; closed',
    async check(folder) {
      await using db = await open(join(folder, 'store'), QUIET);
      // The version is the same, so only the marker says that the document still has to be indexed.
      const notes = await notesOf(db, ({ id, title = 'mended' }) => ({ id, title: title.toUpperCase() }));
      await notes.ready();
      assert.deepEqual([await notes.by.title.keys().toArray(), await notes.verify()], [[2, 1, 3], []]);
    },
  },
};
