/** Proves, at a node whose commits are held up, which writes get 202, that they keep their order, and that none is dropped. */
import type { AuthService } from '@htkv/auth';
import { until } from '@htkv/development/real-time';
import { CodedError } from '@htkv/engine';
import { expect, test, vi } from 'vitest';

import { keyAt, servedPair } from './served-cluster.ts';

const ASYNC = { prefer: 'wait=5, respond-async' };

/** The commits of `a` wait until they are released. */
async function heldUp() {
  const { a, b } = await servedPair();
  vi.spyOn(a.cluster, 'silenceMs', 'get').mockReturnValue(0);
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  const commit = a.cluster.local.commit.bind(a.cluster.local);
  const held = vi
    .spyOn(a.cluster.local, 'commit')
    .mockImplementation((...all) => released.then(() => commit(...all)));
  const waiting = (count: number): Promise<void> => until(() => held.mock.calls.length === count);
  return { a, b, waiting, release };
}

test('unconditional writes are accepted before the log has them, and a read at the node waits for them', async () => {
  const { a, release } = await heldUp();
  for (const [line, body] of [
    ['PUT /values/first', '1'],
    ['PUT /kv/second', { value: '2' }],
    ['POST /batch', { commands: ['first', 'third'].map((key) => ({ type: 'set', key, value: '3' })) }],
    ['DELETE /values/second', undefined],
    ['DELETE /kv/third', undefined],
  ] as const) {
    const { status, headers, text } = await a.send(line, body, ASYNC);
    expect([status, headers.get('preference-applied'), text]).toEqual([202, 'respond-async', '']);
  }
  const reach = vi.spyOn(a.cluster, 'reach');
  const reads = Promise.all([a.send('GET /values/first'), a.send('GET /count')]);
  await until(() => reach.mock.settledResults.filter(({ type }) => type === 'fulfilled').length === 2);
  release();
  expect(await reads).toMatchObject([{ text: '3' }, { json: { count: 1 } }]);
});

test('a write whose result matters waits for it', async () => {
  const { a, waiting, release } = await heldUp();
  const answers = Promise.all([
    a.send('PUT /values/a', 'v', { ...ASYNC, 'if-none-match': '*' }),
    a.send('PUT /values/b', 'v', { ...ASYNC, 'idempotency-key': 'once' }),
    a.send('POST /batch', { commands: [{ type: 'set', key: 'c', value: '', ifAbsent: true }] }, ASYNC),
    a.send('POST /batch', { commands: [{ type: 'delete', key: 'd' }], conditions: [{ key: 'e' }] }, ASYNC),
  ]);
  await waiting(4);
  release();
  expect((await answers).map(({ status }) => status)).toEqual([201, 201, 200, 200]);
});

test('a write that is refused gets its refusal', async () => {
  const { a } = await servedPair();
  const { headers } = await keyAt(a, 'write:mine/');
  const put = async (key: string, value: string): Promise<number> =>
    (await a.send(`PUT /values/${key}`, value, { ...headers, ...ASYNC })).status;
  expect([await put('other', 'v'), await put('mine/k', 'v'.repeat(8 * 1024 * 1024))]).toEqual([403, 413]);
});

test.for([
  ['revoked', false, (auth, keyId) => auth.revokeApiKey(keyId)],
  ['narrowed', false, (auth, keyId) => auth.updateApiKey(keyId, { scopes: ['read'] })],
  ['rotated at once', false, (auth, keyId) => auth.rotateApiKey(keyId, { overlapMs: 0 })],
  ['rotated with an overlap', true, (auth, keyId) => auth.rotateApiKey(keyId, { overlapMs: 60_000 })],
] satisfies [string, boolean, (auth: AuthService, keyId: string) => Promise<unknown>][])(
  'a queued write of a key that is %s is made: %s',
  async ([, isMade, change]) => {
    const { a, b, release } = await heldUp();
    const [{ keyId, headers }, reader] = [await keyAt(b, 'write'), await keyAt(b, 'read')];
    expect((await a.send('GET /values/k', undefined, headers)).status).toBe(404);
    await a.auth.settled();
    expect((await a.send('PUT /values/k', 'v', { ...headers, ...ASYNC })).status).toBe(202);
    await change(b.auth, keyId);
    release();
    expect((await a.send('GET /values/k', undefined, reader.headers)).status).toBe(isMade ? 200 : 404);
    expect((await a.send('GET /metrics', undefined, reader.headers)).text).toContain(
      `htkv_async_writes_lost_total ${Number(!isMade)}`,
    );
  },
);

test('beyond the bound a write waits', async () => {
  const { a, waiting, release } = await heldUp();
  const value = 'v'.repeat(1.5 * 1024 * 1024);
  for (const key of ['1', '2']) expect((await a.send(`PUT /values/${key}`, value, ASYNC)).status).toBe(202);
  const beyond = a.send('PUT /values/3', value, ASYNC);
  await waiting(3);
  expect((await a.send('PUT /values/4', 'v', ASYNC)).status).toBe(202);
  release();
  expect((await beyond).status).toBe(201);
});

test('a node that stops first writes what it has accepted', async () => {
  const { a, b, release } = await heldUp();
  expect((await a.send('PUT /values/k', 'v', ASYNC)).status).toBe(202);
  const stopped = a.stop();
  await until(() =>
    a.send('GET /health').then(
      () => false,
      () => true,
    ),
  );
  release();
  await stopped;
  expect(await b.cluster.has('k')).toBe(true);
});

test('a node that lags does not accept a write with a revoked token', async () => {
  const { a, b } = await servedPair();
  vi.spyOn(a.cluster, 'silenceMs', 'get').mockReturnValue(0);
  const { keyId, headers } = await keyAt(b, 'write');
  await a.send('GET /values/k', undefined, headers);
  await a.auth.settled();
  const put = async (): Promise<number> =>
    (await a.send('PUT /values/k', 'v', { ...headers, ...ASYNC })).status;
  const reach = a.cluster.reach.bind(a.cluster);
  const barrier = vi.spyOn(a.cluster, 'reach');
  barrier.mockRejectedValueOnce(new CodedError('CLUSTER_UNAVAILABLE', 'cut off'));
  expect(await put()).toBe(503);
  // The revocation reaches the replica only with the barrier.
  barrier.mockImplementationOnce(() => b.auth.revokeApiKey(keyId).then(() => reach()));
  expect(await put()).toBe(401);
  expect(await b.cluster.has('k')).toBe(false);
});
