/** Proves that no client holds memory of the server without being counted, for ever, or after it has left. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';

import { expect, onTestFinished, test, vi } from 'vitest';

import { DEFAULT_LIMITS } from '../../src/access/limits.ts';
import { createHttpServer } from '../../src/http-server.ts';
import { request, sendJson } from '../request.ts';
import { served, type Served } from '../served.ts';

const limits = { memoryBytes: 500_000 };
const busy = { status: 503, json: { code: 'SERVER_BUSY' } };

/** Sends the head of a request, and no body. */
function begin({ url }: Served, line: string, headers = ''): Socket {
  const socket = connect(Number(new URL(url).port), '127.0.0.1').on('error', () => undefined);
  socket.write(`${line} HTTP/1.1\r\nHost: localhost\r\n${headers}\r\n`);
  onTestFinished(() => void socket.destroy());
  return socket;
}

async function putLarge({ url }: Served): Promise<number> {
  return (await request(`${url}/values/large`, { method: 'PUT', body: new Uint8Array(300_000) })).status;
}

test('the head of a request has a time limit', () => {
  expect(createHttpServer({ store: undefined! }, DEFAULT_LIMITS, {}).server.headersTimeout).toBe(60_000);
});

test('a body that does not come loses its memory and its connection', async () => {
  await using server = await served({ limits });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const slow = begin(server, 'PUT /values/slow', 'Content-Length: 400000\r\nExpect: 100-continue\r\n');
  await once(slow, 'data');
  const other = begin(server, 'PUT /values/x', 'Content-Length: 400000\r\n');
  expect(String(await once(other, 'data'))).toMatch(/^HTTP\/1.1 503/);
  other.destroy();
  vi.advanceTimersByTime(125_000);
  vi.useRealTimers();
  await once(slow, 'close');
  expect(await putLarge(server)).toBe(201);
});

test('the answer to a client that has left takes no memory', async () => {
  await using server = await served({ limits });
  await server.engine.put('large', new Uint8Array(300_000));
  const [asked, durable] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  vi.spyOn(server.engine, 'durable').mockImplementationOnce(() => {
    asked.resolve();
    return durable.promise;
  });
  const leaving = begin(server, 'GET /values/large');
  await asked.promise;
  leaving.destroy();
  await expect.poll(async () => (await request(`${server.url}/metrics`)).text).toContain('in_flight 1\n');
  durable.resolve();
  await request(`${server.url}/count`);
  expect(await putLarge(server)).toBe(204);
});

test('long entries of imports, exports and watches are counted', async () => {
  await using server = await served({ limits });
  const value = 'x'.repeat(2_000_000);
  const body = `${JSON.stringify({ key: 'k', value })}\n`;
  expect(await request(`${server.url}/import`, { method: 'POST', body })).toMatchObject(busy);
  await server.engine.put('k', value);
  expect(await request(`${server.url}/export`)).toMatchObject(busy);
  expect((await request(`${server.url}/watch?since=0`)).text).toBe('id: 0\n\n');
  expect(await putLarge(server)).toBe(201);
});

test('a short question cannot make the server read any amount', async () => {
  await using server = await served();
  await server.engine.put('k', new Uint8Array(1024 * 1024));
  const getEntry = vi.spyOn(server.engine, 'getEntry');
  const answer = await sendJson(`${server.url}/read`, { keys: Array.from({ length: 200 }, () => 'k') });
  expect(answer).toMatchObject({ status: 413, json: { code: 'SERVER_BODY_TOO_LARGE' } });
  expect(getEntry.mock.calls.length).toBeLessThan(100);
});

test('the body of a request to no route is not waited for', async () => {
  await using server = await served();
  const socket = begin(
    server,
    'POST /nothing',
    'Content-Type: application/json\r\nContent-Length: 200000000\r\n',
  );
  expect(String(await once(socket, 'data'))).toMatch(/^HTTP\/1.1 404/);
  socket.destroy();
});

test('a client that sends a whole import before it reads hears what is wrong with it', async () => {
  await using server = await served();
  const body = `wrong\n${' '.repeat(30_000_000)}`;
  const socket = begin(server, 'POST /import', `Content-Length: ${body.length}\r\n`);
  expect(await new Promise((resolve) => socket.write(body, resolve))).toBeFalsy();
  expect(String(await once(socket, 'data'))).toContain('expected a line of JSON in UTF-8 at line 1');
});
