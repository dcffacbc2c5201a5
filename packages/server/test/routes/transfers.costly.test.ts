/** Proves that entries leave and come back as they were, in both formats and in any pieces, and that a backup is the whole store. */
import { once } from 'node:events';
import { Agent, request as httpRequest, type IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';

import { systemTime } from '@htkv/development/real-time';
import { createArgon2AesGcmAuth } from '@htkv/auth';
import type { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { request, type ErrorResponse } from '../request.ts';
import { served } from '../served.ts';

function sendStream(url: string, pieces: Iterable<Uint8Array>, type: string): Promise<ErrorResponse> {
  const body = Readable.toWeb(Readable.from(pieces)) as ReadableStream;
  return request(url, { method: 'POST', body, duplex: 'half', headers: { 'content-type': type } });
}

async function bytesOf(url: string): Promise<Uint8Array> {
  const response = await fetch(url);
  expect(response.status).toBe(200);
  return new Uint8Array(await response.arrayBuffer());
}

function* cut(bytes: Uint8Array, size: number): Generator<Uint8Array, void> {
  for (let start = 0; start < bytes.length; start += size) yield bytes.subarray(start, start + size);
}

test.for([
  ['jsonl', 'application/jsonl'],
  ['cbor', 'application/cbor-seq'],
] as const)('%s', async ([format, type]) => {
  await using source = await served();
  await source.engine.putMany(
    Array.from({ length: 3000 }, (_, index) => [`key ${index}`, `value\n${index}`]),
  );
  await source.engine.put(new Uint8Array([0xff, 0]), new Uint8Array([0, 0xfe]), {
    expiresAt: systemTime() + 100_000,
  });
  await source.engine.put('long', 'x'.repeat(1_500_000));
  await source.engine.put('auth/user/usr-x', 'hidden');
  const exported = await bytesOf(`${source.url}/export?format=${format}`);
  for (const size of [1000, 64 * 1024, exported.length]) {
    await using target = await served();
    const answer = await sendStream(
      `${target.url}/import?format=${format}&keepVersions=true`,
      cut(exported, size),
      type,
    );
    expect(answer.json).toEqual({ imported: 3002 });
    expect(target.engine.has('auth/user/usr-x')).toBe(false);
    expect(target.engine.getEntry('long')).toEqual(source.engine.getEntry('long'));
    expect(await bytesOf(`${target.url}/export?format=${format}`)).toEqual(exported);
  }
});

test('an error is reported with its position, and what came before is kept', async () => {
  await using server = await served();
  const send = (format: string, body: string | Uint8Array<ArrayBuffer>): Promise<ErrorResponse> =>
    request(`${server.url}/import?format=${format}`, { method: 'POST', body });
  const line = (index: number): string => `{"key":"${index}","value":"x"}\n`;
  const good = Array.from({ length: 5000 }, (_, index) => line(index)).join('');
  const half = await send('jsonl', `${good}{"key":"y"}\n`);
  expect(half).toMatchObject({ status: 400, json: { code: 'SERVER_REQUEST_INVALID' } });
  expect((half.json as { error: string }).error).toMatch(/^line 5001: .*; 4096 entries were imported$/);
  expect(server.engine.size).toBe(4096);

  for (const body of [
    '{',
    '[1]',
    '{"key":1,"value":"x"}',
    '{"key":"a","value":"x","encoding":"hex"}',
    'null',
  ]) {
    expect((await send('jsonl', body)).status, body).toBe(400);
  }
  expect((await send('jsonl', new Uint8Array([0xff]))).status).toBe(400);
  expect((await send('cbor', new Uint8Array([0xa1, 0x61]))).status).toBe(400);
  expect((await send('cbor', new Uint8Array([1, 2, 3]))).status).toBe(400);
  expect((await send('xml', '')).status).toBe(400);
  expect(await send('jsonl', '{"key":"auth/user/usr-x","value":"x"}')).toMatchObject({
    status: 403,
    text: expect.stringContaining('reserved for users and API keys'),
  });
  expect((await send('jsonl', '')).json).toMatchObject({
    error: expect.stringMatching(/no entries.*allowLoss/) as string,
  });
});

test('a backup is the store of one moment, with its users', async () => {
  const authOf = (engine: SingleNodeEngine): ReturnType<typeof createArgon2AesGcmAuth> =>
    createArgon2AesGcmAuth(engine, new Uint8Array(32));
  await using source = await served({ trustsLocal: true }, {}, authOf);
  await authOf(source.engine).createUser('ada', 'a long password');
  await source.engine.putMany(Array.from({ length: 2000 }, (_, index) => [`key ${index}`, `${index}`]));
  const backup = await bytesOf(`${source.url}/admin/backup`);
  await using target = await served();
  await target.engine.installSnapshot(cut(backup, 10_000));
  expect(target.engine.entries().toArray()).toEqual(source.engine.entries().toArray());
  expect(await authOf(target.engine).findUser('ada')).toBeDefined();
  // The snapshot is given back, with the disk space that it kept.
  await expect.poll(() => source.engine.stats().openSnapshots).toBe(0);
});

test('other members of a line are no part of its write', async () => {
  await using server = await served();
  const body = '{"key":"a","value":"1","system":"http/type"}\n{"key":"b","value":"2","type":"user","id":7}\n';
  expect((await request(`${server.url}/import`, { method: 'POST', body })).json).toMatchObject({
    error: expect.stringContaining('?allowLoss=true; 0 entries') as string,
  });
  expect((await request(`${server.url}/import?allowLoss=true`, { method: 'POST', body })).json).toMatchObject(
    {
      imported: 2,
    },
  );
  expect([server.engine.getString('a'), server.engine.getString('b')]).toEqual(['1', '2']);
  expect(server.engine.system('http/type').has('a')).toBe(false);
});

test('lines as Windows saves them are read', async () => {
  await using server = await served();
  const body = '\uFEFF{"key":"a","value":"1"}\r\n\r\n{"key":"b","value":"2"}';
  expect((await request(`${server.url}/import`, { method: 'POST', body })).json).toEqual({ imported: 2 });
});

test('a long body is taken to its end after an error in its first line', async () => {
  await using server = await served();
  const body = `no json\n${'{"key":"a","value":"1"}\n'.repeat(500_000)}`;
  for (const bytes of [Buffer.from(body), gzipSync(body, { level: 0 })]) {
    const sent = httpRequest(`${server.url}/import`, {
      method: 'POST',
      agent: new Agent({ keepAlive: true }),
    });
    const answered = once(sent, 'response') as Promise<[IncomingMessage]>;
    await new Promise<void>((resolve) => sent.end(bytes, resolve));
    expect((await answered)[0].statusCode).toBe(400);
    sent.destroy();
  }
});

test('what a compressed body unpacks to counts as its memory', async () => {
  await using server = await served({ limits: { memoryBytes: 2 ** 20, bodyBytes: 2 ** 19 } });
  const body = gzipSync(`{"key":"a","value":"${'x'.repeat(2 ** 23)}"}`);
  const answer = await request(`${server.url}/import`, { method: 'POST', body });
  expect(answer.json).toMatchObject({ code: 'SERVER_BUSY' });
});
