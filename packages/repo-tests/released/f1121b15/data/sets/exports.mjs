/** Exports of htkvctl. */
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';

import { open } from 'hightower-kv';

import { QUIET } from '../../../5900646/data/contents.mjs';
import { FAR, freshFolder, includes, loadFirst } from '../../lib/earlier.mjs';

const { htkvctl } = await loadFirst('lib/htkvctl.mjs');

const FORMATS = ['jsonl', 'json', 'csv', 'cbor'];
const RAW = [['-1', 'a key like a number'], ['cell', 'a;=1+1'], ['formula', '=1+1']];
const USER = { id: 1, email: '1@example.com' };

const usersOf = (db) => db.collection('users', { key: ({ id }) => id, indexes: { email: { of: ({ email }) => email, unique: true } } });

export const sets = {
  exports: {
    about: 'a database with a value that expires, a collection, and raw keys that a spreadsheet could take for formulas, exported in each format',
    async write(folder, work) {
      await using db = await open(work, QUIET);
      for (const [key, value] of RAW) await db.store.put(key, value);
      await (await usersOf(db)).put(USER);
      await db.put('session', new Date(5), { expiresAt: FAR });
      mkdirSync(join(folder, 'files'));
      for (const format of FORMATS) includes(await htkvctl(['export', '-d', work, '--format', format, '-o', join(folder, 'files', `all.${format}`)]), { code: 0 });
      return { entries: await db.store.count(), version: (await db.getEntry('session')).version };
    },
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
