/** Proves that a temporary refusal lets a browser's `EventSource` reconnect, and that other clients still get its status. */
import { expect, test } from 'vitest';

import { listenWhileStarting } from '../../src/program/starting-server.ts';
import { served } from '../served.ts';

const host = '127.0.0.1';
const origin = 'https://shop.example';
const BROWSER = { accept: 'text/event-stream', 'cache-control': 'no-cache', origin };

async function expectReconnect(url: string): Promise<void> {
  const response = await fetch(url, { headers: BROWSER });
  expect([response.status, Object.fromEntries(response.headers), await response.text()]).toMatchObject([
    200,
    { 'content-type': 'text/event-stream; charset=utf-8', 'access-control-allow-origin': origin },
    expect.stringMatching(/^:.*\n$/),
  ]);
  const other = await fetch(url, { headers: { ...BROWSER, origin: 'https://other.example' } });
  expect(other.headers.has('access-control-allow-origin')).toBe(false);
  for (const headers of [{}, { accept: BROWSER.accept }])
    expect((await fetch(url, { headers })).status).toBe(503);
}

test('while the server starts', async () => {
  await using server = await listenWhileStarting({ host, port: 0, origins: [origin] });
  await expectReconnect(`http://${host}:${server.port}/watch`);
});

test('at the limit of watches, but not for a wrong request', async () => {
  await using server = await served({ origins: [origin], limits: { watches: 1 } });
  const running = await fetch(`${server.url}/watch`);
  await expectReconnect(`${server.url}/watch`);
  expect((await fetch(`${server.url}/watch?unknown=1`, { headers: BROWSER })).status).toBe(400);
  await running.body!.cancel();
});
