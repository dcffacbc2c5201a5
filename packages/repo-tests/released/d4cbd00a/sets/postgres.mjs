/** A store in PostgreSQL, as plain SQL that any client can run. */
import { execFileSync } from 'node:child_process';
import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { HAS_POSTGRES, POSTGRES_BIN, startPostgres } from '@htkv/development/postgres-server';
import { open } from 'hightower-kv';

import { checkApplication, HOUR, writeApplication } from '../application.mjs';

export const sets = {
  postgres: {
    about: 'pg_dump of the schema htkv, with the data of the set `database`',
    async write(folder) {
      await using server = await startPostgres({ fsync: 'off' });
      await using db = await open(server.url);
      const expected = await writeApplication(db);
      const program = join(dirname(realpathSync(join(POSTGRES_BIN, 'initdb'))), 'pg_dump');
      const dump = execFileSync(program, ['--schema=htkv', '--inserts', '--no-owner', server.url], { encoding: 'utf8' });
      // These two commands are for psql alone.
      writeFileSync(join(folder, 'dump.sql'), dump.replaceAll(/^\\(?:un)?restrict .*\n/gm, ''));
      return expected;
    },
    async check(folder, expected) {
      if (!HAS_POSTGRES) return console.log('skipped postgres: PostgreSQL is not installed');
      await using server = await startPostgres({ fsync: 'off' });
      await server.query(readFileSync(join(folder, 'dump.sql'), 'utf8'));
      await using db = await open(server.url, { timeoutMs: HOUR });
      await checkApplication(db, expected);
    },
  },
};
