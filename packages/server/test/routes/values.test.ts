/** Proves that `/values` gives back the bytes that it got, for every key, and that versions guard reads and writes. */
import { systemTime } from '@htkv/development/real-time';
import { afterAll, beforeAll, expect, test } from 'vitest';

import { request, sendJson } from '../request.ts';
import { served, type Served } from '../served.ts';

type Headers = Record<string, string>;

let server: Served;
let values: string;
beforeAll(async () => {
  server = await served();
  values = `${server.url}/values`;
});
afterAll(() => server[Symbol.asyncDispose]());

const put = (
  path: string,
  body: string | Uint8Array<ArrayBuffer>,
  headers: Headers = {},
): ReturnType<typeof request> => request(`${values}/${path}`, { method: 'PUT', body, headers });

test('keys and values are any bytes', async () => {
  const every = Uint8Array.from({ length: 256 }, (_, index) => index);
  const path = Array.from(every, (byte) => `%${byte.toString(16).padStart(2, '0')}`).join('');
  expect((await put(path, every)).status).toBe(201);
  expect(server.engine.get(every)).toEqual(every);
  const response = await fetch(`${values}/${path}`);
  expect(new Uint8Array(await response.arrayBuffer())).toEqual(every);
  expect(response.headers.get('content-type')).toBe('application/octet-stream');

  expect((await put('2e2e?encoding=hex', 'dots')).status).toBe(201);
  expect(server.engine.getString('..')).toBe('dots');
  expect((await put('', '')).status).toBe(201);
  expect(server.engine.getString('')).toBe('');
});

test('a value has the type that it came with, until it is replaced', async () => {
  const typeOf = async (path: string): Promise<string | null> =>
    (await request(`${values}/${path}`)).headers.get('content-type');
  const text = '{ "a": 1.0 }';
  await put('json', text, { 'content-type': 'application/json' });
  expect((await request(`${values}/json`)).text).toBe(text);
  expect(await typeOf('json')).toBe('application/json');
  for (const type of ['application/octet-stream', 'application/x-www-form-urlencoded']) {
    expect((await put('bytes', text, { 'content-type': type })).status).toBeLessThan(300);
    expect(await typeOf('bytes')).toBe('application/octet-stream');
  }
  await server.engine.put('json', 'other');
  expect(await typeOf('json')).toBe('application/octet-stream');
  await put('json', 'text', { 'content-type': 'text/plain; charset=utf-8' });
  expect(await typeOf('json')).toBe('text/plain; charset=utf-8');
  await put('json', 'text');
  expect(await typeOf('json')).toBe('text/plain;charset=UTF-8');
  await request(`${values}/json`, { method: 'DELETE' });
  expect(server.engine.system('http/type').keys({ prefix: 'json' }).toArray()).toEqual([]);
  const long = 'x'.repeat(10_000);
  await put(long, 'text', { 'content-type': 'text/html' });
  expect(await typeOf(long)).toBe('text/html');
  expect((await request(`${values}/${long}`)).headers.get('content-security-policy')).toBe('sandbox');
});

test('a batch removes the types of the keys that it deletes, and no others', async () => {
  for (const key of ['typed gone', 'typed kept']) await put(key, 'a', { 'content-type': 'text/css' });
  const commands = [
    { type: 'delete', key: 'typed gone' },
    { type: 'delete', key: 'typed kept', ifVersion: 1 },
  ];
  expect((await sendJson(`${server.url}/batch`, { commands, atomic: 'perItem' })).json).toMatchObject({
    outcomes: ['removed', 'conflict'],
  });
  expect(server.engine.system('http/type').hasMany(['typed gone', 'typed kept'])).toEqual([false, true]);
  expect((await request(`${values}/typed kept`)).headers.get('content-type')).toBe('text/css');
});

test('a version guards writes', async () => {
  const first = await put('guarded', 'a', { 'if-none-match': '*' });
  expect(first.status).toBe(201);
  const etag = first.headers.get('etag')!;
  expect(etag).toBe(`"${server.engine.getEntry('guarded')!.version}"`);
  expect(await put('guarded', 'b', { 'if-none-match': '*' })).toMatchObject({
    status: 412,
    json: { code: 'SERVER_CONDITION' },
  });
  const second = await put('guarded', 'b', { 'if-match': etag });
  expect(second.status).toBe(204);
  expect((await put('guarded', 'c', { 'if-match': etag })).status).toBe(412);
  expect((await put('guarded', 'c', { 'if-match': '"other"' })).status).toBe(412);
  expect((await put('absent', 'c', { 'if-match': '*' })).status).toBe(412);
  const remove = (headers: Headers): ReturnType<typeof request> =>
    request(`${values}/guarded`, { method: 'DELETE', headers });
  expect((await remove({ 'if-match': etag })).status).toBe(412);
  expect(server.engine.getString('guarded')).toBe('b');
  expect((await remove({ 'if-match': second.headers.get('etag')! })).status).toBe(204);
  expect(await remove({})).toMatchObject({ status: 404, json: { code: 'KEY_NOT_FOUND' } });
});

