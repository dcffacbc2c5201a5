/**
 * Proves that programs written for TieredKV work unchanged: the lines of its README, as they stand there, get
 * the responses that it promises; and that its wrong responses are not copied.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';

import { request, sendJson, type ErrorResponse } from '../request.ts';
import { served, type Served } from '../served.ts';

let server: Served;
beforeAll(async () => {
  server = await served({ version: '1.2.3' });
});
afterAll(() => server[Symbol.asyncDispose]());

/** Does what `curl` does with the options that the README uses. */
function curl(line: string): Promise<ErrorResponse> {
  const path = /http:\/\/localhost:8080(\S*)/.exec(line)![1]!;
  const method = line.includes(' -I ') ? 'HEAD' : (/ -X (\w+)/.exec(line)?.[1] ?? 'GET');
  const headers = Array.from(line.matchAll(/-H "(.+?): (.+?)"/g), ([, name, value]): [string, string] => [
    name!,
    value!,
  ]);
  const body = / -d '(.+)'/s.exec(line)?.[1];
  return request(server.url + path, { method, headers, ...(body === undefined ? {} : { body }) });
}

const STATS = [
  'memory_entries',
  'memory_size_bytes',
  'memory_hit_rate',
  'disk_entries',
  'disk_size_bytes',
  'disk_usage_percent',
  'migrations_completed',
];

describe('the lines of the README, in their order', () => {
  test('curl http://localhost:8080/health', async ({ task }) => {
    const { status, json } = await curl(task.name);
    expect([status, json]).toEqual([200, { status: 'healthy', version: '1.2.3' }]);
  });

  test(`curl -X PUT http://localhost:8080/kv/mykey -H "Content-Type: application/json" -d '{"value": "Hello, World!"}'`, async ({
    task,
  }) => {
    const { status, text } = await curl(task.name);
    expect([status, text]).toEqual([201, '']);
    expect((await curl(task.name)).status).toBe(201);
  });

  test('curl http://localhost:8080/kv/mykey', async ({ task }) => {
    const { status, json } = await curl(task.name);
    expect([status, json]).toEqual([200, { key: 'mykey', value: 'Hello, World!', tier: 'memory' }]);
  });

  test('curl -X DELETE http://localhost:8080/kv/mykey', async ({ task }) => {
    expect((await curl('curl -I http://localhost:8080/kv/mykey')).status).toBe(200);
    expect(await curl(task.name)).toMatchObject({ status: 200, json: { key: 'mykey', deleted: true } });
    expect(await curl(task.name)).toMatchObject({ status: 200, json: { key: 'mykey', deleted: false } });
  });

  test('curl -I http://localhost:8080/kv/mykey', async ({ task }) => {
    const { status, text } = await curl(task.name);
    expect([status, text]).toEqual([404, '']);
  });

  test('curl http://localhost:8080/stats', async ({ task }) => {
    const { status, json } = await curl(task.name);
    expect([status, Object.keys(json as object)]).toEqual([200, STATS]);
    expect(Object.values(json as object).every((value) => typeof value === 'number')).toBe(true);
  });
});

test('the tables of the README: an absent key, maintenance', async () => {
  const { url } = server;
  expect(await request(`${url}/kv/none`)).toMatchObject({
    status: 404,
    json: { error: "Key 'none' not found", code: 'KEY_NOT_FOUND' },
  });
  expect((await request(`${url}/kv/none`, { method: 'HEAD' })).status).toBe(404);
  expect(await request(`${url}/admin/flush`, { method: 'POST' })).toMatchObject({ status: 200, text: '' });
  expect(await request(`${url}/admin/migrate`, { method: 'POST' })).toMatchObject({
    status: 200,
    json: { migrated: 0 },
  });
});

test('text stays text, and keys may have any character', async () => {
  for (const value of ['123', '{"a":1}', '', 'true', 'Grüße 🎉', '"', '\u0000']) {
    const url = `${server.url}/kv/${encodeURIComponent(`a/ä?#% ${value}`)}`;
    expect((await sendJson(url, { value }, 'PUT')).status).toBe(201);
    expect((await request(url)).json).toEqual({ key: `a/ä?#% ${value}`, value, tier: 'memory' });
  }
  await sendJson(`${server.url}/kv/a/b//c`, { value: 'slashes' }, 'PUT');
  expect((await request(`${server.url}/kv/a%2Fb%2f%2Fc`)).json).toMatchObject({ key: 'a/b//c' });
});

