/** Collections, and cursors into them. */
import assert from 'node:assert/strict';
import { join } from 'node:path';

import { encoded, prefixed, tuple } from 'hightower-kv';
import { collection, indexed } from 'hightower-kv/documents';

import { openEngine } from '../../lib/contents.mjs';

const [OLD_KEY, NEW_KEY] = [1, 2].map((byte) => new Uint8Array(32).fill(byte));
const IDS = Array.from({ length: 40 }, (_, id) => id);
const oldUser = (id) => ({ id, email: `${id}@example.com`, team: `team ${id % 2}`, joined: new Date(id), tags: id % 10 === 0 ? ['all', 'rare'] : ['all'], about: 'long '.repeat(50) });
const user = (id) => ({ ...oldUser(id), plan: id < 20 ? 'migrated from 0' : 'paid' });

const indexes = {
  email: { of: ({ email }) => email, unique: true, plaintext: true },
  team: { of: ({ team, joined }) => [team, joined], plaintext: true },
  tag: { each: ({ tags }) => tags, version: 2, plaintext: true },
};
const VERSION_1 = { version: 1, migrate: (old, version) => ({ ...old, plan: `migrated from ${version}` }), compression: true };
const CURRENT = { ...VERSION_1, encryption: { masterKey: { writing: NEW_KEY, reading: [OLD_KEY] } } };
const key = ({ id }) => id;
const openUsers = (engine, options) => collection(engine, 'users', { key, indexes, ...options });
const openScores = (engine) => indexed(encoded(prefixed(engine, 'score/'), { key: tuple(), value: 'json' }), { points: { of: (points) => [points] } });

/** A key of each type, by the name of its collection. */
const KEYS = { 'strings/100% ü': 'a\0ü', numbers: -1.5, bigints: 2n ** 62n, dates: new Date(1234), compound: ['ada', 7, true] };

/** Each query, with the keys of its second page. */
const queriesOf = (users, scores) => ({
  keys: [users, { limit: 3 }, [3, 4, 5]],
  unique: [users.by.email, { gte: '1', lt: '2', limit: 2 }, [12, 13]],
  reverse: [users.by.team, { prefix: ['team 1'], reverse: true, limit: 2 }, [35, 33]],
  equalTerms: [users.by.tag, { eq: 'rare', limit: 2 }, [20, 30]],
  indexed: [scores.by.points, { limit: 2 }, [[37], [36]]],
});

export const sets = {
  collections: {
    about: 'documents of two versions: plain, compressed, and encrypted with two keys; every type of key and index; a dropped index; cursors; killed',
    async check(folder, { generated, cursors }) {
      await using engine = await openEngine(join(folder, 'store'));
      const users = await openUsers(engine, CURRENT);
      // A query in a transaction of the engine does not wait for an index build, so this shows that none is needed.
      assert.equal(await engine.transaction((transaction) => users.in(transaction).by.team.count()), 40);
      assert.deepEqual([await users.values().toArray(), await users.verify()], [IDS.map(user), []]);
      assert.deepEqual([await users.by.tag.count(), await users.by.tag.count({ distinct: false })], [40, 44]);
      for (const [name, [source, range, keys]] of Object.entries(queriesOf(users, await openScores(engine)))) {
        assert.deepEqual((await source.page({ ...range, cursor: cursors[name] })).keys, keys, `the cursor ${name}`);
      }
      for (const [name, id] of Object.entries(KEYS)) {
        const documents = await collection(engine, name, { key });
        assert.deepEqual([await documents.keys().toArray(), await documents.get(id)], [[id], { id }], name);
      }
      const notes = await collection(engine, 'notes');
      const added = await notes.add({ note: 3 });
      assert.deepEqual(await notes.entries().toArray(), [...generated, added].map((id, index) => [id, { note: index + 1 }]));

      await assert.rejects(users.put({ ...user(1), id: 100 }), { code: 'DOCUMENTS_NOT_UNIQUE' });
      await users.delete(0);
      await users.reencode();
      const rotated = await openUsers(engine, { ...VERSION_1, encryption: { masterKey: NEW_KEY, required: true } });
      assert.deepEqual([await rotated.values().toArray(), await rotated.verify()], [IDS.slice(1).map(user), []]);
    },
  },
};
