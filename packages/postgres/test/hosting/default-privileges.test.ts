/** Proves that default privileges let no other role into a store, and that explicit grants do. */
import { randomUUID } from 'node:crypto';

import { HAS_POSTGRES, sharedPostgres } from '@htkv/development/postgres-server';
import { rejectionOf } from '@htkv/development/results';
import { open } from '@htkv/open';
import { schemaSql } from '@htkv/postgres';
import { FORMAT_STEPS, openInFormat } from '@htkv/postgres/internal';
import pg from 'pg';
import { describe, expect, onTestFinished, test } from 'vitest';

interface Host {
  /** A role without rights of its own, whose name needs quoting. */
  readonly role: string;
  readonly urlOf: (schema: string, username?: string) => string;
  readonly sql: (text: string) => Promise<Record<string, unknown>[]>;
  /** The store's tables on which the role has any privilege. */
  readonly reachable: () => Promise<unknown[]>;
}

/** A database of its own, because default privileges apply to all of it. */
async function newHost(): Promise<Host> {
  const server = await sharedPostgres();
  const database = `test_${randomUUID().replaceAll('-', '')}`;
  const role = `Anon-${database}`;
  await server.query(`create database ${database}`);
  await server.query(`create role "${role}" login`);
  const url = Object.assign(new URL(server.url), { pathname: `/${database}` });
  const client = new pg.Client(url.href);
  await client.connect();
  onTestFinished(() => client.end());
  const sql: Host['sql'] = async (text) => (await client.query(text)).rows as Record<string, unknown>[];
  return {
    role,
    sql,
    urlOf: (schema, username = url.username) =>
      Object.assign(new URL(url), { username, search: `?schema=${schema}` }).href,
    reachable: () =>
      sql(`select relname from pg_class where relname like 'htkv%' and relkind = 'r'
      and has_table_privilege('${role}', oid, 'select, insert, update, delete, truncate, references, trigger')`),
  };
}

/** The grants of the manual. */
function grantsSql(role: string, privileges: string): string {
  return `grant usage on schema public to "${role}"; grant execute on all routines in schema public to "${role}";
    grant ${privileges} on all tables in schema public to "${role}";`;
}

/** A store of format 1 in `public`, without the comments that later releases add. */
async function createEarlierStore({ sql }: Host): Promise<void> {
  await sql(`${FORMAT_STEPS[0]!} update htkv_store set format = 1`);
}

