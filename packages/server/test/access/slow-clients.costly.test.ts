/** Proves that no client holds memory of the server without being counted, for ever, or after it has left. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';

import { until } from '@htkv/development/real-time';
import { expect, onTestFinished, test, vi } from 'vitest';

import { DEFAULT_LIMITS } from '../../src/access/limits.ts';
import { createHttpServer } from '../../src/serve/http-server.ts';
import { request, sendJson } from '../request.ts';
import { served, type Served } from '../served.ts';

const limits = { memoryBytes: 500_000 };
const busy = { status: 503, json: { code: 'SERVER_BUSY' } };

/** Sends the headers of a request, and no body. */
function begin({ url }: Served, line: string, headers = ''): Socket {
  const socket = connect(Number(new URL(url).port), '127.0.0.1').on('error', () => undefined);
  socket.write(`${line} HTTP/1.1\r\nHost: localhost\r\n${headers}\r\n`);
  onTestFinished(() => void socket.destroy());
  return socket;
}

async function putLarge({ url }: Served): Promise<number> {
  return (await request(`${url}/values/large`, { method: 'PUT', body: new Uint8Array(300_000) })).status;
}

test('the headers of a request have a time limit', () => {
  expect(createHttpServer({ store: undefined! }, DEFAULT_LIMITS, {}).server.headersTimeout).toBe(60_000);
});

test('a body that does not come loses its memory and its connection', async () => {
  await using server = await served({ limits });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const slow = begin(server, 'PUT /values/slow', 'Content-Length: 400000\r\nExpect: 100-continue\r\n');
  await once(slow, 'data');
  const other = begin(server, 'PUT /values/x', 'Content-Length: 400000\r\n');
  expect(String(await once(other, 'data'))).toMatch(/^HTTP\/1.1 503(?![^]*connection: close)/i);
  other.destroy();
  vi.advanceTimersByTime(125_000);
  vi.useRealTimers();
  await once(slow, 'close');
  expect(await putLarge(server)).toBe(201);
});

test('the response to a client that has left takes no memory', async () => {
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
  expect((await request(`${server.url}/watch?since=0`)).text).toMatch(
    /^id: 0\n\nevent: error\n.*SERVER_BODY_TOO_LARGE/,
  );
  expect(await putLarge(server)).toBe(201);
});

test('the slots of pipelined requests are released when their client leaves', async () => {
  await using server = await served();
  const inFlight = async (): Promise<string | undefined> =>
    /_in_flight (\d+)/.exec((await request(`${server.url}/metrics`)).text)?.[1];
  // The others are queued after the watch, which never ends.
  const socket = begin(server, 'GET /watch');
  socket.write(
    'GET /watch HTTP/1.1\r\nHost: localhost\r\n\r\nGET /count HTTP/1.1\r\nHost: localhost\r\n\r\n',
  );
  await until(async () => (await inFlight()) === '4');
  socket.destroy();
  await until(async () => (await inFlight()) === '1');
  expect((await request(`${server.url}/metrics`)).text).toContain('htkv_watches 0\n');
});

test('a value that is six times as long in JSON comes whole, from every route, within the memory of its bytes', async () => {
  await using server = await served({ limits });
  const value = `${'\0'.repeat(24_575)}€\u2028"`.repeat(16);
  await server.engine.put('k', value);
  const { url } = server;
  expect((await request(`${url}/kv/k`)).json).toMatchObject({ key: 'k', value });
  expect((await request(`${url}/entries`)).json).toMatchObject({ entries: [{ key: 'k', value }] });
  const base64 = Buffer.from(value).toString('base64');
  expect((await sendJson(`${url}/read`, { keys: ['aw', 'eA'], encoding: 'base64' })).json).toMatchObject({
    entries: [{ value: base64 }, null],
  });
  for (const format of ['jsonl', 'cbor']) {
    const body = await (await fetch(`${url}/export?format=${format}`)).arrayBuffer();
    await using other = await served();
    await request(`${other.url}/import`, { method: 'POST', body });
    expect(other.engine.getString('k') === value).toBe(true);
  }
  let events = '';
  for await (const text of (await fetch(`${url}/watch?since=0`)).body!.pipeThrough(new TextDecoderStream())) {
    events += text;
    if (events.endsWith('id: 1\n\n')) break;
  }
  // A dot matches no U+2028, as some readers of lines do not.
  expect(JSON.parse(/^data: (.*)$/m.exec(events)![1]!)).toMatchObject({ value });
});

test('a body of very many values is refused before it is parsed', async () => {
  await using server = await served({ limits });
  const many = `[${'{},'.repeat(30_000)}{}]`;
  expect(await sendJson(`${server.url}/batch`, `{"commands":${many}}`)).toMatchObject({ status: 413 });
  await using roomy = await served({ limits: { memoryBytes: 2 ** 24 } });
  for (const [format, body, error] of [
    ['json', `{"key":"k","value":"","x":[${'0,'.repeat(600_000)}0]}`, 'too many JSON values'],
    ['csv', `key,value\nk,v${','.repeat(600_000)}\n`, 'too many cells'],
    // A map whose first value is an array of 2^24 elements.
    ['cbor', Buffer.from('a161789a01000000', 'hex'), 'the CBOR entry is too large'],
  ] as const) {
    expect((await request(`${roomy.url}/import?format=${format}`, { method: 'POST', body })).text).toContain(
      error,
    );
  }
  const commands = [{ type: 'set', key: 'k', value: `\\"${many}\\` }];
  expect((await sendJson(`${server.url}/batch`, { commands })).status).toBe(200);
});

test('a short request cannot make the server read any amount', async () => {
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

test('a client that sends a whole import before it reads learns what is wrong with it', async () => {
  await using server = await served();
  const body = `wrong\n${' '.repeat(30_000_000)}`;
  const socket = begin(server, 'POST /import', `Content-Length: ${body.length}\r\n`);
  expect(await new Promise((resolve) => socket.write(body, resolve))).toBeFalsy();
  expect(String(await once(socket, 'data'))).toContain('line 1: unrecognised file format');
});
