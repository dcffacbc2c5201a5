/** Format 2: its upgrade from a store of 0.9.0, and whom its seal binds. */
import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { readFileSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { HAS_POSTGRES, POSTGRES_BIN } from '@htkv/development/postgres-server';
import { text } from '@htkv/development/text';
import { openPostgres } from '@htkv/postgres';
import { FORMAT_STEPS, openInFormat, sealOf, setSeal } from '@htkv/postgres/internal';
import { describe, expect, test } from 'vitest';

import { newPlace } from './observed.ts';

const DUMP = new URL('../../repo-tests/released/d4cbd00a/stores/postgres/dump.sql', import.meta.url);
const SEALED = { code: 'ENGINE_SEALED', message: expect.stringContaining('moved to elsewhere') as string };

async function releasedPlace(): ReturnType<typeof newPlace> {
  const place = await newPlace();
  await place.server.query(
    readFileSync(DUMP, 'utf8').replaceAll(/(?<=SCHEMA )htkv\b|\bhtkv(?=\.htkv_)/g, place.schema),
  );
  return place;
}

async function urlOfNewRole({ server, schema, url }: Awaited<ReturnType<typeof newPlace>>): Promise<string> {
  const role = `role_${randomUUID().replaceAll('-', '')}`;
  await server.query(`create role ${role} login; grant usage on schema ${schema} to ${role};
    grant execute on all routines in schema ${schema} to ${role};
    grant select, insert, update, delete on all tables in schema ${schema} to ${role}`);
  return Object.assign(new URL(url), { username: role }).href;
}

describe.runIf(HAS_POSTGRES)('in PostgreSQL', () => {
  test('a store of format 1 is upgraded whole by its owner, and until then refused to others', async () => {
    const place = await releasedPlace();
    const { openStore, sql } = place;
    const limitedUrl = await urlOfNewRole(place);
    await expect(openStore({ readOnly: true })).rejects.toMatchObject({ code: 'POSTGRES_FORMAT' });
    await expect(openPostgres(limitedUrl)).rejects.toMatchObject({ code: 'POSTGRES_FORMAT' });
    await using old = await openInFormat(FORMAT_STEPS.slice(0, 1), limitedUrl, {});
    await old.put('before', '');
    const entries = await old.fullEntries().toArray();
    const owner = await openStore();
    expect(await sql('select format, oldest_format from htkv_store')).toEqual([
      { format: 2, oldest_format: 1 },
    ]);
    expect(await owner.fullEntries().toArray()).toEqual(entries);
    expect(text(await owner.get('raw/bytes'))).toBe('not a plain value');
    // The grants from before the upgrade suffice, also to seal.
    await using limited = await openPostgres(limitedUrl);
    await limited.put('after', '');
    await setSeal(limited, 'elsewhere');
    await expect(limited.put('sealed', '')).rejects.toMatchObject(SEALED);
  });

  test('a client of format 1 is refused too, until the store is unsealed', async () => {
    const { url, openStore } = await releasedPlace();
    await using old = await openInFormat(FORMAT_STEPS.slice(0, 1), url, {});
    const store = await openStore();
    await setSeal(store, 'elsewhere');
    await openStore({ historyMs: 1 });
    await expect(old.put('key', '')).rejects.toMatchObject(SEALED);
    expect([await old.has('key'), await sealOf(store)]).toEqual([false, 'elsewhere']);
    await setSeal(store, undefined);
    expect(await old.put('key', '')).toBe('applied');
  });

  test('a renamed schema keeps its seal, and a restored dump has none', async () => {
    const { server, schema, openStore } = await newPlace();
    await setSeal(await openStore(), 'elsewhere');
    const program = join(dirname(realpathSync(join(POSTGRES_BIN!, 'initdb'))), 'pg_dump');
    const dump = execFileSync(program, [`--schema=${schema}`, '--inserts', server.url], { encoding: 'utf8' });
    await server.query(`alter schema ${schema} rename to old_${schema}; ${dump.replaceAll(/^\\.*/gm, '')}`);
    expect(await (await openStore()).put('key', '')).toBe('applied');
    await using renamed = await openPostgres(`${server.url}?schema=old_${schema}`);
    await expect(renamed.put('key', '')).rejects.toMatchObject(SEALED);
  });
});
