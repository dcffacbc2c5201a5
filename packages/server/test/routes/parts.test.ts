/** Proves that every part of a request is honoured or refused, and what clients of etcd, Consul and proxies rely on. */
import { gzipSync } from 'node:zlib';

import { HttpStore } from '@htkv/client';
import { systemTime, until } from '@htkv/development/real-time';
import { expect, test } from 'vitest';

import { request } from '../request.ts';
import { served } from '../served.ts';
import { send, servedWithKeys } from '../with-keys.ts';

const FAR = 4_000_000_000_000;
/** Each sets the key `k` to 5 if it is 4. */
const SETS = [
  ['PUT /values/k', '5'],
  ['PUT /kv/k', { value: '5' }],
  ['POST /counters/k', { by: 1 }],
] as const;
const IMPORT = ['POST /import', '{"key":"k","value":"5"}'] as const;

test('each route that writes refuses the parameters, headers and bodies that it does not declare', async () => {
  await using server = await servedWithKeys();
  const { admin } = server;
  for (const body of [{ shardCount: 2 }, { maxkeys: 1 }])
    expect((await admin.send('PUT /ns/x', body)).status).toBe(400);
  await admin.send('PUT /ns/x', {});
  await server.auth.settled();
  const sequence = server.engine.latestSequence();
  type Operations = Record<
    string,
    { operationId: string; parameters?: { name: string }[]; requestBody?: object }
  >;
  const { paths } = (await admin.send('GET /openapi.json')).json as { paths: Record<string, Operations> };
  const writes = Object.entries(paths).flatMap(([path, operations]) =>
    Object.entries(operations)
      .filter(
        ([method, { operationId }]) => !/^(?:get|head)$/.test(method) && !/^(?:get|query)/.test(operationId),
      )
      .map(([method, operation]) => ({
        line: `${method.toUpperCase()} ${path.replaceAll(/\{\w+\}/g, 'x')}`,
        ...operation,
      })),
  );
  expect(writes.length).toBeGreaterThan(25);
  for (const { line, parameters = [], requestBody } of writes) {
    expect((await admin.send(`${line}?surprise=1`)).status, line).toBe(400);
    if (requestBody === undefined)
      expect((await admin.send(line, { ifVersion: 1 })).text, line).toContain(
        'does not accept a request body',
      );
    for (const name of [
      'If-Match',
      'If-None-Match',
      'If-Unmodified-Since',
      'Idempotency-Key',
      'Content-Range',
      'Content-Encoding',
    ]) {
      if (parameters.some((each) => each.name === name)) continue;
      const { status, text } = await admin.send(line, undefined, { [name]: '*' });
      expect([status, text], line).toEqual([
        name === 'Content-Encoding' ? 415 : 400,
        expect.stringContaining(name),
      ]);
    }
  }
  expect(server.engine.latestSequence()).toBe(sequence);
  expect((await admin.send('GET /kv/x?surprise=1', undefined, { surprise: '1' })).status).toBe(404);
});

test.for([...SETS, ['DELETE /kv/k', undefined], ['DELETE /values/k', undefined]] as const)(
  '%s heeds If-Match, also as a compressing proxy weakens it',
  async ([line, body]) => {
    await using server = await served();
    const { url, engine } = server;
    const tag = (await send(url, 'PUT /kv/k', { value: '4' })).headers.get('etag')!;
    expect((await send(url, line, body, { 'if-match': '"999"' })).status).toBe(412);
    expect((await send(url, line, body, { 'if-none-match': '*' })).status).toBe(
      body === undefined ? 400 : 412,
    );
    for (const read of ['GET /kv/k', 'HEAD /kv/k', 'GET /values/k']) {
      expect((await send(url, read, undefined, { 'if-none-match': `W/${tag}` })).status).toBe(304);
    }
    await send(url, line, body, { 'if-match': `W/${tag}` });
    expect(engine.getString('k')).toBe(body === undefined ? undefined : '5');
  },
);

test.for([...SETS, IMPORT])('%s heeds an expiry, and refuses one in seconds', async ([line, body]) => {
  await using server = await served();
  const { url, engine } = server;
  await engine.put('k', '4');
  expect((await send(url, `${line}?expires=${FAR / 1000}`, body)).text).toContain('milliseconds');
  await send(url, `${line}?expires=${FAR}`, body);
  expect([engine.getString('k'), engine.getEntry('k')!.expiresAt]).toEqual(['5', FAR]);
  const before = systemTime();
  await send(url, `${line}?ttl=600`, body);
  expect(engine.getEntry('k')!.expiresAt).toSatisfy(
    (time: number) => time >= before + 600_000 && time <= systemTime() + 600_000,
  );
});