describe.runIf(HAS_POSTGRES)('default privileges', () => {
  test.for([
    ['public', 'in schema public grant all on tables to ROLE with grant option'],
    ['htkv', 'grant select on tables to public'],
  ] as const)('are revoked from a new store in %s: %s', async ([schema, privileges]) => {
    const { role, urlOf, sql, reachable } = await newHost();
    await sql(`alter default privileges ${privileges.replace('ROLE', `"${role}"`)};
      alter default privileges grant all on schemas to "${role}"; create table own (id int)`);
    await using db = await open(urlOf(schema));
    await db.put('key', 1);
    expect(await reachable()).toEqual([]);
    expect(
      await sql(`select has_table_privilege('${role}', 'own', 'select') as own,
      has_schema_privilege('${role}', '${schema}', 'create') as creates`),
    ).toEqual([{ own: true, creates: false }]);

    await sql(`grant usage on schema ${schema} to "${role}";
      grant select, insert, update, delete on all tables in schema ${schema} to "${role}"; ${schemaSql(schema)}`);
    await (await open(urlOf(schema))).close();
    await using granted = await open(urlOf(schema, role));
    expect(await granted.update('key', (value: number = 0) => value + 1)).toBe(2);
  });

  test.for([
    ['of an earlier release', 'null'],
    ['that was restored from a dump', "'htkv: default privileges were revoked from table 1'"],
  ] as const)('on a store %s are reported, until schemaSql revokes them', async ([, comment]) => {
    const { role, urlOf, sql, reachable } = await newHost();
    await sql(schemaSql('public'));
    for (const { tablename } of await sql("select tablename from pg_tables where schemaname = 'public'"))
      await sql(`comment on table ${String(tablename)} is ${comment}`);
    await sql(grantsSql(role, 'select, insert, update, delete'));
    // Without a default privilege, that grant was meant.
    await (await open(urlOf('public'))).close();

    await sql(`alter default privileges in schema public grant all on tables to "${role}"`);
    await expect(open(urlOf('public'))).rejects.toMatchObject({
      code: 'POSTGRES_EXPOSED',
      message: expect.stringContaining(role),
    });
    await (await open(urlOf('public'), { readOnly: true })).close();
    await (await open(urlOf('public', role))).close();

    await sql(schemaSql('public'));
    expect(await reachable()).toEqual([]);
    await (await open(urlOf('public'))).close();
    expect(await rejectionOf(open(urlOf('public', role)))).toBe('POSTGRES_REFUSED');
  });

  test.for([
    ['all on tables', 'ROLE'],
    ['select on tables', 'ROLE'],
    ['select, insert, update, delete on tables', 'ROLE'],
    ['select on tables', 'public'],
    ['all on tables; all on routines', 'ROLE'],
  ] as const)(
    'that were dropped leave a store exposed, until schemaSql: %s to %s',
    async ([privileges, to]) => {
      const host = await newHost();
      const { role, urlOf, sql, reachable } = host;
      const grantee = to.replace('ROLE', `"${role}"`);
      await sql(`grant usage on schema public to ${grantee}`);
      for (const each of privileges.split(';'))
        await sql(`alter default privileges grant ${each} to ${grantee}`);
      await createEarlierStore(host);
      for (const each of privileges.split(';'))
        await sql(`alter default privileges revoke ${each} from ${grantee}`);

      expect(await rejectionOf(open(urlOf('public')))).toBe('POSTGRES_EXPOSED');
      await sql(schemaSql('public'));
      expect(await reachable()).toEqual([]);
      await (await open(urlOf('public'))).close();
    },
  );

  test('that look like explicit grants are revoked too, if they are dropped after the error', async () => {
    const host = await newHost();
    const { role, urlOf, sql, reachable } = host;
    await sql(`grant usage on schema public to "${role}"; alter default privileges grant select on tables to "${role}";
      alter default privileges grant execute on routines to "${role}"`);
    await createEarlierStore(host);
    expect(await rejectionOf(open(urlOf('public')))).toBe('POSTGRES_EXPOSED');
    await sql(`alter default privileges revoke all on tables from "${role}";
      alter default privileges revoke all on routines from "${role}"`);
    expect(await rejectionOf(open(urlOf('public')))).toBe('POSTGRES_EXPOSED');
    await sql(schemaSql('public'));
    expect(await reachable()).toEqual([]);
  });

  test.for(['open', 'schemaSql'])('an upgrade by %s keeps the grants of the manual', async (upgrader) => {
    const host = await newHost();
    const { role, urlOf, sql } = host;
    const reader = `Reader-${randomUUID()}`;
    await sql(
      `create role "${reader}" login; alter default privileges revoke execute on routines from public`,
    );
    await createEarlierStore(host);
    await sql(grantsSql(role, 'select, insert, update, delete') + grantsSql(reader, 'select'));
    await (await openInFormat(FORMAT_STEPS.slice(0, 1), urlOf('public', role), {})).close();
    expect(await rejectionOf(open(urlOf('public', role)))).toBe('POSTGRES_FORMAT');

    if (upgrader === 'open') await (await open(urlOf('public'))).close();
    else await sql(schemaSql('public'));
    expect(await sql('select format from htkv_store')).toEqual([{ format: FORMAT_STEPS.length }]);
    await using writing = await open(urlOf('public', role));
    await using reading = await open(urlOf('public', reader));
    await writing.put('key', 1);
    expect(await reading.get('key')).toBe(1);
    // An offset takes several reads, and so the routines of the new format.
    expect(await reading.keys({ offset: 1 }).toArray()).toEqual([]);
  });
});