test('a version guards reads', async () => {
  const etag = (await put('read', 'value')).headers.get('etag')!;
  const get = (headers: Headers): ReturnType<typeof request> => request(`${values}/read`, { headers });
  expect(await get({ 'if-none-match': `"0", W/"x", ${etag}` })).toMatchObject({ status: 304, text: '' });
  expect(await get({ 'if-none-match': '"0"' })).toMatchObject({ status: 200, text: 'value' });
  expect((await get({ 'if-match': etag })).status).toBe(200);
  expect((await get({ 'if-match': '"0"' })).status).toBe(412);
  expect((await request(`${values}/read`, { method: 'HEAD' })).headers.get('etag')).toBe(etag);
});

test('an interrupted download resumes', async () => {
  const etag = (await put('part', '0123456789')).headers.get('etag')!;
  const get = async (range: string, headers: Headers = {}): Promise<unknown[]> => {
    const answer = await request(`${values}/part`, { headers: { range, ...headers } });
    return [answer.status, answer.text, answer.headers.get('content-range')];
  };
  expect(await get('bytes=4-')).toEqual([206, '456789', 'bytes 4-9/10']);
  expect(await get('bytes=0-0')).toEqual([206, '0', 'bytes 0-0/10']);
  expect(await get('bytes=-3', { 'if-range': etag })).toEqual([206, '789', 'bytes 7-9/10']);
  expect(await get('bytes=8-99')).toEqual([206, '89', 'bytes 8-9/10']);
  // The whole value, where a part would be wrong or is not asked for in a way that is known.
  for (const range of ['bytes=0-1,3-4', 'lines=1-2', 'bytes=5-4', 'bytes=-']) {
    expect(await get(range)).toEqual([200, '0123456789', null]);
  }
  expect(await get('bytes=4-', { 'if-range': '"1"' })).toEqual([200, '0123456789', null]);
  expect(await request(`${values}/part`, { headers: { range: 'bytes=10-' } })).toMatchObject({
    status: 416,
    json: { code: 'SERVER_RANGE' },
  });
  await put('part', '');
  expect(await get('bytes=0-9')).toEqual([200, '', null]);
});

test('a value expires', async () => {
  const expires = systemTime() + 100_000;
  await put(`timed?expires=${expires}`, 'x');
  expect((await request(`${values}/timed`)).headers.get('htkv-expires-at')).toBe(String(expires));
  await put('timed?ttl=0.5&durability=memory', 'x');
  const { expiresAt = 0, timestamp } = server.engine.getEntry('timed')!;
  expect(Math.abs(expiresAt - timestamp - 500)).toBeLessThan(400);
});

test('counters', async () => {
  const add = (query: string): ReturnType<typeof request> =>
    request(`${server.url}/counters/visits/today${query}`, { method: 'POST' });
  expect((await add('')).json).toEqual({ value: 1 });
  expect((await add('?by=-3')).json).toEqual({ value: -2 });
  expect(await add('?by=1.5')).toMatchObject({ status: 400 });
  await server.engine.put('visits/today', 'many');
  expect(await add('')).toMatchObject({ status: 409, json: { code: 'ENGINE_NOT_A_COUNTER' } });
});

test.for([
  ['?ttl=-1', {}],
  ['?ttl=soon', {}],
  ['?ttl=1&expires=1', {}],
  ['?unknown=1', {}],
  ['?durability=none', {}],
  ['?encoding=hex', {}],
  ['', { 'if-match': '5' }],
  ['', { 'if-match': '"5", "6"' }],
  ['', { 'if-none-match': '"5"' }],
  ['', { 'if-match': '*', 'if-none-match': '*' }],
] as const)('a write with %s %o is refused', async ([query, headers]) => {
  const answer = await put(`refused${query}`, 'x', headers);
  expect(answer).toMatchObject({ status: 400, json: { code: 'SERVER_REQUEST_INVALID' } });
  expect(server.engine.has('refused')).toBe(false);
});
