/** Proves that requests are understood as common clients send them, and refused where a value would not be what was sent. */
import { expect, test } from 'vitest';

import { bytesOfText, encodingFor } from '../../src/wire/byte-text.ts';
import { request, sendJson } from '../request.ts';
import { served } from '../served.ts';
import { servedWithKeys } from '../with-keys.ts';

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

test('common mistakes are answered with what to send', async () => {
  await using server = await servedWithKeys();
  const { admin } = server;
  for (const [line, body, error] of [
    [
      'PUT /ns/x',
      undefined,
      'the body must be a JSON object, such as {}; its optional fields are maxKeys, maxValueSize, maxTotalSize',
    ],
    ['POST /batch', { commands: [{ type: 'put', key: 'k' }] }, 'commands/0/type must be one of set, delete'],
    ['PUT /values/k?ttl=1h', 'v', 'ttl must be a number of seconds'],
    ['PUT /kv/k', { value: 'v', ttl: '1h' }, 'ttl must be a whole number of seconds'],
  ] as const)
    expect(await admin.send(line, body)).toMatchObject({ status: 400, json: { ...invalid.json, error } });
  const authorization = admin.headers.authorization.replace('Bearer ', '');
  expect(await admin.send('GET /kv/k', undefined, { authorization })).toMatchObject({
    status: 401,
    json: { code: 'SERVER_TOKEN', error: expect.stringContaining('"Bearer <token>"') },
  });
});

test('an import explains lost line breaks and a multipart upload', async () => {
  await using server = await served();
  const post = (body: string | FormData): Promise<unknown> =>
    request(`${server.url}/import`, { method: 'POST', body });
  expect(await post('key,valuea,1b,2')).toMatchObject({
    status: 400,
    text: expect.stringMatching(/no entries.*--data-binary/) as string,
  });
  const form = new FormData();
  form.set('file', new Blob(['key,value\na,1\n']));
  expect(await post(form)).toMatchObject({
    status: 400,
    json: { ...invalid.json, error: expect.stringContaining('multipart uploads are not supported') },
  });
  expect(server.engine.count()).toBe(0);
});
