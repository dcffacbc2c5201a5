/**
 * Proves that a write which is sent again is made once, and gets the first response: after that response was
 * lost, at the same time, and after a crash.
 */
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';

import { prefixed, type Commit, type SingleNodeEngine } from '@htkv/engine';
import { serveStore } from '@htkv/server';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';

import { request, type ErrorResponse } from './request.ts';
import { served, type Served } from './served.ts';
import { send as sendTo, servedWithKeys } from './with-keys.ts';

let server: Served;
beforeAll(async () => {
  server = await served();
});
afterAll(() => server[Symbol.asyncDispose]());

function send(key: string, path: string, method = 'POST', body?: string): Promise<ErrorResponse> {
  const headers = {
    'idempotency-key': key,
    ...(body?.startsWith('{') === true ? { 'content-type': 'application/json' } : {}),
  };
  return request(server.url + path, { method, headers, ...(body === undefined ? {} : { body }) });
}

test('the response is the first one, and the write is made once', async () => {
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

test('and if another thread gets the same request', async () => {
  await using other = await serveStore({ store: server.engine, port: 0, logLevel: 'silent' });
  const increment = (url: string): Promise<ErrorResponse> =>
    sendTo(url, 'POST /counters/threads', undefined, { 'idempotency-key': 'threads' });
  const answers = await Promise.all([server.url, other.url].map(increment));
  for (const { json } of answers)
    expect([{ value: 1 }, expect.objectContaining({ code: 'SERVER_BUSY' })]).toContainEqual(json);
  expect([(await increment(other.url)).json, server.engine.getString('threads')]).toEqual([
    { value: 1 },
    '1',
  ]);
});

test.for(['', '/ns/shop'])(
  'a write and its record are one commit, and outlast a rotation of the token: %j',
  async (base) => {
    await using own = await servedWithKeys();
    const { admin, auth, engine, url } = own;
    await admin.send('PUT /ns/shop', {});
    await admin.send(`PUT ${base}/values/r1`, 'x');
    const [, token] = await auth.rotateApiKey(admin.keyId);
    const commands = [
      { type: 'set', key: 'a', value: '' },
      { type: 'delete', key: 'b', ifVersion: 9 },
    ];
    const ranges = [{ prefix: 'none', versions: [] }];
    for (const [line, body] of [
      ['POST /counters/n'],
      ['PUT /values/v', 'x'],
      ['POST /batch', { commands, ranges, atomic: 'perItem' }],
      ['DELETE /entries?prefix=r'],
      ['DELETE /entries?prefix=none'],
    ] as const) {
      const [full, headers] = [line.replace(' ', ` ${base}`), { 'idempotency-key': line }];
      await auth.settled();
      // Every commit, also of system keys, ends up here.
      const keySpace = Object.getPrototypeOf(Object.getPrototypeOf(engine)) as SingleNodeEngine;
      const spies = [vi.spyOn(keySpace, 'commit'), vi.spyOn(keySpace, 'commitSync')];
      const first = await admin.send(full, body, headers);
      // A namespace first tries conditions in a commit that is always refused, and so writes nothing.
      const commits = spies.flatMap(({ mock }) =>
        mock.calls.filter((_, index) => (mock.settledResults[index]!.value as Commit).applied),
      );
      expect(
        commits.map(([, options]) => options?.receipt !== undefined),
        line,
      ).toEqual([true]);
      vi.restoreAllMocks();
      const again = await sendTo(url, full, body, { ...headers, authorization: `Bearer ${token}` });
      expect([again.status, again.text, again.headers.get('idempotency-replayed')]).toEqual([
        first.status,
        first.text,
        'true',
      ]);
    }
  },
);

test('a batch whose commands were all refused is evaluated again', async () => {
  const commands = ['p', 'q'].map((key) => ({ type: 'set', key, value: '1', ifPresent: true }));
  const batch = (): Promise<ErrorResponse> => send('refused', '/batch', 'POST', JSON.stringify({ commands }));
  expect((await batch()).json).toMatchObject({ applied: false });
  await server.engine.put('p', '0');
  expect((await batch()).json).toMatchObject({ code: 'SERVER_BATCH_CANCELLED' });
});

test('a store without receipts writes once too', async () => {
  const { engine } = server;
  const store = Object.defineProperty(prefixed(engine, 'plain/'), 'supports', {
    value: { ...engine.supports, receipts: false },
  });
  await using other = await serveStore({ store, port: 0, logLevel: 'silent' });
  for (const _ of [1, 2]) {
    expect((await sendTo(other.url, 'POST /counters/n', undefined, { 'idempotency-key': 'n' })).json).toEqual(
      { value: 1 },
    );
  }
});

test('what was refused may succeed later', async () => {
  const guarded = (): Promise<ErrorResponse> =>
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

test('a write whose result an earlier version lost in a crash is not made again', async () => {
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

test('system keys of the server are in no response, and are removed', async () => {
  const { entries } = (await request(`${server.url}/entries`)).json as { entries: { key: string }[] };
  const answers = server.engine.system('http/answer').fullEntries().toArray();
  expect([entries.length, answers.length > 0]).toEqual([server.engine.size, true]);
  for (const [, { expiresAt = 0, timestamp }] of answers) {
    expect(expiresAt - timestamp).toBeLessThanOrEqual(600_000);
  }
});

test('system keys of the server in a later form are refused by name', async () => {
  const laterForm = Uint8Array.of(0xff, 0x48, 0x54, 0x4b, 0x56, 2);
  await using own = await served();
  const headers = { 'idempotency-key': 'once', 'content-type': 'image/png' };
  const put = (): Promise<ErrorResponse> =>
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
