/** Proves that handles share transactions if, and only if, they reach the same store. */
import { atPort, HAS_POSTGRES, startPostgres } from '@htkv/development/postgres-server';
import { open, type Database } from '@htkv/open';
import { errorCode } from '@htkv/store';
import { describe, expect, test } from 'vitest';

import { FaultyProxy } from '../failures/proxy.ts';

const QUICK = { fsync: 'off' };

function join(owner: Database, other: Database): Promise<unknown> {
  return owner
    .transaction((tx) => other.queue('mails').in(tx).add('mail'))
    .then(() => 'committed', errorCode);
}

/** Without a path, the database is named after the user. */
function asUser(url: string, username: string, pathname = ''): string {
  return Object.assign(new URL(url), { username, pathname }).href;
}

describe.runIf(HAS_POSTGRES)('two handles at one address', () => {
  test('are told apart by their database, also if it is a copy, and not by their role or a restart', async () => {
    await using server = await startPostgres(QUICK);
    for (const statement of [
      'create role shop login superuser',
      'create role blog login superuser',
      'create database shop',
    ])
      await server.query(statement);
    await (await open(asUser(server.url, 'shop'))).close();
    await server.query('create database blog template shop');
    await using shop = await open(asUser(server.url, 'shop'));
    await using blog = await open(asUser(server.url, 'blog'));
    expect(await join(shop, blog)).toBe('VALIDATION_TYPE');

    await server.stop('SIGINT');
    await server.start();
    await using otherRole = await open(asUser(server.url, 'blog', '/shop'));
    expect([await join(shop, otherRole), await join(blog, otherRole)]).toEqual([
      'committed',
      'VALIDATION_TYPE',
    ]);
  });

  test('are told apart if one reaches a clone of the server', async () => {
    await using server = await startPostgres(QUICK);
    await using proxy = await FaultyProxy.start(server.port);
    const url = atPort(server.url, proxy.port);
    await (await open(server.url)).close();
    await using clone = await server.startStandby();
    await clone.query('select pg_promote(true, 600)');
    // The first handle keeps its one connection.
    await using original = await open(url, { connectionsMax: 1 });
    proxy.target = clone.port;
    await using cloned = await open(`${url}?application_name=clone`);
    expect(await join(original, cloned)).toBe('VALIDATION_TYPE');
  });
});
