/**
 * Proves that a server serves offloaded values, reports their tier, and responds with 503 when it cannot
 * reach them.
 */
import { until } from '@htkv/development/real-time';
import { runServer } from '@htkv/server';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, onTestFinished, test, vi } from 'vitest';

import { freshDirectory } from './fresh-directory.ts';
import { request, sendJson } from './request.ts';
import { served } from './served.ts';
import { servedOver } from './tiered.ts';
import { servedWithKeys } from './with-keys.ts';

test('values move, and are served from where they are', async () => {
  const objects = new MemoryObjects();
  await using server = await servedOver(objects, freshDirectory());
  const { url } = server;
  const value = 'v'.repeat(1000);
  await sendJson(`${url}/kv/old`, { value }, 'PUT');
  expect((await request(`${url}/kv/old`)).json).toMatchObject({ value, tier: 'memory' });
  const moved = await request(`${url}/admin/migrate`, { method: 'POST' });
  expect(moved.json).toMatchObject({ migrated: 1 });
  expect((await request(`${url}/kv/old`)).json).toMatchObject({ value, tier: 'object' });
  expect((await request(`${url}/stats`)).json).toMatchObject({ disk_entries: 1, migrations_completed: 1 });
  expect((await request(`${url}/metrics`)).text).toContain('htkv_object_reads_total 1');

  objects.fault = 'busy';
  expect((await request(`${url}/kv/old`)).status).toBe(503);
  expect((await request(`${url}/kv/old`, { method: 'HEAD' })).status).toBe(200);
  expect((await request(`${url}/kv/absent`)).status).toBe(404);
  await sendJson(`${url}/kv/new`, { value }, 'PUT');
  expect((await request(`${url}/kv/new`)).json).toMatchObject({ value });
  expect(await request(`${url}/admin/migrate`, { method: 'POST' })).toMatchObject({
    status: 500,
    json: { code: 'MIGRATION_ERROR', error: expect.stringContaining('TIERING_UNAVAILABLE') as string },
  });
});

test.for(['', '/ns/shop'])('what needs no value of %s/values is served without the bucket', async (base) => {
  const objects = new MemoryObjects();
  await using server = await servedOver(objects, freshDirectory());
  await sendJson(`${server.url}/ns/shop`, {}, 'PUT');
  const url = `${server.url}${base}/values/old`;
  const stored = await request(`${url}?ttl=1000`, {
    method: 'PUT',
    body: 'v'.repeat(1000),
    headers: { 'content-type': 'text/css' },
  });
  const etag = stored.headers.get('etag')!;
  const asked: RequestInit[] = [
    { method: 'HEAD' },
    { method: 'HEAD', headers: { 'if-none-match': etag } },
    { headers: { 'if-none-match': etag } },
    { headers: { 'if-match': '"999"' } },
  ];
  const answers = (): Promise<unknown[][]> =>
    Promise.all(
      asked.map(async (init) => {
        const { status, headers } = await request(url, init);
        return [
          status,
          [...headers].filter(([name]) => !['date', 'htkv-time', 'x-request-id'].includes(name)),
        ];
      }),
    );
  const before = await answers();
  expect(before.map(([status]) => status)).toEqual([200, 304, 304, 412]);
  expect((await request(`${server.url}/admin/migrate`, { method: 'POST' })).json).toMatchObject({
    migrated: 1,
  });
  objects.fault = 'busy';
  expect(await answers()).toEqual(before);
  expect((await request(url, { headers: { 'if-none-match': '"999"' } })).status).toBe(503);
});

test('a start without the bucket that has values says so', async () => {
  const DATA_DIR = freshDirectory();
  {
    await using server = await servedOver(new MemoryObjects(), DATA_DIR);
    await server.engine.put('old', 'v'.repeat(1000));
    await request(`${server.url}/admin/migrate`, { method: 'POST' });
  }
  let said = '';
  const output = { write: (text: string): unknown => (said += text) };
  const env = { DATA_DIR, HTTP_PORT: '0' };
  await runServer([], { env, stdout: output, stderr: output, once: (_signal, stop) => stop() }, '1.2.3');
  expect(said).toContain('warning: some values are offloaded to a bucket');
  await using without = await served({}, { dataDir: DATA_DIR });
  expect(await (await fetch(`${without.url}/health`)).json()).toMatchObject({ status: 'degraded' });
});

test.for([
  ['succeeds', undefined, { values: 1, damages: [] }],
  ['fails', 'busy', { code: 'TIERING_UNAVAILABLE' }],
] as const)('a long job keeps its connection alive, and %s in the body', async ([, fault, expected]) => {
  const objects = new MemoryObjects();
  await using server = await servedOver(objects, freshDirectory());
  await server.engine.put('old', 'v'.repeat(1000));
  await until(async () =>
    (await request(`${server.url}/admin/tier/migrate`, { method: 'POST' })).text.includes('"values":1'),
  );
  const [reached, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const read = objects.read.bind(objects);
  objects.read = async (...all) => {
    reached.resolve();
    await released.promise;
    return read(...all);
  };
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const responding = fetch(`${server.url}/admin/tier/verify`, { method: 'POST' });
  await reached.promise;
  vi.advanceTimersByTime(30_000);
  const response = await responding;
  objects.fault = fault;
  released.resolve();
  const text = await response.text();
  vi.useRealTimers();
  expect([response.status, text.slice(0, 4), JSON.parse(text)]).toMatchObject([200, '   {', expected]);
});

test('only an administrator runs jobs, and only where there is a tier', async () => {
  await using server = await servedWithKeys();
  const writer = await server.keyWith('read', 'write');
  const jobs = ['verify', 'migrate', 'collect', 'erase', 'take-over'].map((job) => `POST /admin/tier/${job}`);
  for (const line of ['GET /admin/tier', ...jobs]) {
    expect([(await writer.send(line)).status, (await server.admin.send(line)).status], line).toEqual([
      403, 501,
    ]);
  }
});

test('the size on disk includes values in files of their own', async () => {
  await using server = await servedOver(new MemoryObjects(), freshDirectory());
  await server.engine.put('long', new Uint8Array(20_000_000));
  const { disk_size_bytes: bytes } = (await request(`${server.url}/stats`)).json as {
    disk_size_bytes: number;
  };
  expect(bytes).toBeGreaterThanOrEqual(20_000_000);
});
