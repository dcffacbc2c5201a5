/** Proves that a token allows what its scopes say and nothing else, and nothing at all once it is revoked. */
import { systemTime } from '@htkv/development/real-time';
import { createArgon2AesGcmAuth, type AuthService } from '@htkv/auth';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';

import { request, type ErrorResponse } from '../request.ts';
import { served, type Served } from '../served.ts';

let server: Served;
let auth: AuthService;
let userId: string;
/** How far the clock of `auth` is ahead. */
let aheadMs = 0;
beforeAll(async () => {
  const options = { now: () => systemTime() + aheadMs };
  server = await served(
    {},
    {},
    (engine) => (auth = createArgon2AesGcmAuth(engine, new Uint8Array(32), options)),
  );
  ({ userId } = await auth.createUser('ada', 'a long password'));
  await server.engine.putMany([
    ['orders/1', 'x'],
    ['users/1', 'y'],
  ]);
});
afterAll(async () => {
  await auth.settled();
  await server[Symbol.asyncDispose]();
});

async function tokenFor(...scopes: string[]): Promise<string> {
  const [, token] = await auth.createApiKey(userId, 'test', { scopes });
  return token;
}

function send(
  token: string | undefined,
  path: string,
  method = 'GET',
  body?: unknown,
): Promise<ErrorResponse> {
  return request(server.url + path, {
    method,
    headers: {
      ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
      ...(body === undefined ? {} : { 'content-type': 'application/json' }),
    },
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  });
}

test('a store with API keys serves nothing without one, except for its health', async () => {
  await tokenFor('read');
  for (const path of ['/entries', '/values/orders%2F1', '/kv/orders/1', '/watch', '/stats', '/count']) {
    const answer = await send(undefined, path);
    expect(answer, path).toMatchObject({ status: 401, json: { code: 'SERVER_TOKEN' } });
    expect(answer.headers.get('www-authenticate')).toBe('Bearer');
  }
  expect((await send(undefined, '/health')).status).toBe(200);
  for (const token of ['x', `key-0123456789abcdef.${'0'.repeat(64)}`, '']) {
    expect((await send(token, '/entries')).status).toBe(401);
  }
});

test('scopes limit keys, ranges and batches', async () => {
  const token = await tokenFor('write:orders/');
  const statusOf = async (...args: [path: string, method?: string, body?: unknown]): Promise<number> =>
    (await send(token, ...args)).status;
  expect(await statusOf('/values/orders/1')).toBe(200);
  expect(await statusOf('/values/users/1')).toBe(403);
  expect(await statusOf('/kv/users/1', 'PUT', { value: 'z' })).toBe(403);
  expect(await statusOf('/counters/users/n', 'POST')).toBe(403);
  expect(await statusOf('/entries?prefix=orders/')).toBe(200);
  expect(await statusOf('/entries')).toBe(403);
  expect(await statusOf('/entries?prefix=users', 'DELETE')).toBe(403);
  expect(await statusOf('/watch?key=users/1')).toBe(403);
  const set = (key: string): unknown => ({ type: 'set', key, value: '1' });
  expect(await statusOf('/batch', 'POST', { commands: [set('orders/2')] })).toBe(200);
  expect(await statusOf('/batch', 'POST', { commands: [set('orders/3'), set('users/3')] })).toBe(403);
  expect(await statusOf('/stats')).toBe(403);
  expect(await statusOf('/admin/flush', 'POST')).toBe(403);
  expect(server.engine.getString('users/1')).toBe('y');
  expect(server.engine.has('orders/3')).toBe(false);
  const reader = await tokenFor('read');
  expect((await send(reader, '/values/users/1')).status).toBe(200);
  expect((await send(reader, '/values/users/1', 'DELETE')).status).toBe(403);
});

test('a revoked token is refused by the next request, and so is an expired one', async () => {
  const [{ keyId }, token] = await auth.createApiKey(userId, 'test', { scopes: ['read'] });
  expect((await send(token, '/count')).status).toBe(200);
  expect((await send(token, '/count')).status).toBe(200);
  await auth.revokeApiKey(keyId);
  expect((await send(token, '/count')).status).toBe(401);
  const expiresAt = systemTime() + 3_600_000;
  const [, brief] = await auth.createApiKey(userId, 'test', { scopes: ['read'], expiresAt });
  expect((await send(brief, '/count')).status).toBe(200);
  aheadMs += 3_600_000;
  expect((await send(brief, '/count')).status).toBe(401);
});

