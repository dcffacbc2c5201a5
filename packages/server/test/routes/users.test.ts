/** Proves that an administrator can manage users and API keys over HTTP, and that the keys work at once. */
import { systemTime } from '@htkv/development/real-time';
import { createArgon2AesGcmAuth } from '@htkv/auth';
import { expect, test } from 'vitest';

import { request, sendJson, type ErrorResponse } from '../request.ts';
import { served } from '../served.ts';

test('users and keys are made, listed, changed and removed', async () => {
  await using server = await served({ trustsLocal: true }, {}, (engine) =>
    createArgon2AesGcmAuth(engine, new Uint8Array(32)),
  );
  const users = `${server.url}/admin/users`;
  // Without any key, this machine may do everything.
  const made = await sendJson(users, { username: 'Ada', password: 'a long password' });
  expect(made).toMatchObject({ status: 201, json: { username: 'Ada' } });
  const { userId } = made.json as { userId: string };
  const issued = await sendJson(`${users}/${userId}/keys`, { label: 'first', scopes: ['admin'] });
  expect(issued).toMatchObject({ status: 201, json: { ownerId: userId, scopes: ['admin'], label: 'first' } });
  const { token, keyId } = issued.json as { token: string; keyId: string };

  expect((await request(users)).status).toBe(401);
  const send = (url: string, method = 'GET', body?: unknown): Promise<ErrorResponse> =>
    request(url, {
      method,
      headers: {
        authorization: `Bearer ${token}`,
        ...(body === undefined ? {} : { 'content-type': 'application/json' }),
      },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    });
  expect((await send(users)).json).toMatchObject({ users: [{ userId, username: 'Ada' }] });
  expect((await send(`${users}/${userId}/keys`)).json).toMatchObject({ keys: [{ keyId }] });
  expect((await send(`${users}/${userId}/password`, 'PUT', { password: 'another one' })).status).toBe(204);
  expect(await send(users, 'POST', { username: 'ada', password: 'x' })).toMatchObject({
    status: 409,
    json: { code: 'AUTH_USERNAME_TAKEN' },
  });

  const second = (await send(`${users}/${userId}/keys`, 'POST', { scopes: ['read'] })).json as {
    keyId: string;
  };
  expect((await send(`${server.url}/admin/keys/${second.keyId}/rotate`, 'POST')).json).toHaveProperty(
    'token',
  );
  expect((await send(`${server.url}/admin/keys/${second.keyId}`, 'DELETE')).status).toBe(204);
  expect((await send(`${server.url}/admin/keys/${second.keyId}`, 'DELETE')).status).toBe(404);

  const third = (await send(`${users}/${userId}/keys`, 'POST', { scopes: ['read'] })).json as {
    keyId: string;
  };
  const thirdKey = `${server.url}/admin/keys/${third.keyId}`;
  const expiresAt = systemTime() + 100_000;
  expect((await send(thirdKey, 'PATCH', { label: 'third', expiresAt })).json).toMatchObject({
    label: 'third',
    scopes: ['read'],
    expiresAt,
  });
  expect((await send(thirdKey, 'PATCH', { expiresAt: null })).json).not.toHaveProperty('expiresAt');
  expect((await send(`${users}?name=ADA`)).json).toMatchObject({ users: [{ userId }] });
  expect((await send(`${users}?name=bob`)).json).toEqual({ users: [] });

  for (const [path, method, body] of [
    [thirdKey, 'PATCH', { scopes: 'read' }],
    [thirdKey, 'PATCH', { expiresAt: 'never' }],
    [`${thirdKey}/rotate?overlapMs=-1`, 'POST', undefined],
    [users, 'POST', { username: '', password: 'x' }],
    [users, 'POST', { username: 'x' }],
    [`${users}/${userId}/keys`, 'POST', { scopes: 'read' }],
    [`${users}/${userId}/password`, 'PUT', { password: '' }],
  ] as const) {
    expect((await send(path, method, body)).status, `${method} ${path}`).toBe(400);
  }
  expect((await send(`${users}/usr-0123456789abcdef`, 'DELETE')).status).toBe(404);
  const { userId: other } = (await send(users, 'POST', { username: 'bob', password: 'a long password' }))
    .json as {
    userId: string;
  };
  await send(`${users}/${other}/keys`, 'POST', { scopes: [] });
  expect((await send(`${users}/${other}/keys`, 'DELETE')).json).toEqual({ revoked: 1 });
  expect((await send(`${users}/${userId}`, 'DELETE')).status).toBe(204);
  expect((await send(users)).status).toBe(401);
});
