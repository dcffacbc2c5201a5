/** Proves that a namespace has the routes of a store with its own keys and limits, and that no other route shows them. */
import { createArgon2AesGcmAuth } from '@htkv/auth';
import { HttpStore } from '@htkv/client';
import { SingleNodeEngine } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { serveStore } from '@htkv/server';
import { expect, onTestFinished, test } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';
import { request, sendJson, type ErrorResponse } from '../request.ts';

async function served(): Promise<{
  url: string;
  engine: SingleNodeEngine;
  tokenFor: (scope: string) => Promise<string>;
}> {
  const engine = await SingleNodeEngine.open({ dataDir: freshDirectory() });
  const auth = createArgon2AesGcmAuth(engine, new Uint8Array(32));
  const namespaces = await StorageManager.open({ store: engine });
  const server = await serveStore({
    store: engine,
    auth,
    namespaces,
    trustsLocal: true,
    port: 0,
    logLevel: 'silent',
  });
  onTestFinished(async () => {
    await server.close();
    await namespaces.close();
    await engine.close();
  });
  const tokenFor = async (scope: string): Promise<string> => {
    const { userId } = (await auth.findUser('ada')) ?? (await auth.createUser('ada', 'a long password'));
    const [, token] = await auth.createApiKey(userId, scope, { scopes: [scope] });
    return token;
  };
  return { url: server.url, engine, tokenFor };
}

const put = (url: string, body: string): Promise<ErrorResponse> => request(url, { method: 'PUT', body });

test('a namespace is a store of its own', async () => {
  const { url, engine } = await served();
  const shop = `${url}/ns/my%20shop`;
  expect((await sendJson(shop, { maxKeys: 3, maxValueSize: 10 }, 'PUT')).status).toBe(201);
  expect((await put(`${shop}/values/a%2Fb%ff`, 'one')).status).toBe(201);
  expect((await put(`${shop}/values/auth/x`, 'two')).status).toBe(201);
  expect((await request(`${shop}/values/a/b%FF`)).text).toBe('one');
  expect((await request(`${shop}/count`)).json).toEqual({ count: 2 });
  expect((await request(`${shop}/counters/n`, { method: 'POST' })).json).toEqual({ value: 1 });
  expect(await put(`${shop}/values/fourth`, '')).toMatchObject({
    status: 507,
    json: { code: 'NAMESPACES_FULL' },
  });
  expect(await put(`${shop}/values/n`, 'x'.repeat(11))).toMatchObject({ status: 413 });
  expect((await request(shop)).json).toEqual({
    name: 'my shop',
    maxKeys: 3,
    maxValueSize: 10,
    maxTotalSize: 0,
    keyCount: 3,
    totalSize: 7,
  });

  const exported = (await request(`${shop}/export?prefix=auth/`)).text;
  expect(JSON.parse(exported)).toMatchObject({ key: 'auth/x', value: 'two' });
  await sendJson(`${url}/ns/copy`, {}, 'PUT');
  expect((await request(`${url}/ns/copy/import`, { method: 'POST', body: exported })).json).toEqual({
    imported: 1,
  });
  expect((await request(`${url}/ns/copy/values/auth/x`)).text).toBe('two');
  expect((await request(`${url}/ns/copy`, { method: 'DELETE' })).status).toBe(204);

  expect((await request(`${url}/count`)).json).toEqual({ count: 0 });
  expect((await request(`${url}/entries`)).json).toMatchObject({ entries: [] });
  expect(engine.size).toBe(0);

  expect((await sendJson(shop, { maxKeys: 0 }, 'PUT')).status).toBe(204);
  expect((await sendJson(shop, { maxKeys: -1 }, 'PUT')).status).toBe(400);
  expect((await request(`${url}/ns`)).json).toEqual({ namespaces: ['my shop'] });
  expect((await request(shop, { method: 'DELETE' })).status).toBe(204);
  expect(await request(`${shop}/entries`)).toMatchObject({
    status: 404,
    json: { code: 'NAMESPACES_NOT_FOUND' },
  });
});

test('a key for one namespace reaches no other, and not the store', async () => {
  const { url, tokenFor } = await served();
  for (const name of ['shop', 'other']) await sendJson(`${url}/ns/${name}`, {}, 'PUT');
  const headers = { authorization: `Bearer ${await tokenFor('write@shop')}` };
  const statusOf = async (path: string, method = 'GET'): Promise<number> =>
    (await request(url + path, { method, headers })).status;
  expect(await statusOf('/ns/shop/values/a', 'PUT')).toBe(201);
  expect(await statusOf('/ns/shop/entries')).toBe(200);
  expect(await statusOf('/ns/shop')).toBe(200);
  for (const path of [
    '/ns/other/entries',
    '/ns/other',
    '/ns/other/values/a',
    '/entries',
    '/values/a',
    '/ns',
  ]) {
    expect(await statusOf(path), path).toBe(403);
  }
  expect(await statusOf('/ns/shop', 'DELETE')).toBe(403);
});

test('a write to a namespace can be sent again, so the client works on one', async () => {
  const { url } = await served();
  const shop = `${url}/ns/shop`;
  await sendJson(shop, { maxKeys: 2 }, 'PUT');
  const add = (counter: string): Promise<ErrorResponse> =>
    request(`${shop}/counters/${counter}`, { method: 'POST', headers: { 'idempotency-key': counter } });
  for (const _ of [1, 2]) expect((await add('n')).json).toEqual({ value: 1 });

  await using store = new HttpStore(shop);
  expect(await store.put('k', 'v')).toBe('applied');
  expect(await store.put('k', 'w', { ifAbsent: true })).toBe('conflict');
  expect((await add('third')).json).toMatchObject({ code: 'NAMESPACES_FULL' });
  await store.delete('k');
  expect((await add('third')).json).toEqual({ value: 1 });
});

test('values have expiry times and media types, count against a total, and can be watched', async () => {
  const { url } = await served();
  const shop = `${url}/ns/shop`;
  await sendJson(shop, { maxTotalSize: 5 }, 'PUT');
  await using client = new HttpStore(shop);
  const { sequence } = await client.commit([]);
  const page = { method: 'PUT', body: 'four', headers: { 'content-type': 'text/css' } };
  expect((await request(`${shop}/values/page?ttl=600000`, page)).status).toBe(201);
  const { headers } = await request(`${shop}/values/page`);
  expect([headers.get('content-type'), headers.has('htkv-expires-at')]).toEqual(['text/css', true]);
  expect(await put(`${shop}/values/more`, '12')).toMatchObject({
    status: 507,
    json: { code: 'NAMESPACES_FULL' },
  });
  await client.put('page', 'past', { expiresAt: 1e12 });
  await client.put('more', '12345');
  expect((await request(shop)).json).toMatchObject({ maxTotalSize: 5, keyCount: 1, totalSize: 5 });
  await using watch = client.watch({ since: sequence, prefix: 'm' });
  expect((await watch.next()).value).toMatchObject({ type: 'set', key: new TextEncoder().encode('more') });
});

test('an export says when it leaves namespaces out', async () => {
  const { url } = await served();
  const leftOut = async (path: string): Promise<string | null> =>
    (await request(url + path)).headers.get('htkv-left-out');
  expect(await leftOut('/export')).toBeNull();
  await sendJson(`${url}/ns/shop`, {}, 'PUT');
  expect([await leftOut('/export'), await leftOut('/ns/shop/export')]).toEqual(['namespaces', null]);
});
