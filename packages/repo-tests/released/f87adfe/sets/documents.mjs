/** Documents with their indexes, and values in each encoding. */
import assert from 'node:assert/strict';
import { join } from 'node:path';

import { encoded, prefixed, tuple } from 'hightower-kv';
import { compressed, encrypted, indexed, structured } from 'hightower-kv/documents';

import { openEngine } from '../../lib/contents.mjs';

const IDS = Array.from({ length: 300 }, (_, id) => id);
const user = (id) => ({ email: `${id}@example.com`, joined: new Date(Date.UTC(2020, 0, 1 + (id % 7))), tags: id % 50 === 0 ? ['rare', 'all'] : ['all'] });
const usersIn = (engine) => encoded(prefixed(engine, 'user/'), { key: tuple(), value: structured() });
const INDEXES = {
  email: { of: ({ email }) => [email], unique: true },
  joined: { of: ({ joined }) => [joined], version: 2 },
  tag: { each: ({ tags }) => tags.map((tag) => [tag]) },
};

async function checkUsers(users) {
  assert.deepEqual(await users.values().toArray(), IDS.map(user));
  assert.deepEqual((await users.by.joined.keys().toArray()).flat(), IDS.toSorted((one, other) => (one % 7) - (other % 7)));
  assert.deepEqual((await users.by.tag.keys({ prefix: ['rare'] }).toArray()).flat(), [0, 50, 100, 150, 200, 250]);
  assert.deepEqual([await users.by.email.count(), await users.by.email.get(['299@example.com'])], [300, user(299)]);
  await assert.rejects(users.put([300], user(1)), { code: 'DOCUMENTS_NOT_UNIQUE' });
  await users.delete([1]);
  await users.put([300], user(1));
  assert.deepEqual(await users.by.email.keys({ prefix: ['1@example.com'] }).toArray(), [[300]]);
}

const [OLD_KEY, NEW_KEY] = [1, 2].map((byte) => new Uint8Array(32).fill(byte));
const RICH = { date: new Date(1234), map: new Map([[1, new Set(['ü'])]]), big: -(2n ** 70n), small: 1n, bytes: Uint8Array.of(0, 255), rest: [undefined, null, true, -0, NaN, Infinity, 0.1, 2 ** 53] };

/** By key: an encoding, and a value. */
const valuesUnder = (masterKey) => ({
  structured: [structured(), RICH],
  short: [compressed('text'), 'not compressed'],
  long: [compressed('json'), ['compressed '.repeat(100)]],
  encrypted: [encrypted('text', { masterKey }), 'secret'],
  all: [encrypted(compressed(structured()), { masterKey, context: 'notes' }), { ...RICH, text: 'long '.repeat(100) }],
});
const TUPLES = [[null], [false], [true], ['a', null, true]];

export const sets = {
  documents: {
    about: 'documents with a unique index, one of several terms, one whose version was raised and one that was dropped; closed',
    async check(folder) {
      await using engine = await openEngine(join(folder, 'store'));
      const users = await indexed(usersIn(engine), INDEXES);
      // A query in a transaction of the engine does not wait for a build, so it shows that none is needed.
      assert.equal(await engine.transaction((transaction) => users.in(transaction).by.joined.count()), 300);
      await checkUsers(users);
    },
  },

  'documents-in-build': {
    about: 'indexes whose build has passed some of the documents; killed',
    async check(folder) {
      await using engine = await openEngine(join(folder, 'store'));
      const users = await indexed(usersIn(engine), INDEXES);
      await users.ready();
      await checkUsers(users);
    },
  },

  encodings: {
    about: 'structured, compressed and encrypted values; tuples with booleans and null; closed',
    async check(folder) {
      await using engine = await openEngine(join(folder, 'store'));
      for (const [key, [value, given]] of Object.entries(valuesUnder({ writing: NEW_KEY, reading: [OLD_KEY] }))) {
        assert.deepEqual(await encoded(engine, { key: 'text', value }).get(key), given, key);
      }
      assert.deepEqual(await usersIn(engine).getMany(TUPLES), TUPLES);
      assert.deepEqual(new Set(await usersIn(engine).keys().toArray()), new Set(TUPLES));
    },
  },
};