describe('no route shows or changes users and API keys, whatever the token', () => {
  const key = 'auth%2Fsecret';
  const batch = { commands: [{ type: 'set', key: 'auth/secret', value: '' }] };
  const requests = [
    ['GET', `/values/${key}`],
    ['HEAD', `/values/${key}`],
    ['PUT', `/values/${key}`],
    ['DELETE', `/values/${key}`],
    ['GET', `/values/617574682f736563726574?encoding=hex`],
    ['GET', `/kv/auth/secret`],
    ['HEAD', `/kv/auth/secret`],
    ['PUT', `/kv/${key}`, { value: '' }],
    ['DELETE', `/kv/${key}`],
    ['POST', `/counters/${key}`],
    ['GET', `/watch?key=${key}`],
    ['GET', `/watch?prefix=auth/user/usr-`],
    ['GET', `/entries?prefix=auth/user/usr-`],
    ['POST', `/entries`, { prefix: 'auth/user/usr-' }],
    ['DELETE', `/entries?prefix=auth/user/usr-`],
    ['GET', `/count?prefix=auth/user/usr-`],
    ['GET', `/tree?prefix=auth/user/usr-`],
    ['POST', `/batch`, batch],
    ['POST', `/batch`, { commands: [], conditions: [{ key: 'auth/secret' }] }],
    ['POST', `/read`, { keys: ['auth/secret'] }],
    ['POST', `/read/links`, { gte: 'auth/user/usr-x', lte: 'auth/user/usr-x', limit: 1, targetPrefix: 'b' }],
    ['POST', `/read/links`, { gte: 'b', limit: 1, targetPrefix: 'a' }],
    ['POST', `/read/links`, { gte: 'b', limit: 1, targetPrefix: 'b', key: 'auth/secret' }],
    ['POST', `/batch/group`, { batches: [{ idempotencyKey: 'once', batch }] }],
    ['GET', `/export?prefix=auth/user/usr-`],
    ['POST', `/import`, { key: 'auth/secret', value: '' }],
  ] as const;
  test.for(requests)('%s %s', async ([method, path, body]) => {
    const secret = server.engine.get('auth/secret');
    expect(secret).toBeDefined();
    const { status, text } = await send(await tokenFor('admin'), path, method, body);
    expect(path === '/batch/group' ? (JSON.parse(text) as { status: number }).status : status).toBe(403);
    expect(server.engine.get('auth/secret')).toEqual(secret);
  });

  test('and these are all routes for data', async () => {
    const tried = requests.map(([method, path]) => {
      const template = path.replace(/\?.*/, '').replace(/^(\/(?:values|kv|counters)\/).*/, '$1{key}');
      return `${method.toLowerCase()} ${template}`;
    });
    const { paths } = (await send(undefined, '/openapi.json')).json as {
      paths: Record<string, Record<string, { tags: string[] }>>;
    };
    const routes = Object.entries(paths).flatMap(([path, operations]) =>
      Object.entries(operations)
        .filter(([, { tags }]) => !['status', 'admin', 'users'].includes(tags[0]!))
        .map(([method]) => `${method} ${path}`),
    );
    expect(routes.length).toBeGreaterThan(10);
    expect([...tried, 'post /snapshots', 'delete /snapshots/{id}']).toEqual(expect.arrayContaining(routes));
  });

  test('nor does a snapshot', async () => {
    const token = await tokenFor('admin');
    const { id } = (await send(token, '/snapshots', 'POST')).json as { id: string };
    expect((await send(token, `/read?snapshot=${id}`, 'POST', { keys: ['auth/secret'] })).status).toBe(403);
    for (const path of ['/entries', '/count'])
      expect((await send(token, `${path}?prefix=auth/user/usr-&snapshot=${id}`)).status).toBe(403);
    const { status, text } = await send(token, `/entries?values=false&limit=1000&snapshot=${id}`);
    expect([status, text.includes('auth')]).toEqual([200, false]);
    expect((await send(token, `/snapshots/${id}`, 'DELETE')).status).toBe(204);
  });

  test('ranges around them', async () => {
    const token = await tokenFor('admin');
    for (const path of ['/export', '/export?prefix=au', '/tree', '/entries?values=false&limit=1000']) {
      const { status, text } = await send(token, path);
      expect([path, status, text.includes('auth')]).toEqual([path, 200, false]);
    }
    const { entries } = (await send(token, '/entries?limit=1000')).json as { entries: { key: string }[] };
    expect(entries.map((entry) => entry.key).filter((each) => each.startsWith('auth'))).toEqual([]);
    expect((await send(token, '/count')).json).toEqual({ count: entries.length });
    await server.engine.put('au', '');
    expect((await send(token, '/entries?prefix=au', 'DELETE')).json).toEqual({ deleted: 1 });
    expect((await auth.listUsers()).length).toBe(1);
  });
});

test('an open server lets everyone read and write, and do nothing else', async () => {
  await using open = await served({ isOpen: true });
  const statusOf = async (path: string, method = 'GET'): Promise<number> =>
    (await request(open.url + path, { method })).status;
  expect(await statusOf('/values/a', 'PUT')).toBe(201);
  expect(await statusOf('/entries')).toBe(200);
  expect(await statusOf('/stats')).toBe(200);
  for (const path of ['flush', 'compact', 'checkpoint', 'migrate']) {
    expect(await statusOf(`/admin/${path}`, 'POST')).toBe(401);
  }
});

test.for([{ TLS: {} }, { trustedProxy: '10.0.0.0/8' }, { limits: { bodyByts: 1 } }, { tls: { ca: '' } }])(
  'the misspelt option %j does not start a server',
  async (options) => {
    await expect(served(options as never)).rejects.toThrow(/^unknown property/);
  },
);

test('what would not be safe does not start', async () => {
  await expect(served({ host: '192.0.2.1' })).rejects.toMatchObject({ code: 'SERVER_CONFIG' });
  await expect(
    served({}, {}, undefined, (engine) => engine.put('auth/apikey/key-x', '')),
  ).rejects.toMatchObject({
    code: 'SERVER_CONFIG',
  });
});
