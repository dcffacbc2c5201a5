/**
 * Proves that a write which is sent again is made once, and answered as the first time: after the answer was lost, at the same
 * time, and after a crash.
 */
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';

import { systemTime } from '@htkv/development/real-time';
import { afterAll, beforeAll, expect, test } from 'vitest';

import { LoneWrites } from '../src/data/lone-writes.ts';
import { SharedCounts } from '../src/observation/shared-counts.ts';
import { MarkedStore, type Mark } from '../src/repetition/marked-store.ts';
import { request, type Answer } from './request.ts';
import { served, type Served } from './served.ts';

let server: Served;
beforeAll(async () => {
  server = await served();
});
afterAll(() => server[Symbol.asyncDispose]());

function send(key: string, path: string, method = 'POST', body?: string): Promise<Answer> {
  const headers = {
    'idempotency-key': key,
    ...(body?.startsWith('{') === true ? { 'content-type': 'application/json' } : {}),
  };
  return request(server.url + path, { method, headers, ...(body === undefined ? {} : { body }) });
}

test('the answer is the first one, and the write is made once', async () => {
  for (const _ of [1, 2, 3]) expect((await send('a', '/counters/n')).json).toEqual({ value: 1 });
  expect((await send('b', '/counters/n')).json).toEqual({ value: 2 });

  const put = await send('c', '/values/v', 'PUT', 'one');
  await server.engine.put('v', 'another');
  const again = await send('c', '/values/v', 'PUT', 'one');
  expect([again.status, again.headers.get('etag')]).toEqual([201, put.headers.get('etag')]);
  expect(again.headers.get('idempotency-replayed')).toBe('true');
  expect(server.engine.getString('v')).toBe('another');

  const batch =
    '{"commands":[{"type":"set","key":"x","value":"1","ifAbsent":true},{"type":"delete","key":"v"}]}';
  const first = await send('d', '/batch', 'POST', batch);
  expect(first.json).toMatchObject({
    applied: true,
    outcomes: ['applied', 'removed'],
    existed: [false, true],
  });
  expect((await send('d', '/batch', 'POST', batch)).json).toEqual(first.json);
  expect((await send('e', '/kv/k', 'PUT', '{"value":"1"}')).status).toBe(201);
  expect((await send('f', '/kv/k', 'DELETE')).json).toEqual({ key: 'k', deleted: true });
  expect((await send('f', '/kv/k', 'DELETE')).json).toEqual({ key: 'k', deleted: true });
});

test('at the same time too', async () => {
  const answers = await Promise.all(Array.from({ length: 20 }, () => send('same', '/counters/together')));
  expect(answers.map(({ json }) => json)).toEqual(answers.map(() => ({ value: 1 })));
});

test('and if they arrive in one packet', async () => {
  const head = 'POST /counters/packet HTTP/1.1\r\nHost: localhost\r\nIdempotency-Key: packet\r\n';
  const socket = connect(Number(new URL(server.url).port), '127.0.0.1');
  socket.write(`${head}\r\n${head}Connection: close\r\n\r\n`);
  expect((await text(socket)).match(/\{.*?\}/g)).toEqual(['{"value":1}', '{"value":1}']);
});

test('another thread that got the same request writes nothing', async () => {
  const mark: Mark = { key: 'mark', kept: { request: 'x' }, expiresAt: systemTime() + 60_000 };
  const writes = new LoneWrites(server.engine, new SharedCounts());
  const [first, second] = [mark, mark].map((each) => new MarkedStore(server.engine, writes, each));
  expect(await first!.put('threads', 'one')).toBe('applied');
  await expect(second!.put('threads', 'two')).rejects.toMatchObject({ code: 'SERVER_BUSY', statusCode: 503 });
  expect(server.engine.getString('threads')).toBe('one');
  await server.engine.system('http/answer').delete('mark');
});

