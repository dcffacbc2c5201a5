/**
 * Proves that without API keys a web page cannot reach the store of the person who visits it: neither by its own name nor by one
 * that resolves to this machine.
 */
import { request as httpRequest, type OutgoingHttpHeaders } from 'node:http';

import { afterAll, beforeAll, expect, test } from 'vitest';

import { served, type Served } from '../served.ts';

let server: Served;
let port: string;
beforeAll(async () => {
  server = await served({ origins: ['https://friend.example'] });
  ({ port } = new URL(server.url));
});
afterAll(() => server[Symbol.asyncDispose]());

/** A request with a chosen `Host`, which `fetch` does not allow. */
function statusFor(
  headers: OutgoingHttpHeaders,
  path = '/entries',
  method = 'GET',
): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    httpRequest(server.url + path, { headers, method }, (response) => {
      response.resume();
      resolve(response.statusCode);
    })
      .on('error', reject)
      .end();
  });
}

test.for(['localhost', '127.0.0.1', '127.1.2.3', '[::1]', 'LOCALHOST', 'shop.localhost'])(
  '%s is this machine',
  async (name) => {
    expect(await statusFor({ host: `${name}:${port}` })).toBe(200);
    expect(await statusFor({ host: name })).toBe(200);
  },
);

test.for([
  'attacker.example',
  'localhost.attacker.example',
  '127.0.0.1.attacker.example',
  '10.0.0.1',
  '0.0.0.0',
  'localhost@x',
])('"%s" is refused', async (name) => {
  expect(await statusFor({ host: name })).toBe(403);
  expect(await statusFor({ host: `${name}:${port}` }, '/values/x', 'PUT')).toBe(403);
  expect(server.engine.has('x')).toBe(false);
});

test('a page of another site is refused, whatever it asks for', async () => {
  const host = `localhost:${port}`;
  for (const origin of [
    'https://attacker.example',
    'null',
    `http://${host}1`,
    `https://${host}.example`,
    '',
  ]) {
    for (const path of ['/entries', '/watch', '/stats', '/values/x', '/kv/x', '/count']) {
      expect(await statusFor({ host, origin }, path), `${origin} ${path}`).toBe(403);
    }
    expect(await statusFor({ host, origin }, '/entries?prefix=', 'DELETE')).toBe(403);
    expect(await statusFor({ host, origin }, '/admin/flush', 'POST')).toBe(403);
  }
  expect(await statusFor({ host, origin: `http://${host}` })).toBe(200);
  expect(await statusFor({ host, origin: 'https://friend.example' })).toBe(200);
});
