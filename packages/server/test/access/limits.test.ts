/** Proves that what is beyond a limit is refused with a reason, while everything else continues. */
import { readFileSync } from 'node:fs';
import { request as secureRequest } from 'node:https';
import { connect } from 'node:net';

import { expect, test } from 'vitest';

import { request } from '../request.ts';
import { served } from '../served.ts';

const busy = { status: 503, json: { code: 'SERVER_BUSY' } };

test('watches and requests are limited in number', async () => {
  await using server = await served({ limits: { watches: 2, requests: 4 } });
  const leave = new AbortController();
  const watch = (): Promise<Response> => fetch(`${server.url}/watch`, { signal: leave.signal });
  const first = [await watch(), await watch()];
  expect(first.map(({ status }) => status)).toEqual([200, 200]);
  const refused = await request(`${server.url}/watch`);
  expect(refused).toMatchObject(busy);
  expect(refused.headers.get('retry-after')).toBe('1');
  expect((await request(`${server.url}/count`)).status).toBe(200);
  leave.abort();
  await expect.poll(async () => (await fetch(`${server.url}/watch`)).status).toBe(200);
});

test('a request too many is refused, and health still responds', async () => {
  await using server = await served({ limits: { requests: 1 } });
  const leave = new AbortController();
  await fetch(`${server.url}/watch`, { signal: leave.signal });
  expect(await request(`${server.url}/count`)).toMatchObject(busy);
  expect((await request(`${server.url}/health`)).status).toBe(200);
  leave.abort();
  await expect.poll(async () => (await request(`${server.url}/count`)).status).toBe(200);
});

test('a connection over the limit gets one response', async () => {
  await using server = await served({ limits: { connections: 1 } });
  const leave = new AbortController();
  await fetch(`${server.url}/watch`, { signal: leave.signal });
  const answer = await request(`${server.url}/count`);
  expect(answer).toMatchObject(busy);
  expect(answer.headers.get('connection')).toBe('close');
  leave.abort();
  await expect.poll(async () => (await request(`${server.url}/count`)).status).toBe(200);
});

test('bodies have a size, and share memory', async () => {
  await using server = await served({ limits: { bodyBytes: 1_000_000, memoryBytes: 500_000 } });
  const put = (bytes: number, isStreamed = false): ReturnType<typeof request> => {
    const body = new Uint8Array(bytes);
    const stream = new ReadableStream({
      start(controller) {
        for (let start = 0; start < bytes; start += 50_000)
          controller.enqueue(body.subarray(start, start + 50_000));
        controller.close();
      },
    });
    const init = isStreamed ? { body: stream, duplex: 'half' as const } : { body };
    return request(`${server.url}/values/large`, { method: 'PUT', ...init });
  };
  expect((await put(400_000)).status).toBe(201);
  expect((await put(400_000, true)).status).toBe(204);
  expect(await put(600_000)).toMatchObject(busy);
  expect(await put(600_000, true)).toMatchObject(busy);
  const tooLarge = await put(1_100_000);
  expect(tooLarge).toMatchObject({ status: 413, json: { code: 'SERVER_BODY_TOO_LARGE' } });
  expect(tooLarge.headers.get('connection')).not.toBe('close');
  expect((await put(450_000)).status).toBe(204);
  expect((await request(`${server.url}/values/large`)).text).toHaveLength(450_000);
  await server.engine.put('larger', new Uint8Array(600_000));
  expect(await request(`${server.url}/values/larger`)).toMatchObject(busy);
});

test('a stream of entries may be longer than all bodies together', async () => {
  await using server = await served({ limits: { memoryBytes: 100_000 } });
  const line = `${JSON.stringify({ key: 'k', value: 'x'.repeat(1000) })}\n`;
  const body = new Blob([line.repeat(1000)]).stream();
  const answer = await request(`${server.url}/import`, { method: 'POST', body, duplex: 'half' });
  expect(answer.json).toEqual({ imported: 1000, notes: [expect.stringMatching(/duplicate key.*: 999$/)] });
});

/** Sends bytes that no client would, and resolves with all that comes back. */
function exchange(url: string, bytes: string): Promise<string> {
  return new Promise((resolve, reject) => {
    let answer = '';
    const socket = connect(Number(new URL(url).port), '127.0.0.1');
    socket.write(bytes);
    socket
      .on('data', (data) => (answer += data.toString()))
      .on('close', () => resolve(answer))
      .on('error', reject);
  });
}

test('a malformed request, or one with too long headers, gets a response too', async () => {
  await using server = await served();
  expect(await exchange(server.url, 'nonsense\r\n\r\n')).toMatch(
    /^HTTP\/1.1 400 .+"SERVER_REQUEST_INVALID"\}$/s,
  );
  const long = `GET /values/${'x'.repeat(20_000)} HTTP/1.1\r\nHost: localhost\r\n\r\n`;
  expect(await exchange(server.url, long)).toMatch(/^HTTP\/1.1 431 .+"SERVER_HEADER_TOO_LARGE"\}$/s);
});

test.for([
  [false, 401],
  [true, 200],
] as const)(
  'with a certificate it speaks HTTPS; with trustsLocal %s, the status is %i',
  async ([trustsLocal, expected]) => {
    const file = (name: string): Uint8Array =>
      readFileSync(new URL(`../fixtures/localhost.${name}`, import.meta.url));
    await using server = await served({ tls: { cert: file('crt'), key: file('key') }, trustsLocal });
    expect(server.url).toMatch(/^https:/);
    const status = await new Promise((resolve, reject) => {
      secureRequest(`${server.url}/count`, { ca: [Buffer.from(file('crt'))], agent: false }, (response) => {
        response.resume();
        resolve(response.statusCode);
      })
        .on('error', reject)
        .end();
    });
    expect(status).toBe(expected);
  },
);
