/** Proves, with a node that is cut off from the log and comes back, what each request waits for and what it may be shown. */
import { MemoryLog } from '@htkv/cluster/testing';
import { until } from '@htkv/development/real-time';
import { CodedError } from '@htkv/engine';
import { expect, test, vi } from 'vitest';

import type { ErrorResponse } from '../request.ts';
import { keyAt, LOCAL, servedNode, servedPair, type ServedNode } from './served-cluster.ts';

/** Sends a request to a node that is cut off, and lets the node come back once the request waits for the log. */
async function behindBarrier<Result>(
  log: MemoryLog,
  { cluster }: ServedNode,
  send: () => Promise<Result>,
): Promise<Result> {
  const reach = vi.spyOn(cluster, 'reach');
  let isAnswered = false;
  const answer = send().finally(() => (isAnswered = true));
  await until(() => isAnswered || reach.mock.calls.length > 0 || cluster.stats().waitingCommits > 0);
  log.rejoin(cluster.node);
  return answer;
}

const positionOf = ({ headers }: ErrorResponse): string => headers.get('htkv-position')!;

test('a lagging node shows the latest write after one barrier, and the old value locally', async () => {
  const { log, a, b } = await servedPair();
  await b.send('PUT /values/k', 'old');
  log.isolate('b');
  const written = await a.send('PUT /values/k', 'new', { 'content-type': 'text/csv' });
  const local = await b.send('GET /values/k', undefined, LOCAL);
  expect(local.text).toBe('old');
  expect(Number(positionOf(local))).toBeLessThan(Number(positionOf(written)));

  const read = await behindBarrier(log, b, () => b.send('GET /values/k'));
  expect([read.text, read.headers.get('etag'), read.headers.get('content-type')]).toEqual([
    'new',
    written.headers.get('etag'),
    'text/csv',
  ]);
  expect(vi.mocked(b.cluster).reach.mock.calls).toEqual([[]]);
});

test('a local read with Htkv-After waits for that position', async () => {
  const { log, a, b } = await servedPair();
  log.isolate('b');
  const after = { ...LOCAL, 'htkv-after': positionOf(await a.send('PUT /values/k', 'v')) };
  expect((await behindBarrier(log, b, () => b.send('GET /values/k', undefined, after))).text).toBe('v');
});

test('headers that mean nothing, and a position of another cluster, are refused', async () => {
  const node = await servedNode(new MemoryLog(), 'a');
  for (const [headers, code] of [
    [{ 'htkv-consistency': 'eventual' }, 'SERVER_REQUEST_INVALID'],
    [{ ...LOCAL, 'htkv-after': '-1' }, 'SERVER_REQUEST_INVALID'],
    [{ ...LOCAL, 'htkv-after': '9999999999' }, 'VALIDATION_RANGE'],
  ] as const) {
    const answer = await node.send('PUT /values/k', 'v', headers);
    expect(answer).toMatchObject({ status: 400, json: { code } });
  }
  expect(await node.cluster.has('k')).toBe(false);
});

test('only a caller with a token learns the position, also from a failure', async () => {
  const node = await servedNode(new MemoryLog(), 'a');
  const { headers } = await keyAt(node, 'read');
  expect(positionOf(await node.send('GET /values/none', undefined, headers))).toMatch(/^\d+$/);
  for (const [after, status] of [
    ['1', 401],
    ['9999999999', 401],
    ['-1', 400],
  ] as const) {
    const answer = await node.send('GET /count', undefined, { ...LOCAL, 'htkv-after': after });
    expect([answer.status, positionOf(answer)]).toEqual([status, null]);
  }
});

test.for([
  ['GET /count', undefined, {}],
  ['GET /count', undefined, LOCAL],
  ['POST /read', { keys: ['k'] }, LOCAL],
  ['GET /watch', undefined, LOCAL],
  ['GET /metrics', undefined, {}],
  ['GET /cluster', undefined, {}],
  ['PUT /values/k', 'v', LOCAL],
  ['GET /admin/users', undefined, LOCAL],
] as const)('a key that was revoked at another node is refused by %s', async ([line, body, more]) => {
  const { log, a, b } = await servedPair();
  const { keyId, headers } = await keyAt(a, 'write');
  expect((await b.send('GET /count', undefined, headers)).status).toBe(200);
  await b.auth.settled();
  log.isolate('b');
  await a.auth.revokeApiKey(keyId);
  expect((await behindBarrier(log, b, () => b.send(line, body, { ...headers, ...more }))).status).toBe(401);
});

