/** A schema is stored data: how it is created, upgraded, renamed and shared. */
import { hash } from 'node:crypto';

import { HAS_POSTGRES } from '@htkv/development/postgres-server';
import { text } from '@htkv/development/text';
import { openPostgres, schemaSql } from '@htkv/postgres';
import { FORMAT_STEPS, openInFormat } from '@htkv/postgres/internal';
import { describe, expect, test } from 'vitest';

import { newPlace, Observer } from './observed.ts';

const COMPATIBLE_STEP = 'alter table htkv_entries add column note text;';
const BREAKING_STEP = `drop procedure htkv_commit; update htkv_store set oldest_format = ${FORMAT_STEPS.length + 1};`;

test('the steps that have created stores do not change; add a step instead', () => {
  const digests = FORMAT_STEPS.map((step) => hash('sha256', step.replaceAll(/--.*|\s/g, '')).slice(0, 16));
  expect(digests).toEqual(['8dddd0b96de4f019', 'd06084a34d7aea4a']);
});

test.for(['', 'a"b', "a'b", 'a b', 'pg_store', 'é', 'a'.repeat(64)])(
  'the schema name %j is refused',
  async (name) => {
    const url = `postgres://127.0.0.1:1/none?schema=${encodeURIComponent(name)}`;
    await expect(openPostgres(url)).rejects.toMatchObject({ code: 'VALIDATION_RANGE' });
    expect(() => schemaSql(name)).toThrow('the schema name must be');
  },
);

describe.runIf(HAS_POSTGRES)('in PostgreSQL', () => {
  test('newer releases upgrade a store once, while an older one keeps writing and can open it again', async () => {
    const { url, openStore, sql } = await newPlace();
    const old = await openStore();
    const watch = old.watch();
    const state = { isUpgraded: false, count: 0 };
    const writing = (async () => {
      while (!state.isUpgraded || state.count === 0) state.count = await old.increment('count');
    })();
    const steps = [...FORMAT_STEPS, COMPATIBLE_STEP];
    const newer = await Promise.all([1, 2, 3].map(() => openInFormat(steps, url, new Observer().options)));
    state.isUpgraded = true;
    await writing;
    expect(await newer[0]!.increment('count')).toBe(state.count + 1);
    await Promise.all(newer.map((store) => store.close()));
    expect(await (await openStore()).increment('count')).toBe(state.count + 2);
    expect(await sql('select format, note from htkv_store, htkv_entries')).toEqual([
      { format: steps.length, note: null },
    ]);
    expect((await watch.next()).value).toMatchObject({ value: new TextEncoder().encode('1') });
  });

  test('an upgrade that fails changes nothing, and a read-only handle makes none', async () => {
    const { url, openStore, sql } = await newPlace();
    await (await openStore()).put('key', 'value');
    const steps = [...FORMAT_STEPS, COMPATIBLE_STEP];
    await expect(openInFormat([...steps, 'perform 1 / 0;'], url, {})).rejects.toMatchObject({
      code: 'POSTGRES_REFUSED',
    });
    await expect(openInFormat(steps, url, { readOnly: true })).rejects.toMatchObject({
      code: 'POSTGRES_FORMAT',
    });
    expect(await sql('select format from htkv_store')).toEqual([{ format: FORMAT_STEPS.length }]);
    await (await openInFormat(steps, url, {})).close();
  });

  test('after an upgrade that ends an old format, its release can neither write nor open', async () => {
    const { url, openStore } = await newPlace();
    const old = await openStore();
    await (await openInFormat([...FORMAT_STEPS, BREAKING_STEP], url, {})).close();
    await expect(old.put('key', '')).rejects.toMatchObject({ code: 'POSTGRES_FORMAT' });
    await expect(openStore()).rejects.toMatchObject({ code: 'POSTGRES_FORMAT' });
  });

  test('a renamed schema stays a store of its own beside a new one with its old name', async () => {
    const { server, schema, openStore } = await newPlace();
    const store = await openStore();
    await store.put('key', 'old');
    const renamed = `Copy-${schema}`;
    await server.query(`alter schema ${schema} rename to "${renamed}"`);
    await expect(store.get('key')).rejects.toMatchObject({ code: 'STORAGE_NOT_FOUND' });
    await (await openStore()).put('key', 'new');
    await using copy = await openPostgres(`${server.url}?schema=${renamed}`, { createIfMissing: false });
    await copy.put('other', '');
    expect([text(await copy.get('key')), text(await store.get('key')), await store.count()]).toEqual([
      'old',
      'new',
      1,
    ]);
  });

  test("schemaSql runs in an application's migration, twice, beside its tables and under a publication", async () => {
    const { server, schema, openStore } = await newPlace();
    await server.query(`create schema ${schema}; create table ${schema}.entries (id int); set search_path = ${schema};
      ${schemaSql(schema)} ${schemaSql(schema)} insert into entries values (1)`);
    const names = await server.query<{ name: string; hasKey: boolean }>(
      `select relname as name, exists (select from pg_index where indrelid = c.oid and indisprimary) as "hasKey"
        from pg_class c where relnamespace = $1::regnamespace and relkind = 'r' and relname <> 'entries'`,
      [schema],
    );
    expect(names.filter(({ name, hasKey }) => !name.startsWith('htkv_') || !hasKey)).toEqual([]);
    expect(await (await openStore({ createIfMissing: false })).put('key', '')).toBe('applied');
  });

  test.for([{ createIfMissing: false }, { readOnly: true }])(
    'with %j, a missing store is not created',
    async (options) => {
      const { server, schema, openStore } = await newPlace();
      await expect(openStore(options)).rejects.toMatchObject({ code: 'STORAGE_NOT_FOUND' });
      expect(await server.query('select from pg_namespace where nspname = $1', [schema])).toEqual([]);
    },
  );
});