test('a value with a ttl is gone at its end, for reads too', async () => {
  const url = `${server.url}/kv/short`;
  await sendJson(url, { value: 'x', ttl: 1000 }, 'PUT');
  const { expiresAt = 0, timestamp } = server.engine.getEntry('short')!;
  expect(Math.abs(expiresAt - timestamp - 1_000_000)).toBeLessThan(1000);
  await sendJson(url, { value: 'x', ttl: 0 }, 'PUT');
  expect((await request(url)).status).toBe(404);
});

test('the tier is the one that was read', async () => {
  await using small = await served({}, { memoryBudget: 1024 * 1024, maxSegmentSize: 256 * 1024 });
  const value = 'x'.repeat(1000);
  const keys = Array.from({ length: 5000 }, (_, index) => `key ${index}`);
  await Promise.all(keys.map((key) => small.engine.put(key, value)));
  expect((await request(`${small.url}/kv/key%200`)).json).toMatchObject({ tier: 'disk', value });
  expect((await request(`${small.url}/kv/key%204999`)).json).toMatchObject({ tier: 'memory', value });
  const { memory_hit_rate: rate, ...stats } = (await request(`${small.url}/stats`)).json as Record<
    string,
    number
  >;
  expect(rate).toBe(0.5);
  expect(stats['disk_entries']).toBe(5000);
  expect(stats['memory_entries']).toBeLessThan(2000);
  expect((await request(`${small.url}/kv/key%200`)).json).toMatchObject({ tier: 'memory', value });
});

test.for([
  ['no JSON', '{"value":', 400, 'SERVER_REQUEST_INVALID'],
  ['nothing', '', 400, 'SERVER_REQUEST_INVALID'],
  ['no value', '{}', 400, 'SERVER_REQUEST_INVALID'],
  ['a number', '{"value":5}', 400, 'SERVER_REQUEST_INVALID'],
  ['a list', '[]', 400, 'SERVER_REQUEST_INVALID'],
  ['a negative ttl', '{"value":"x","ttl":-1}', 400, 'SERVER_REQUEST_INVALID'],
  ['a ttl that is text', '{"value":"x","ttl":"1"}', 400, 'SERVER_REQUEST_INVALID'],
  ['a prototype', '{"value":"x","__proto__":{}}', 400, 'SERVER_REQUEST_INVALID'],
] as const)('a body with %s is refused', async ([, body, status, code]) => {
  const answer = await sendJson(`${server.url}/kv/refused`, body, 'PUT');
  expect(answer).toMatchObject({ status, json: { code, error: expect.stringMatching(/\w/) } });
  expect(server.engine.has('refused')).toBe(false);
});

test('other types, other encodings and broken keys are refused', async () => {
  const url = `${server.url}/kv/refused`;
  const type = (name: string): RequestInit => ({
    method: 'PUT',
    headers: { 'content-type': name },
    body: '{"value":"x"}',
  });
  expect(await request(url, type('text/plain'))).toMatchObject({
    status: 415,
    json: { code: 'SERVER_MEDIA_TYPE', error: expect.stringContaining('application/json') },
  });
  const latin = new Uint8Array([...Buffer.from('{"value":"'), 0xfc, ...Buffer.from('"}')]);
  const headers = { 'content-type': 'application/json' };
  expect((await request(url, { method: 'PUT', body: latin, headers })).status).toBe(400);
  expect((await request(`${server.url}/kv/a%zz`)).json).toMatchObject({ code: 'SERVER_REQUEST_INVALID' });
  expect(server.engine.has('refused')).toBe(false);
});

test('bytes that are no text are at /values', async () => {
  await server.engine.put('bytes', new Uint8Array([0xff]));
  expect(await request(`${server.url}/kv/bytes`)).toMatchObject({
    status: 406,
    json: { code: 'SERVER_NOT_TEXT' },
  });
});