test('without the log, a token is refused with 503, and health checks respond', async () => {
  const log = new MemoryLog();
  const { token, headers } = await keyAt(await servedNode(log, 'a'), 'read');
  const b = await servedNode(log, 'b', { timeoutMs: 1000 });
  log.isolate('b');
  const responses = await Promise.all([
    b.send('GET /count', undefined, { ...headers, ...LOCAL }),
    b.send('GET /metrics', undefined, headers),
    b.send(`GET /watch?access_token=${token}`, undefined, LOCAL),
  ]);
  for (const response of responses) {
    expect(response).toMatchObject({ status: 503, json: { code: 'CLUSTER_UNAVAILABLE' } });
    expect(response.text).toContain('cannot check the token');
  }
  expect((await b.send('GET /health/live', undefined, headers)).status).toBe(200);
});

test('an import stops at a node that has missed the revocation of its key', async () => {
  const { log, a, b } = await servedPair();
  const { keyId, headers } = await keyAt(a, 'write');
  const { readable, writable } = new TransformStream<Uint8Array>();
  const body = writable.getWriter();
  const response = fetch(`${b.url}/import`, { method: 'POST', headers, body: readable, duplex: 'half' });
  const line = (key: string, value: string): Uint8Array => Buffer.from(`${JSON.stringify({ key, value })}\n`);
  await body.write(line('before', 'x'.repeat(2 ** 20)));
  await until(() => a.cluster.has('before'));
  await b.auth.settled();
  await until(() => b.cluster.stats().waitingCommits === 0);
  log.isolate('b');
  await a.auth.revokeApiKey(keyId);
  const { status } = await behindBarrier(log, b, async () => {
    await body.write(line('after', ''));
    await body.close();
    return response;
  });
  expect([status, await b.cluster.has('after')]).toEqual([401, false]);
});

test.for(['/watch', '/values/k?wait=60', '/export', '/admin/backup'])(
  '%s sends no more once the node cannot check the token',
  async (path) => {
    const value = 'secret';
    const node = await servedNode(new MemoryLog(), 'a');
    const { headers } = await keyAt(node, 'admin');
    const waits = /watch|wait/.test(path);
    if (!waits) await node.cluster.putMany(['j', 'k'].map((key) => [key, value.padStart(2 ** 20)]));
    // The log is lost after the barrier that admits the request.
    const reach = vi.spyOn(node.cluster, 'reach').mockResolvedValueOnce();
    reach.mockRejectedValue(new CodedError('CLUSTER_UNAVAILABLE', 'cut off'));
    const watch = vi.spyOn(node.cluster.local, 'watch');
    const text = fetch(node.url + path, { headers: { ...headers, ...LOCAL } })
      .then((response) => response.text())
      .catch(() => 'aborted');
    if (waits) {
      await until(() => watch.mock.calls.length > 0);
      await node.cluster.put('k', value);
    }
    expect(await text).toMatch(/CLUSTER_UNAVAILABLE|^aborted$/);
    expect(await text).not.toContain(value);
    reach.mockRestore();
  },
);

test('the auth service of a lagging node misses no change that another node has made', async () => {
  const { log, a, b } = await servedPair();
  const lagging = async <Made, Result>(
    change: () => Promise<Made>,
    call: (made: Made) => Promise<Result>,
  ): Promise<Result> => {
    await b.auth.settled();
    await b.cluster.reach();
    log.isolate('b');
    const made = await change();
    vi.spyOn(b.cluster, 'reach').mockClear();
    return behindBarrier(log, b, () => call(made));
  };
  const newKey = (): ReturnType<typeof keyAt> => keyAt(a, 'read');
  expect(await lagging(newKey, () => b.auth.listUsers())).toHaveLength(1);
  const { userId } = (await a.auth.findUser('ada'))!;
  expect(await lagging(newKey, ({ keyId }) => b.auth.revokeApiKey(keyId))).toBe(true);
  expect(await lagging(newKey, () => b.auth.listApiKeys(userId))).toHaveLength(2);
  await a.auth.revokeApiKeys(userId);
  expect(await lagging(newKey, () => b.auth.revokeApiKeys(userId))).toBe(1);

  const { keyId, token } = await newKey();
  expect(await b.auth.authenticateApiKey(token)).toMatchObject({ keyId });
  expect(
    await lagging(
      () => a.auth.revokeApiKey(keyId),
      () => b.auth.authenticateApiKey(token),
    ),
  ).toBeUndefined();
  expect(
    await lagging(
      () => a.auth.resetPassword(userId, 'another password'),
      () => b.auth.verifyPassword('ada', 'a long password'),
    ),
  ).toBe(false);
  expect(
    await lagging(
      () => a.auth.createUser('bob', 'a long password'),
      (bob) => b.auth.deleteUser(bob.userId),
    ),
  ).toBe(true);
  expect(
    await lagging(
      () => a.auth.deleteUser(userId),
      () => b.auth.getUser(userId),
    ),
  ).toBeUndefined();
});

