/** The server follows the memory limit of its container, and reports truthfully when that stops new keys. */
import { once } from 'node:events';
import { request as httpRequest } from 'node:http';
import { connect } from 'node:net';

import { until } from '@htkv/development/real-time';
import { expect, test, vi } from 'vitest';

import { backgroundCheck } from '../../src/observation/background-log.ts';
import { settingsOf } from '../../src/program/environment.ts';
import { fakedMemory } from '../faked-memory.ts';
import { request } from '../request.ts';
import { served } from '../served.ts';

const MIB = 2 ** 20;
const busy = { status: 503, json: { code: 'SERVER_BUSY' } };

test('by default, bodies share an eighth of the limit, which only a lone request may exceed', async () => {
  fakedMemory(8 * MIB);
  await using server = await served();
  const finish = await slowUpload(server.url, 600_000);
  expect((await put(server.url, 400_000)).status).toBe(201);
  expect(await put(server.url, 500_000)).toMatchObject(busy);
  await finish();
  await until(async () => (await put(server.url, 2 * MIB)).status === 204);

  // Its body and its response are both large, and count together.
  const keys = ['large', ...Array.from({ length: 100 }, (_, at) => `${at}`.repeat(1000))];
  const body = JSON.stringify({ keys });
  const headers = { 'content-type': 'application/json' };
  expect((await request(`${server.url}/read`, { method: 'POST', body, headers })).status).toBe(200);
});

test('a value that is set is not lowered to that share', async () => {
  fakedMemory(8 * MIB);
  await using server = await served({ limits: { memoryBytes: 2 * MIB } });
  const finish = await slowUpload(server.url, 900_000);
  expect((await put(server.url, 900_000)).status).toBe(201);
  await finish();
});

test('near the limit, only small bodies and a lone large one are accepted', async () => {
  const memory = fakedMemory();
  await using server = await served();
  memory.refused = ['budget'];
  const finish = await slowUpload(server.url, 100_000);
  expect((await put(server.url, 60_000)).status).toBe(201);
  const refused = await put(server.url, 100_000);
  expect(refused).toMatchObject({ ...busy, text: expect.stringContaining('memory limit') });
  expect(refused.headers.get('retry-after')).toBe('1');
  memory.refused = [];
  expect((await put(server.url, 100_000)).status).toBe(204);
  await finish();
});

test('a client that has asked to close the connection is not reset while it sends a refused body', async () => {
  await using server = await served({ limits: { memoryBytes: MIB } });
  const socket = connect({ port: Number(new URL(server.url).port), host: '127.0.0.1', allowHalfOpen: true });
  let response = '';
  socket.on('data', (data) => (response += data.toString())).on('error', () => undefined);
  socket.write(
    `PUT /values/a HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: ${2 * MIB}\r\n\r\n`,
  );
  await once(socket, 'end');
  expect(response).toMatch(/^HTTP\/1.1 503 .*SERVER_BUSY/s);
  for (let part = 0; part < 8; part += 1)
    expect(await new Promise((resolve) => socket.write(new Uint8Array(MIB / 4), resolve))).toBeFalsy();
  await once(socket.end(), 'close');
});

test('a server that refuses new keys is degraded, and does not blame the disk', async () => {
  const memory = fakedMemory();
  await using server = await served({}, { durability: 'memory' });
  await put(server.url, 1);
  memory.refused = ['keys'];
  let count = 0;
  await until(() => server.engine.put(`${(count += 1)}`, new Uint8Array(60_000)).then(() => false, Boolean));
  expect(await request(`${server.url}/values/new`, { method: 'PUT', body: 'a' })).toMatchObject({
    status: 507,
    json: { code: 'STORAGE_FULL', error: expect.stringContaining('memory limit of 512 MiB') },
  });
  expect((await put(server.url, 2)).status).toBe(204);
  const health = await request(`${server.url}/health`);
  expect(health).toMatchObject({ status: 200, json: { status: 'degraded', shardsNotWritable: 1 } });
  expect((await request(`${server.url}/stats`)).text).toContain('"writable":false');
  expect((await request(`${server.url}/metrics`)).text).toMatch(/^htkv_writable 0$/m);
  memory.refused = [];
  expect((await request(`${server.url}/health`)).json).toMatchObject({ status: 'healthy' });
});

test('the warning of low memory is logged once', async () => {
  const memory = fakedMemory();
  await using server = await served({}, { durability: 'memory' });
  const log = { error: vi.fn<() => void>(), warn: vi.fn<() => void>() };
  const check = backgroundCheck({ stats: async () => [] } as never, log);
  memory.roomBytes = MIB;
  memory.refused = ['budget'];
  await until(async () => {
    await server.engine.put('a', new Uint8Array(60_000));
    await check();
    return log.warn.mock.calls.length > 0;
  });
  await check();
  expect(log.warn.mock.calls).toEqual([
    [{ code: 'HTKV_LOW_MEMORY', reason: expect.stringContaining('limit of 512 MiB') }, 'memory is short'],
  ]);
});

test('the page budget is set only by MEMORY_MAX_SIZE_MB', () => {
  expect(settingsOf({}).store.memoryBudget).toBeUndefined();
  expect(settingsOf({ MEMORY_MAX_SIZE_MB: '8' }).store.memoryBudget).toBe(8 * MIB);
});

function put(url: string, bytes: number): ReturnType<typeof request> {
  return request(`${url}/values/large`, { method: 'PUT', body: new Uint8Array(bytes) });
}

/** Resolves when the server has read the headers, with a function that sends the body. */
async function slowUpload(url: string, bytes: number): Promise<() => Promise<void>> {
  const headers = { 'content-length': bytes, expect: '100-continue' };
  const upload = httpRequest(`${url}/values/slow`, { method: 'PUT', agent: false, headers });
  await once(upload, 'continue');
  return async () => {
    const [response] = await once(upload.end(new Uint8Array(bytes)), 'response');
    expect(response.resume().statusCode).toBe(201);
  };
}
