/** Proves who counts as a program on this machine, and that a store which has had keys stays closed. */
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';

import { createArgon2AesGcmAuth } from '@htkv/auth';
import { serveStore } from '@htkv/server';
import { expect, test } from 'vitest';

import { request } from '../request.ts';
import { served } from '../served.ts';
import { send } from '../with-keys.ts';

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
  await using server = await served({}, {}, (engine) => createArgon2AesGcmAuth(engine, new Uint8Array(32)));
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