test('a node that got no request while there was a key needs a token afterwards too', async () => {
  const { a, b } = await servedPair();
  await a.auth.revokeApiKey((await keyAt(a, 'admin')).keyId);
  await until(async () => (await b.send('GET /count')).status === 401);
  expect((await b.send('PUT /values/k', 'v')).status).toBe(401);
});

test('a watch continues at a node that lags behind its id', async () => {
  const { log, a, b } = await servedPair();
  log.isolate('b');
  const { sequence } = await a.cluster.commit([{ type: 'set', key: 'first', value: '' }]);
  await a.cluster.put('second', '');
  const headers = { ...LOCAL, 'last-event-id': String(sequence) };
  const response = await behindBarrier(log, b, () => fetch(`${b.url}/watch`, { headers }));
  expect(response.status).toBe(200);
  let text = '';
  for await (const piece of response.body!.pipeThrough(new TextDecoderStream())) {
    text += piece;
    if (text.includes('"key"')) break;
  }
  expect(text).toMatch(/^id: \d+\n\nid: \d+\nevent: set\ndata: \{"key":"second"/);
});

test('without the log, writes and linearizable reads get 503; local reads and metrics work', async () => {
  const log = new MemoryLog();
  const a = await servedNode(log, 'a');
  await a.cluster.put('k', 'v');
  const b = await servedNode(log, 'b', { timeoutMs: 1000 });
  log.isolate('b');
  // Until the node notices, it sends a write at once, whose outcome is then unknown.
  await until(() => b.cluster.silenceMs > 1000);
  const unavailable = { status: 503, json: { code: 'CLUSTER_UNAVAILABLE' } };
  expect(await Promise.all([b.send('GET /values/k'), b.send('PUT /values/k', 'w')])).toMatchObject([
    unavailable,
    unavailable,
  ]);
  expect((await b.send('GET /values/k', undefined, LOCAL)).text).toBe('v');
  expect((await b.send('GET /metrics')).status).toBe(200);
});

test('after ten seconds of silence a node is not ready, and ends its watches except the local ones', async () => {
  const node = await servedNode(new MemoryLog(), 'a');
  const [watch, local] = [
    await fetch(`${node.url}/watch`),
    await fetch(`${node.url}/watch`, { headers: LOCAL }),
  ];
  const silence = vi.spyOn(node.cluster, 'silenceMs', 'get').mockReturnValue(10_000);
  expect((await node.send('GET /health/ready')).status).toBe(200);
  silence.mockReturnValue(10_001);
  expect(await node.send('GET /health/ready')).toMatchObject({
    status: 503,
    json: { code: 'SERVER_NOT_READY' },
  });
  expect((await node.send('GET /health/live')).status).toBe(200);
  expect(await watch.text()).toMatch(/event: error\ndata: .*CLUSTER_UNAVAILABLE/);
  await node.stop();
  expect(await local.text()).not.toContain('error');
});

test('after ten seconds of silence a node ends a local watch that has a token', async () => {
  const node = await servedNode(new MemoryLog(), 'a');
  const { headers } = await keyAt(node, 'read');
  const watch = await fetch(`${node.url}/watch`, { headers: { ...headers, ...LOCAL } });
  vi.spyOn(node.cluster, 'silenceMs', 'get').mockReturnValue(10_001);
  expect(await watch.text()).toMatch(/event: error\ndata: .*CLUSTER_UNAVAILABLE/);
});
