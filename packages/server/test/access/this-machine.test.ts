/** Proves who counts as a program on this machine, and that a store which has had keys stays closed. */
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';

import { createArgon2AesGcmAuth, type AuthService } from '@htkv/auth';
import type { SingleNodeEngine } from '@htkv/engine';
import { serveStore, type ServerOptions } from '@htkv/server';
import { expect, test } from 'vitest';

import { request } from '../request.ts';
import { served } from '../served.ts';
import { send } from '../with-keys.ts';

const authOf = (engine: SingleNodeEngine): AuthService => createArgon2AesGcmAuth(engine, new Uint8Array(32));

/** The status of a request without a token, from a server that is started for it. */
async function statusWithoutToken(options: ServerOptions): Promise<number> {
  await using server = await serveStore({ port: 0, logLevel: 'silent', ...options });
  expect((await request(`${server.url}/health/ready`)).status).toBe(200);
  return (await request(`${server.url}/count`)).status;
}

test.for([
  ['1.1', '', 200],
  ['1.1', 'Sec-Fetch-Site: same-origin', 200],
  ['1.1', 'Sec-Fetch-Site: cross-site\r\nReferer: https://example.com/page', 200],
  ['1.1', 'Sec-Fetch-Site: cross-site', 403],
  ['1.1', 'Sec-Fetch-Site: same-site\r\nReferer: http://app.localhost/', 403],
  ['1.1', 'X-Forwarded-For: 127.0.0.1', 403],
  ['1.1', 'Forwarded: for=203.0.113.9', 403],
  ['1.1', 'Via: 1.1 proxy', 403],
  ['1.0', '', 403],
] as const)('HTTP/%s with %j: %i', async ([version, headers, status]) => {
  await using server = await served({ origins: ['https://example.com'] });
  const socket = connect(Number(new URL(server.url).port), '127.0.0.1');
  const lines = [`GET /count HTTP/${version}`, 'Host: localhost', 'Connection: close', headers].filter(
    Boolean,
  );
  socket.write(`${lines.join('\r\n')}\r\n\r\n`);
  expect(await text(socket)).toContain(`HTTP/1.1 ${status} `);
});

test('revoking the last key opens nothing, nor does a restart, until the owner says so', async () => {
  await using server = await served({ trustsLocal: true }, {}, authOf);
  const { url, engine: store } = server;
  const { userId } = (await send(url, 'POST /admin/users', { username: 'ada', password: 'a long password' }))
    .json as { userId: string };
  expect((await send(url, `POST /admin/users/${userId}/keys`, { scopes: ['admin'] })).status).toBe(201);
  const auth = createArgon2AesGcmAuth(store, new Uint8Array(32));
  await auth.deleteUser(userId);
  expect((await request(`${url}/count`)).status).toBe(401);
  for (const [options, status] of [
    [{ auth }, 401],
    [{}, 401],
    [{ auth, trustsLocal: true }, 200],
  ] as const) {
    await using again = await serveStore({ store, port: 0, logLevel: 'silent', ...options });
    expect((await request(`${again.url}/count`)).status).toBe(status);
  }
});

test('a master key or a trusted proxy ends the trust in this machine, before there is a user', async () => {
  await using server = await served();
  const store = server.engine;
  for (const options of [{ auth: authOf(store) }, { trustedProxies: '127.0.0.1' }]) {
    expect(await statusWithoutToken({ store, ...options })).toBe(401);
    expect(await statusWithoutToken({ store, ...options, trustsLocal: true })).toBe(200);
    expect(await statusWithoutToken({ store, ...options, isOpen: true })).toBe(200);
  }
  expect(await statusWithoutToken({ store })).toBe(200);
});

test('a user ends the trust of a running server, even one who was cleared before the next request', async () => {
  await using server = await served();
  const store = server.engine;
  expect((await request(`${server.url}/count`)).status).toBe(200);
  await authOf(store).createUser('ada', 'a long password');
  await store.clear();
  expect((await request(`${server.url}/count`)).status).toBe(401);
  expect(await statusWithoutToken({ store })).toBe(401);
  expect(await statusWithoutToken({ store, trustsLocal: true })).toBe(200);
});

test.for<[string, (store: SingleNodeEngine) => Promise<unknown>]>([
  ['a login', (store) => authOf(store).verifyPassword('ada', 'a long password')],
  ['a server', (store) => statusWithoutToken({ store, isOpen: true })],
])('%s marks a store of an earlier release, so that clearing it opens nothing', async ([, use]) => {
  await using server = await served();
  const store = server.engine;
  await authOf(store).createUser('ada', 'a long password');
  await store.system('auth').clear();
  await use(store);
  await store.clear({ prefix: 'auth/' });
  expect(await statusWithoutToken({ store })).toBe(401);
});

test('a key that is created after clear() survives a restart, and ends trustsLocal', async () => {
  await using server = await served({ trustsLocal: true });
  const auth = authOf(server.engine);
  await auth.createUser('ada', 'a long password');
  await server.engine.clear();
  const { userId } = await auth.createUser('ada', 'a long password');
  const [{ keyId }, token] = await auth.createApiKey(userId);
  const restarted = authOf(server.engine);
  expect(await restarted.authenticateApiKey(token)).toMatchObject({ keyId });
  await restarted.settled();
  expect((await request(`${server.url}/count`)).status).toBe(401);
});