test('members of a body are heeded or refused', async () => {
  await using server = await served();
  const { url } = server;
  expect((await send(url, 'POST /counters/n', { by: 10 })).json).toEqual({ value: 10 });
  for (const [line, body] of [
    ['POST /counters/n?by=1', { by: 1 }],
    ['POST /counters/n', { step: 1 }],
    ['PUT /kv/n', { value: '', ifVersion: 9 }],
    ['PUT /kv/n?ttl=1', { value: '', ttl: 2 }],
    ['POST /batch', { commands: [{ type: 'set', key: 'n', value: '', expiresAt: FAR / 1000 }] }],
  ] as const) {
    expect((await send(url, line, body)).status, line).toBe(400);
  }
  expect(server.engine.getString('n')).toBe('10');
});

test('an import takes gzip and a condition, and restores the media types of an export', async () => {
  await using server = await served();
  const { url, engine } = server;
  const typeOf = async (key: string): Promise<string | null> =>
    (await send(url, `GET /values/${key}`)).headers.get('content-type');
  for (const format of ['jsonl', 'cbor']) {
    for (const key of ['a', 'b'])
      await send(url, `PUT /values/${key}`, 'old', { 'content-type': 'image/png' });
    const body = gzipSync(await (await fetch(`${url}/export?format=${format}`)).arrayBuffer());
    await engine.delete('a');
    await send(url, 'PUT /values/b', 'new', { 'content-type': 'text/css' });
    const headers = { 'content-encoding': 'gzip', 'if-none-match': '*' };
    expect((await request(`${url}/import`, { method: 'POST', body, headers })).json).toEqual({
      imported: 1,
      notes: [expect.stringMatching(/If-None-Match: 1$/)],
    });
    expect([await typeOf('a'), await typeOf('b'), engine.getString('b')]).toEqual([
      'image/png',
      'text/css',
      'new',
    ]);
  }
});

test('a wrong method gets the list of allowed ones', async () => {
  await using server = await served();
  const { status, headers } = await send(server.url, 'POST /values/a%ff', 'x');
  expect([status, headers.get('allow')]).toEqual([405, 'GET, HEAD, PUT, DELETE']);
});

test('pages may end at keys that no URL can hold', async () => {
  await using server = await served();
  const { url, engine } = server;
  const keys = [1, 2, 3].map((last) => 'L'.repeat(13_000) + last);
  await engine.putMany(keys.map((key) => [key, new Uint8Array(key.endsWith('3') ? 1 : 3 << 20)]));
  await using store = new HttpStore(url);
  expect(await store.entries({ gt: keys[0]!.slice(0, -1) }).toArray()).toHaveLength(3);
  for (const path of ['/entries?values=false&limit=1', '/tree?limit=1']) {
    const { cursor } = (await send(url, `GET ${path}`)).json as { cursor: string };
    expect((await send(url, `GET ${path}&cursor=${cursor}`)).text).toContain(keys[1]);
  }
  const { cursor } = (await send(url, 'GET /entries?values=false&limit=1')).json as { cursor: string };
  await engine.delete(keys[0]!);
  expect((await send(url, `GET /entries?cursor=${cursor}`)).json).toMatchObject({
    code: 'SERVER_CURSOR_GONE',
  });
});

test('ranges report the sequence from which a watch continues them', async () => {
  await using server = await served();
  const { sequence } = await server.engine.commit([{ type: 'set', key: 'a', value: '' }]);
  for (const path of ['/entries', '/tree'])
    expect((await request(server.url + path)).json).toMatchObject({ sequence });
  for (const path of ['/count', '/export'])
    expect((await request(server.url + path)).headers.get('htkv-sequence')).toBe(String(sequence));
});

test('a blocking read ends when its key appears, changes, expires or is deleted, or when its time is over', async () => {
  await using server = await served();
  const { url, engine } = server;
  const watches = async (): Promise<boolean> =>
    (await request(`${url}/metrics`)).text.includes('htkv_watches 1\n');
  const after = async (change: () => Promise<unknown>): Promise<string | number> => {
    const version = engine.getEntry('k')?.version;
    const waiting = send(
      url,
      'GET /values/k?wait=600',
      undefined,
      version === undefined ? {} : { 'if-none-match': `"${version}"` },
    );
    await until(watches);
    await change();
    const { status, text } = await waiting;
    return status === 200 ? text : status;
  };
  expect(await after(() => engine.put('k', 'one'))).toBe('one');
  expect(await after(() => engine.put('k', 'two'))).toBe('two');
  expect((await send(url, 'GET /values/k?wait=0.01', undefined, { 'if-none-match': '*' })).status).toBe(304);
  expect(await after(() => engine.delete('k'))).toBe(404);
  await engine.put('k', 'brief', { ttl: 100 });
  expect((await send(url, 'GET /values/k?wait=600', undefined, { 'if-none-match': '*' })).status).toBe(404);
});

test('a blocking read works in a namespace, which has no watch', async () => {
  await using server = await servedWithKeys();
  const { admin } = server;
  await admin.send('PUT /ns/shop', {});
  const waiting = admin.send('GET /ns/shop/values/k?wait=600');
  await until(async () => (await admin.send('GET /metrics')).text.includes('htkv_watches 1\n'));
  await admin.send('PUT /ns/shop/values/k', 'there');
  expect((await waiting).text).toBe('there');
});
