/** What an application keeps through `open`. The same data is frozen in a directory, in a backup, in copies and in PostgreSQL. */
import assert from 'node:assert/strict';

import { ENTRIES } from '../5ecbe38f/values.ts';
import { includes } from '../lib/checks.mjs';
import { FAR } from '../lib/describe.mjs';

export const HOUR = 3_600_000;

const USERS = Array.from({ length: 12 }, (_, id) => ({ id, email: `${id}@example.com` }));
const BUFFER = Uint8Array.of(1, 2, 255).buffer;
const YEARLY = { id: 'yearly', repeat: { cron: '30 2 1 1 *', timeZone: 'Europe/Berlin' }, delay: 100 * 365 * 24 * HOUR };

const key = ({ id }) => id;
const email = { of: ({ email }) => email, unique: true };
const usersOf = (db) => db.collection('users', { key, indexes: { email } });
const patientsOf = (db) => db.collection('patients', { key, indexes: { email: { ...email, plaintext: true } }, encryption: { masterKey: new Uint8Array(32).fill(9) } });

export async function writeApplication(db) {
  await db.putMany(ENTRIES);
  await db.put(['zone', 'buffer'], BUFFER, { expiresAt: FAR });
  await db.put('deleted', true);
  await db.delete('deleted');
  await db.store.put('raw/bytes', 'not a plain value');
  for (const collectionOf of [usersOf, patientsOf]) await (await collectionOf(db)).putMany(USERS);
  await db.queue('reports').add('sales', YEARLY);
  const lock = await db.lock('report', { ttl: HOUR });
  await lock.release();
  return { token: lock.token, version: (await db.getEntry(['zone', 'buffer'])).version };
}

/** Reads everything, and writes to the collections and the lock. */
export async function checkApplication(db, { token, version }) {
  assert.deepEqual(await db.entries().toArray(), [...ENTRIES, [['zone', 'buffer'], BUFFER]]);
  includes(await db.getEntry(['zone', 'buffer']), { expiresAt: FAR, version });
  assert.equal(new TextDecoder().decode(await db.store.get('raw/bytes')), 'not a plain value');
  for (const collectionOf of [usersOf, patientsOf]) {
    const users = await collectionOf(db);
    assert.deepEqual([await users.values().toArray(), await users.by.email.get(USERS[7].email), await users.verify()], [USERS, USERS[7], []]);
    await assert.rejects(users.add({ ...USERS[1], id: 100 }), { code: 'DOCUMENTS_NOT_UNIQUE' });
    await users.update(1, (user) => ({ ...user, email: 'new@example.com' }));
    assert.deepEqual([await users.by.email.count(), await users.verify()], [USERS.length, []]);
  }
  const reports = db.queue('reports');
  includes(await reports.add('sales', { ...YEARLY, replace: true }), { added: false }, 'the same schedule and data');
  includes(await reports.counts(), { waiting: 0, delayed: 1, running: 0, dead: 0 });
  const lock = await db.lock('report', { ttl: HOUR });
  assert.ok(lock.token > token, 'the fencing token increases');
  await lock.release();
}
