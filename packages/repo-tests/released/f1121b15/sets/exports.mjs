/** Exports of htkvctl. */
import assert from 'node:assert/strict';
import { join } from 'node:path';

import { open } from 'hightower-kv';

import { freshFolder, includes } from '../../lib/checks.mjs';
import { QUIET } from '../../lib/contents.mjs';
import { FAR } from '../../lib/describe.mjs';
import { htkvctl } from '../../lib/htkvctl.mjs';

const FORMATS = ['jsonl', 'json', 'csv', 'cbor'];
const RAW = [['-1', 'a key like a number'], ['cell', 'a;=1+1'], ['formula', '=1+1']];
const USER = { id: 1, email: '1@example.com' };

const usersOf = (db) => db.collection('users', { key: ({ id }) => id, indexes: { email: { of: ({ email }) => email, unique: true } } });

export const sets = {
  exports: {
    about: 'a database with a value that expires, a collection, and raw keys that a spreadsheet could take for formulas, exported in each format',
    async check(folder, { entries, version }) {
      for (const format of FORMATS) {
        const [dataDir, keepsVersions] = [freshFolder(), format !== 'csv'];
        const { code, lines } = await htkvctl(['import', '-d', dataDir, '--json', ...(keepsVersions ? ['--keep-versions'] : []), join(folder, 'files', `all.${format}`)]);
        includes([code, JSON.parse(lines[0])], [0, { entries, skipped: 0, stale: 0 }], format);
        await using db = await open(dataDir, QUIET);
        for (const [key, value] of RAW) assert.equal(new TextDecoder().decode(await db.store.get(key)), value);
        includes(await db.getEntry('session'), { value: Date, expiresAt: FAR, version: keepsVersions ? version : Number }, format);
        assert.deepEqual([await (await usersOf(db)).by.email.get(USER.email), await db.store.count()], [USER, entries]);
      }
    },
  },
};
