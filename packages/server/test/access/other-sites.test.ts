/** Proves that pages of a site that is allowed may use the server from a browser, and others may not. */
import { expect, test } from 'vitest';

import { request } from '../request.ts';
import { served } from '../served.ts';

test('a browser learns which sites may send requests', async () => {
  await using server = await served({ origins: ['https://friend.example'] });
  const ask = (origin: string): ReturnType<typeof request> =>
    request(`${server.url}/values/a`, {
      method: 'OPTIONS',
      headers: {
        origin,
        'access-control-request-method': 'PUT',
        'access-control-request-headers': 'authorization',
      },
    });
  const allowed = await ask('https://friend.example');
  expect(allowed.status).toBe(204);
  expect(allowed.headers.get('access-control-allow-origin')).toBe('https://friend.example');
  expect(allowed.headers.get('access-control-allow-methods')).toContain('PUT');
  expect((await ask('https://attacker.example')).headers.get('access-control-allow-origin')).toBeNull();
});

test('without allowed origins, no page of another site gets CORS headers', async () => {
  await using server = await served();
  const answer = await request(`${server.url}/entries`, {
    method: 'OPTIONS',
    headers: { origin: 'https://friend.example' },
  });
  expect(answer.headers.get('access-control-allow-origin')).toBeNull();
  expect(answer.status).toBe(405);
});

test('behind a trusted proxy, a page of the server has the name that the proxy has', async () => {
  const headers = { 'x-forwarded-host': 'store.example', origin: 'https://store.example' };
  for (const [trustedProxies, status] of [
    ['127.0.0.1', 200],
    ['192.0.2.1', 403],
    [undefined, 403],
  ] as const) {
    await using server = await served({ isOpen: true, trustedProxies });
    expect((await request(`${server.url}/entries`, { headers })).status).toBe(status);
  }
});