test('what was refused may succeed later', async () => {
  const guarded = (): Promise<Answer> =>
    request(`${server.url}/values/later`, {
      method: 'PUT',
      body: 'x',
      headers: { 'idempotency-key': 'later', 'if-match': '*' },
    });
  expect((await guarded()).status).toBe(412);
  await server.engine.put('later', 'there');
  expect((await guarded()).status).toBe(204);
  expect((await guarded()).status).toBe(204);
});

test('a key is for one request', async () => {
  await send('once', '/counters/n?by=5');
  expect(await send('once', '/counters/n?by=6')).toMatchObject({
    status: 422,
    json: { code: 'SERVER_KEY_REUSED' },
  });
  await send('plain', '/values/plain', 'PUT', 'x');
  const headers = { 'idempotency-key': 'plain', 'if-match': '"1"' };
  expect((await request(`${server.url}/values/plain`, { method: 'PUT', body: 'x', headers })).status).toBe(
    422,
  );
  expect((await send('x'.repeat(256), '/counters/n')).status).toBe(400);
  expect((await send('import', '/import')).status).toBe(400);
});

test('a range that is deleted again keeps what was written since', async () => {
  await server.engine.putMany([
    ['range 1', 'a'],
    ['range 2', 'b'],
  ]);
  expect((await send('clear', '/entries?prefix=range', 'DELETE')).json).toEqual({ deleted: 2 });
  await server.engine.put('range 3', 'c');
  const again = await send('clear', '/entries?prefix=range', 'DELETE');
  expect([again.json, again.headers.get('idempotency-replayed')]).toEqual([{ deleted: 2 }, 'true']);
  expect((await send('clear', '/entries?prefix=r', 'DELETE')).status).toBe(422);
  expect(server.engine.getString('range 3')).toBe('c');
});

test('a write whose answer was lost in a crash is not made again', async () => {
  await send('crashed', '/counters/crashed');
  const answers = server.engine.system('http/answer');
  for (const [each, content] of answers.entries().toArray()) {
    const { request: digest } = JSON.parse(Buffer.from(content).toString()) as { request: string };
    // As a crash leaves it between the write and its result.
    await answers.put(each, JSON.stringify({ request: digest }), { ttl: 60_000 });
  }
  expect(await send('crashed', '/counters/crashed')).toMatchObject({
    status: 409,
    json: { code: 'SERVER_ANSWER_LOST' },
  });
  expect(server.engine.getString('crashed')).toBe('1');
});

test('records of the server are in no answer, and go', async () => {
  const { entries } = (await request(`${server.url}/entries`)).json as { entries: { key: string }[] };
  const answers = server.engine.system('http/answer').fullEntries().toArray();
  expect([entries.length, answers.length > 0]).toEqual([server.engine.size, true]);
  for (const [, { expiresAt = 0, timestamp }] of answers) {
    expect(expiresAt - timestamp).toBeLessThanOrEqual(600_000);
  }
});

test('records of the server in a later form are refused by name', async () => {
  const laterForm = Uint8Array.of(0xff, 0x48, 0x54, 0x4b, 0x56, 2);
  await using own = await served();
  const headers = { 'idempotency-key': 'once', 'content-type': 'image/png' };
  const put = (): Promise<Answer> =>
    request(`${own.url}/values/photo`, { method: 'PUT', headers, body: 'png' });
  await put();
  const [answers, types] = [own.engine.system('http/answer'), own.engine.system('http/type')];
  const { version } = types.getEntry('photo')!;
  await answers.put(answers.keys().toArray()[0]!, laterForm);
  await own.engine.submitBatch([
    { type: 'set', key: 'photo', value: 'png', version: version + 100 },
    { type: 'set', key: 'photo', value: laterForm, version: version + 101, system: 'http/type' },
  ]);
  for (const answer of [await put(), await request(`${own.url}/values/photo`)]) {
    expect([answer.status, answer.text]).toEqual([500, expect.stringContaining('STATE_RECORD_UNSUPPORTED')]);
  }
});
