/** Proves that the routes of a server work at a node, and that those which cannot are refused by name. */
import { MemoryLog } from '@htkv/cluster/testing';
import { systemTime, until } from '@htkv/development/real-time';
import { CodedError, SingleNodeEngine } from '@htkv/engine';
import { Validator } from '@seriousme/openapi-schema-validator';
import { expect, test, vi } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';
import { request } from '../request.ts';
import { keyAt, servedNode, servedPair } from './served-cluster.ts';

test('/cluster lists nodes and absent members, and an administrator removes one', async () => {
  const { a, b } = await servedPair();
  const [admin, reader, narrow] = [
    await keyAt(a, 'admin'),
    await keyAt(a, 'read'),
    await keyAt(a, 'read:a/'),
  ];
  const list = async (): Promise<unknown> => (await a.send('GET /cluster', undefined, reader.headers)).json;
  await expect.poll(() => a.cluster.nodes()).toHaveLength(2);
  await b.stop();
  const nodes = [{ node: 'a', state: 'running', position: expect.any(Number), valuesElsewhere: 0 }];
  await expect.poll(list).toEqual({ nodes, absent: ['b'] });
  expect((await a.send('GET /cluster', undefined, narrow.headers)).status).toBe(403);

  const remove = async (node: string, { headers } = admin): Promise<number> =>
    (await a.send(`DELETE /cluster/nodes/${node}`, undefined, headers)).status;
  expect([await remove('b', reader), await remove('b'), await remove('b'), await remove('a')]).toEqual([
    403, 204, 404, 400,
  ]);
  await expect.poll(list).toEqual({ nodes, absent: [] });
});

test('a user and a key that are made at one node work at another', async () => {
  const { a, b } = await servedPair();
  const { headers } = await keyAt(a, 'admin');
  const user = { username: 'grace', password: 'a long password' };
  const { userId } = (await a.send('POST /admin/users', user, headers)).json as { userId: string };
  expect((await b.send('POST /admin/users', user, headers)).json).toMatchObject({
    code: 'AUTH_USERNAME_TAKEN',
  });
  const made = await b.send(`POST /admin/users/${userId}/keys`, { label: 'app', scopes: ['write'] }, headers);
  const authorization = `Bearer ${(made.json as { token: string }).token}`;
  expect((await a.send('PUT /values/k', 'v', { authorization })).status).toBe(201);
});

test('values that only another node keeps are read, exported, watched and backed up, and counted in the metrics', async () => {
  const { a, b } = await servedPair({ copies: 1 });
  const entries = Array.from(
    { length: 20 },
    (_, index) => [`k${index + 10}`, `${index}`.padEnd(300)] as const,
  );
  const since = a.cluster.position;
  await a.cluster.putMany(entries);
  await until(() => b.cluster.stats().valuesElsewhere > 0);
  expect((await b.send('GET /metrics')).text).toMatch(/^htkv_cluster_values_elsewhere [1-9]/m);

  for (const [key, value] of entries) expect((await b.send(`GET /values/${key}`)).text).toBe(value);
  const valuesIn = (text: string): unknown[] =>
    Array.from(text.matchAll(/"value":"(.*?)"/g), ([, value]) => value);
  const values = entries.map(([, value]) => value);
  expect(valuesIn((await b.send('GET /export')).text)).toEqual(values);
  let events = '';
  for await (const piece of (await fetch(`${b.url}/watch?since=${since}`)).body!.pipeThrough(
    new TextDecoderStream(),
  )) {
    events += piece;
    if (valuesIn(events).length === values.length) break;
  }
  expect(valuesIn(events)).toEqual(values);

  await using restored = await SingleNodeEngine.open({ dataDir: freshDirectory(), memoryBudget: 2 ** 25 });
  await restored.installSnapshot((await fetch(`${b.url}/admin/backup`)).body!);
  expect(entries.map(([key]) => restored.getString(key))).toEqual(values);
  expect((await fetch(`${b.url}/admin/backup?skipDamaged=true`)).status).toBe(400);
});

test('statistics, metrics and maintenance are those of the replica', async () => {
  const node = await servedNode(new MemoryLog(), 'a');
  await node.send('PUT /values/k', 'v');
  expect((await node.send('GET /stats')).json).toMatchObject({ disk_entries: 1 });
  expect((await node.send('GET /entries')).json).toMatchObject({ sequence: expect.any(Number) });
  for (const path of ['flush', 'compact', 'checkpoint'])
    expect((await node.send(`POST /admin/${path}`)).status).toBe(200);
  const { text } = await node.send('GET /metrics');
  for (const line of [
    'htkv_writable 1',
    'htkv_cluster_members 1',
    'htkv_cluster_lag_records \\d+',
    'htkv_cluster_log_bytes \\d+',
  ])
    expect(text).toMatch(new RegExp(`^${line}$`, 'm'));
});

test('a ttl counts from the clock of the log', async () => {
  const node = await servedNode(new MemoryLog(), 'a');
  const now = systemTime() + 86_400_000;
  vi.spyOn(node.cluster, 'now').mockReturnValue(now);
  await node.send('PUT /values/a?ttl=60', 'v');
  await node.send('PUT /kv/b?ttl=60', { value: 'v' });
  await node.send('POST /counters/c?ttl=60');
  await node.send('POST /batch', { commands: [{ type: 'set', key: 'd', value: 'v', ttl: 60 }] });
  await node.send('POST /import?ttl=60', '{"key":"e","value":"v"}\n');
  const entries = await node.cluster.fullEntries().toArray();
  expect(entries.map(([, { expiresAt }]) => expiresAt)).toEqual(
    Array.from({ length: 5 }, () => now + 60_000),
  );
});

