/** Proves how many requests an index query takes over HTTP, also where the server does not read links with the catalog. */
import { open } from '@htkv/open';
import { expect, onTestFinished, test } from 'vitest';

import { served } from './served.ts';
import { servedWithKeys } from './with-keys.ts';

interface User {
  readonly id: number;
  readonly email: string;
  readonly city: string;
}

type Proxy = (route: string, forward: () => Promise<Response>) => Promise<Response>;

async function usersBehind(proxy: Proxy = (_route, forward) => forward()) {
  const server = await served();
  let requests = 0;
  const db = await open(server.url, {
    fetch: (url, init) => {
      requests += 1;
      return proxy(new URL(new Request(url).url).pathname, () => fetch(url, init));
    },
  });
  onTestFinished(() => db.close().then(() => server[Symbol.asyncDispose]()));
  const users = await db.collection('users', {
    key: (user: User) => user.id,
    indexes: { email: { of: (user) => user.email, unique: true }, city: (user) => user.city },
  });
  const all = [0, 1, 2].map((id) => ({ id, email: `${id}@example.com`, city: 'Oslo' }));
  await users.putMany(all);
  const { city, email } = users.by;
  // The first use of an index has requests of its own.
  await Promise.all([city.page({ eq: 'Oslo' }), email.get('')]);
  const costOf = async (query: () => unknown, expected: unknown): Promise<number> => {
    const before = requests;
    expect(await query()).toEqual(expected);
    return requests - before;
  };
  return {
    page: () => costOf(async () => (await city.page({ eq: 'Oslo', limit: 2 })).items, all.slice(0, 2)),
    lookups: (length: number) =>
      costOf(
        () => Promise.all(all.slice(0, length).map(async (each) => email.get(each.email))),
        all.slice(0, length),
      ),
  };
}

test('a page and a lone lookup take one request, and concurrent lookups share two', async () => {
  const { page, lookups } = await usersBehind();
  expect([await page(), await lookups(1), await lookups(3)]).toEqual([1, 1, 2]);
});

test('a server that does not announce the feature is not asked', async () => {
  const { page, lookups } = await usersBehind(async (_route, forward) => {
    const response = await forward();
    const headers = [...response.headers].filter(([name]) => name !== 'htkv-features');
    return new Response(response.body, { status: response.status, headers });
  });
  // Two reads, and the requests that take and release their snapshot.
  expect([await page(), await lookups(1)]).toEqual([4, 2]);
});

test('a refusal costs one request, and is remembered', async () => {
  const refused = new Set<string>();
  const { page, lookups } = await usersBehind(async (route, forward) =>
    refused.has(route) ? new Response('', { status: 403 }) : forward(),
  );
  refused.add('/read/links');
  expect([await page(), await page(), await lookups(1)]).toEqual([5, 4, 2]);
});

test('the additional key needs the permission to read it', async () => {
  await using server = await servedWithKeys();
  await server.engine.putMany([
    ['a/link', '1'],
    ['a/target/1', 'found'],
    ['b', 'secret'],
  ]);
  const reader = await server.keyWith('read:a/');
  const body = { gte: 'a/l', lt: 'a/m', limit: 5, targetPrefix: 'a/target/' };
  expect(
    (await reader.send('POST /read/links', { ...body, key: 'a/link', targetKeys: false })).json,
  ).toMatchObject({
    links: [{ target: { key: '', value: 'found' } }],
    entry: { key: 'a/link', value: '1' },
  });
  expect((await reader.send('POST /read/links', { ...body, key: 'a/none' })).json).toMatchObject({
    links: [{ target: { key: 'a/target/1' } }],
    entry: null,
  });
  expect((await reader.send('POST /read/links', { ...body, key: 'b' })).status).toBe(403);
});
