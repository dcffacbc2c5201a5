/** Proves that requests are understood as common clients send them, and refused where a value would not be what was sent. */
import { expect, test } from 'vitest';

import { bytesOfText, encodingFor } from '../../src/wire/byte-text.ts';
import { request, sendJson } from '../request.ts';
import { served } from '../served.ts';

const invalid = { status: 400, json: { code: 'SERVER_REQUEST_INVALID' } };

test.for(['application/json', 'application/x-www-form-urlencoded'])(
  'no body may have the type %s',
  async (type) => {
    await using server = await served();
    const send = async (method: string, path: string): Promise<number> =>
      (await request(server.url + path, { method, headers: { 'content-type': type } })).status;
    expect(await send('DELETE', '/kv/k')).toBe(200);
    expect(await send('POST', '/admin/flush')).toBe(200);
    expect(await send('POST', '/counters/n')).toBe(200);
    expect(await send('PUT', '/kv/k')).toBe(400);
  },
);

test('a ttl of null is none, as in TieredKV', async () => {
  await using server = await served();
  expect((await sendJson(`${server.url}/kv/k`, { value: 'v', ttl: null }, 'PUT')).status).toBe(201);
  expect(server.engine.getEntry('k')).not.toHaveProperty('expiresAt', expect.anything());
  expect(server.engine.getString('k')).toBe('v');
});

test('half a character, a part of a value and a broken URL are refused', async () => {
  await using server = await served();
  expect(await sendJson(`${server.url}/kv/k`, { value: '\uD800' }, 'PUT')).toMatchObject(invalid);
  const part = { method: 'PUT', body: 'x', headers: { 'content-range': 'bytes 9-9/10' } };
  expect(await request(`${server.url}/values/k`, part)).toMatchObject(invalid);
  expect(await request(`${server.url}/ns/%zz`)).toMatchObject(invalid);
});

test('the type of a value is deleted with it', async () => {
  await using server = await served();
  for (const key of ['a', 'b/1', 'c'])
    await request(`${server.url}/values/${key}`, { method: 'PUT', body: 'text' });
  for (const path of ['/kv/a', '/entries?prefix=b/']) await request(server.url + path, { method: 'DELETE' });
  expect(server.engine.system('http/type').count()).toBe(1);
});

test('hex and base64 are checked at any length, and a value too long for text is base64', () => {
  expect(bytesOfText('A'.repeat(40_000_000), 'base64')).toHaveLength(30_000_000);
  expect(bytesOfText('0'.repeat(40_000_000), 'hex')).toHaveLength(20_000_000);
  for (const text of ['A', 'AAAA=', 'A=A=', 'AA===', '='])
    expect(() => bytesOfText(text, 'base64'), text).toThrow('base64');
  expect(encodingFor('utf8', new Uint8Array(100_000_000))).toBe('base64');
});
