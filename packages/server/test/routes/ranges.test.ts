/** Proves that ranges come page by page, whole and in order, while others write, and without the hidden keys. */
import { afterAll, beforeAll, expect, test } from 'vitest';

import { request } from '../request.ts';
import { served, type Served } from '../served.ts';

interface Page {
  readonly entries: readonly { readonly key: string; readonly value?: string; readonly version: number }[];
  readonly cursor?: string;
}

let server: Served;
beforeAll(async () => {
  server = await served({ trustsLocal: true });
  await server.engine.putMany(
    Array.from({ length: 25 }, (_, index) => [`key ${String(index).padStart(2, '0')}`, `${index}`]),
  );
  await server.engine.putMany([
    ['auth/secret', 'x'],
    ['auth0', 'after'],
    ['auth', 'before'],
  ]);
});
afterAll(() => server[Symbol.asyncDispose]());

async function page(query: string): Promise<Page> {
  const { status, json } = await request(`${server.url}/entries?${query}`);
  expect(status).toBe(200);
  return json as Page;
}

async function allKeys(query: string): Promise<string[]> {
  const keys: string[] = [];
  for (let cursor = ''; ;) {
    const { entries, cursor: next } = await page(query + cursor);
    keys.push(...entries.map(({ key }) => key));
    if (next === undefined) return keys;
    cursor = `&cursor=${next}`;
  }
}

test('pages join to the whole range, in both directions', async () => {
  const expected = Array.from({ length: 25 }, (_, index) => `key ${String(index).padStart(2, '0')}`);
  for (const limit of [1, 5, 24, 25, 26]) {
    expect(await allKeys(`prefix=key&limit=${limit}`)).toEqual(expected);
    expect(await allKeys(`prefix=key&limit=${limit}&reverse=true`)).toEqual(expected.toReversed());
  }
  expect(await allKeys('gte=key%2005&lt=key%2008&values=false')).toEqual(expected.slice(5, 8));
});

test('an offset passes visible keys only, and only before the first page', async () => {
  for (const query of ['limit=4', 'limit=4&reverse=true', 'limit=4&values=false&gt=auth&lt=key%2009']) {
    const all = await allKeys(query);
    for (let offset = 0; offset <= all.length + 1; offset += 1)
      expect(await allKeys(`${query}&offset=${offset}`)).toEqual(all.slice(offset));
  }
  expect((await request(`${server.url}/entries?offset=-1`)).status).toBe(400);
});

test('a cursor stays valid when its key is gone', async () => {
  await server.engine.putMany([
    ['gone 1', ''],
    ['gone 2', ''],
    ['gone 3', ''],
  ]);
  const { cursor } = await page('prefix=gone&limit=2');
  await server.engine.delete('gone 2');
  expect((await page(`prefix=gone&cursor=${cursor}`)).entries.map(({ key }) => key)).toEqual(['gone 3']);
  await server.engine.clear({ prefix: 'gone' });
});

test('an entry is as htkvctl prints it', async () => {
  const { version, timestamp } = server.engine.getEntry('key 07')!;
  const entry = { key: 'key 07', value: '7', encoding: 'utf8', version, timestamp };
  expect((await page('gte=key%2007&limit=1')).entries).toEqual([entry]);
  expect((await page('prefix=6b657920&encoding=hex&limit=1')).entries).toMatchObject([
    { key: '6b6579203030', value: '30', encoding: 'hex' },
  ]);
  expect((await page('gte=key%2007&limit=1&values=false')).entries).toEqual([
    { key: 'key 07', encoding: 'utf8', version },
  ]);
});

test('keys of users and API keys are in no range', async () => {
  expect(await allKeys('prefix=auth&limit=1')).toEqual(['auth', 'auth0']);
  expect(await allKeys('prefix=auth&limit=1&reverse=true')).toEqual(['auth0', 'auth']);
  expect((await request(`${server.url}/entries?prefix=auth/user/usr-`)).status).toBe(403);
  const count = async (query: string): Promise<unknown> =>
    (await request(`${server.url}/count?${query}`)).json;
  expect(await count('prefix=auth')).toEqual({ count: 2 });
  expect(await count('')).toEqual({ count: 27 });
});

test('a page ends before it is too large', async () => {
  const value = 'x'.repeat(3_000_000);
  await server.engine.putMany([
    ['large 1', value],
    ['large 2', value],
    ['large 3', value],
  ]);
  expect((await page('prefix=large')).entries).toHaveLength(1);
  expect(await allKeys('prefix=large')).toHaveLength(3);
  expect((await page('prefix=large&values=false')).entries).toHaveLength(3);
});

test('a range is deleted, except for hidden keys, and never by accident', async () => {
  await server.engine.put('auto', '');
  const clear = (query: string): ReturnType<typeof request> =>
    request(`${server.url}/entries${query}`, { method: 'DELETE' });
  expect((await clear('')).status).toBe(400);
  expect((await clear('?prefix=a')).json).toEqual({ deleted: 3 });
  expect(server.engine.has('auth/secret')).toBe(true);
  expect((await clear('?prefix=auth/user/usr-')).status).toBe(403);
});

test.for([
  'limit=0',
  'limit=10001',
  'limit=many',
  'cursor=x',
  'prefix=a&prefix=b',
  'prefix=%ff',
  'prefix=xyz&encoding=hex',
  'encoding=latin1',
  'unknown=1',
  'reverse=maybe',
])('%s is refused', async (query) => {
  expect(await request(`${server.url}/entries?${query}`)).toMatchObject({
    status: 400,
    json: { code: 'SERVER_REQUEST_INVALID' },
  });
});

test('a refusal names the parameter', async () => {
  const { json: range } = await request(`${server.url}/entries?limit=many`);
  expect(range).toMatchObject({ error: 'limit must be of type integer' });
  const { json: unknown } = await request(`${server.url}/entries?unknown=1`);
  expect(unknown).toMatchObject({ error: 'unknown query parameter unknown' });
});

test('a count stops at its limit, also across the records of users', async () => {
  await using server = await served();
  await server.engine.putMany(['a', 'aa', 'b', 'c'].map((key) => [key, '']));
  const count = async (limit: number): Promise<unknown> =>
    (await request(`${server.url}/count?limit=${limit}`)).json;
  expect([await count(3), await count(5)]).toEqual([{ count: 3 }, { count: 4 }]);
});