test('a value that the log cannot take is refused, and one that it can take is imported after others', async () => {
  const node = await servedNode(new MemoryLog(), 'a');
  const tooLong = await node.send('PUT /values/k', 'v'.repeat(2 ** 23));
  expect(tooLong).toMatchObject({ status: 413, json: { code: 'CLUSTER_COMMIT_TOO_LARGE' } });
  const lines = [900_000, 8_000_000].map((bytes) => `{"key":"${bytes}","value":"${'v'.repeat(bytes)}"}\n`);
  expect((await node.send('POST /import', lines.join(''))).json).toEqual({ imported: 2 });
});

test.for([
  ['CLUSTER_OUTCOME_UNKNOWN', 503, 'may still be applied'],
  ['CLUSTER_VALUE_UNAVAILABLE', 503, 'the reason'],
  ['CLUSTER_CLOSED', 503, 'has shut down'],
  ['CLUSTER_NO_SPACE', 507, 'the reason'],
] as const)('%s reaches the client with status %i', async ([code, status, words]) => {
  const node = await servedNode(new MemoryLog(), 'a');
  vi.spyOn(node.cluster.local, 'commit').mockRejectedValue(new CodedError(code, 'the reason'));
  expect(await node.send('PUT /values/k', 'v')).toMatchObject({
    status,
    json: { code, error: expect.stringContaining(words) },
  });
});

test('a namespace and its limits are the same at every node', async () => {
  const log = new MemoryLog();
  const [a, b] = [await servedNode(log, 'a'), await servedNode(log, 'b')];
  const made = await Promise.all([a, b].map((node) => node.send('PUT /ns/shop', { maxKeys: 3 })));
  expect(made.map(({ status }) => status).toSorted((left, right) => left - right)).toEqual([201, 204]);
  const once = { 'idempotency-key': 'k' };
  for (const node of [a, b])
    expect((await node.send('POST /ns/shop/counters/n', undefined, once)).json).toEqual({ value: 1 });
  const writes = [a, b, a, b, a, b].map((node, index) => node.send(`POST /ns/shop/counters/${index}`));
  expect((await Promise.all(writes)).filter(({ status }) => status === 507)).toHaveLength(4);
  expect((await b.send('GET /ns/shop')).json).toMatchObject({ keyCount: 3, totalSize: 3 });
  expect((await b.send('GET /count')).json).toEqual({ count: 0 });
  await b.send('DELETE /ns/shop');
  expect((await a.send('GET /ns/shop/count')).status).toBe(404);
});

test('the description of a node is valid, and has its routes and headers', async () => {
  const { url } = await servedNode(new MemoryLog(), 'a');
  const description = (await request(`${url}/openapi.json`)).json as { paths: Record<string, unknown> };
  expect(await new Validator().validate(description)).toEqual({ valid: true });
  expect(Object.keys(description.paths)).toEqual(
    expect.arrayContaining(['/cluster', '/cluster/nodes/{node}']),
  );
  expect(JSON.stringify(description.paths['/count'])).toMatch(/Htkv-Consistency.*Htkv-After.*Htkv-Position/);
});

test('/health and the metrics show missing copies, and a node that still fetches is not ready', async () => {
  const { a, b } = await servedPair();
  const stats = { ...a.cluster.stats(), valuesMissing: 2, copiesMissing: 5, membersDiffering: 1 };
  vi.spyOn(a.cluster, 'stats').mockReturnValue(stats);
  expect((await a.send('GET /health')).json).toMatchObject({
    status: 'degraded',
    copiesMissing: 5,
    membersDiffering: 1,
  });
  expect((await a.send('GET /metrics')).text).toMatch(/^htkv_cluster_copies_missing 5$/m);
  vi.spyOn(a.cluster, 'isReady', 'get').mockReturnValue(false);
  const statuses = [
    await a.send('GET /health/ready'),
    await a.send('GET /values/k'),
    await b.send('GET /health/ready'),
  ];
  expect(statuses.map(({ status }) => status)).toEqual([503, 404, 200]);
});

test('a time that is ahead shows, and an administrator resets it', async () => {
  const log = new MemoryLog();
  const a = await servedNode(log, 'a');
  const [admin, writer] = [await keyAt(a, 'admin'), await keyAt(a, 'write')];
  // The nodes do not follow a clock that is obviously wrong.
  log.clockAheadMs = Date.UTC(2020, 0) - systemTime();
  await a.cluster.reach();
  expect((await a.send('GET /health')).json).toMatchObject({
    status: 'degraded',
    clockAheadMs: expect.any(Number),
  });
  expect((await a.send('GET /metrics', undefined, admin.headers)).text).toMatch(
    /^htkv_clock_ahead_seconds \d{9}/m,
  );
  expect((await a.send('POST /cluster/reset-clock', undefined, writer.headers)).status).toBe(403);
  const { json } = await a.send('POST /cluster/reset-clock', undefined, admin.headers);
  expect((json as { setBackMs: number }).setBackMs).toBeGreaterThan(3_000_000);
  expect((await a.send('GET /health')).json).toMatchObject({ status: 'healthy' });
});

test('POST /read at a node gets all keys in one call, which bounds their size', async () => {
  const a = await servedNode(new MemoryLog(), 'a');
  await a.cluster.put('k', new Uint8Array(1024 * 1024));
  const getEntries = vi.spyOn(a.cluster.local, 'getEntries');
  const read = async (count: number): Promise<number> =>
    (await a.send('POST /read', { keys: Array.from({ length: count }, () => 'k') })).status;
  expect([await read(2), await read(65), getEntries.mock.calls.length]).toEqual([200, 413, 2]);
});
