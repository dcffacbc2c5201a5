/** Proves that the commits which a client sends in one request stay independent, and are applied once whatever happens to it. */
import { HttpStore } from '@htkv/client';
import { until } from '@htkv/development/real-time';
import { forSeeds, numberOf } from '@htkv/development/trials';
import { SingleNodeEngine } from '@htkv/engine';
import { serveStore, type ServerOptions } from '@htkv/server';
import { openShared } from '@htkv/shared-store';
import { realTime } from '@htkv/store/internal';
import { expect, onTestFinished, test, vi } from 'vitest';

import { keyAt, servedPair } from './cluster/served-cluster.ts';
import { freshDirectory } from './fresh-directory.ts';
import { served } from './served.ts';
import { send, servedWithKeys } from './with-keys.ts';

const GROUP = '/batch/group';
/** A call that waits until this time fails its test. */
const timeoutMs = 3_600_000;
const CONFIG = { memoryBudget: 2 ** 22, ballastBytes: 0, workerThreads: 0 };

type Proxy = (forward: () => Promise<Response>, init: RequestInit) => Promise<Response>;

/** A client whose groups pass through `proxy`, and the routes of its writes. */
function clientOf(url: string | string[], options: object = {}, proxy: Proxy = (forward) => forward()) {
  const routes: string[] = [];
  const store = new HttpStore(url, {
    timeoutMs,
    ...options,
    fetch: (target, init) => {
      const route = /\/batch(?:\/group)?$/.exec(new Request(target).url)?.[0];
      if (route !== undefined) routes.push(route);
      return route === GROUP ? proxy(() => fetch(target, init), init!) : fetch(target, init);
    },
  });
  onTestFinished(() => store.close());
  return { store, routes };
}

async function serverOver(options: ServerOptions): Promise<string> {
  const server = await serveStore({ port: 0, logLevel: 'silent', ...options });
  onTestFinished(() => server.close().then(() => options.store.close()));
  return server.url;
}

/** A server that holds the commits of the key `slow` until `release()`. */
async function slowServer() {
  const store = await SingleNodeEngine.open({ dataDir: freshDirectory(), ...CONFIG });
  const commit = store.commit.bind(store);
  const { promise, resolve: release } = Promise.withResolvers<void>();
  const commits = vi.spyOn(store, 'commit').mockImplementation(async (commands, options) => {
    if (commands.some(({ key }) => Buffer.from(key as Uint8Array).toString() === 'slow')) await promise;
    return commit(commands, options);
  });
  const url = await serverOver({ store });
  onTestFinished(() => release());
  return { url, release, commits };
}

/** Each fails its condition if it is applied twice. */
const create = (store: HttpStore, ...keys: string[]): Promise<string>[] =>
  keys.map((key) => store.put(key, 'v', { ifAbsent: true }));
const settled = async (calls: Promise<unknown>[]): Promise<unknown[]> =>
  (await Promise.allSettled(calls)).map((each) =>
    each.status === 'fulfilled' ? each.value : (each.reason as { code: string }).code,
  );
const APPLIED = ['applied', 'applied'];

const PLACES: Record<string, () => Promise<[urls: string[], token?: string]>> = {
  'an engine': async () => {
    const store = await SingleNodeEngine.open({ dataDir: freshDirectory(), ...CONFIG });
    return [[await serverOver({ store })]];
  },
  'a guest': async () => {
    const options = { dataDir: freshDirectory(), ...CONFIG };
    const owner = await openShared(options);
    onTestFinished(() => owner.close());
    return [[await serverOver({ store: await openShared(options) })]];
  },
  'a namespace': async () => {
    const server = await servedWithKeys();
    onTestFinished(async () => server[Symbol.asyncDispose]());
    await server.admin.send('PUT /ns/batch', {});
    return [[`${server.url}/ns/batch`], server.admin.headers.authorization.slice('Bearer '.length)];
  },
  'a cluster': async () => {
    const { a, b } = await servedPair();
    return [[a.url, b.url], (await keyAt(a, 'write')).token];
  },
};

test.for(Object.keys(PLACES))(
  '%s applies a group in order, and once if its response is lost',
  async (place) => {
    const [urls, token] = await PLACES[place]!();
    let isLosing = false;
    const { store, routes } = clientOf(urls, { token }, async (forward) => {
      const response = await forward();
      if (!isLosing) return response;
      await response.text();
      throw new TypeError('fetch failed');
    });
    expect(await store.put('k', '0')).toBe('applied');
    const calls = [
      ...create(store, 'k', 'new'),
      store.put('k', '1'),
      store.put('k', '2'),
      store.delete('new'),
    ];
    expect(await settled(calls)).toEqual(['conflict', 'applied', 'applied', 'applied', 'removed']);
    expect([await store.getMany(['k', 'new']), routes]).toEqual([
      [Uint8Array.of(50), undefined],
      ['/batch', GROUP],
    ]);
    isLosing = true;
    expect(await settled(create(store, 'a', 'b'))).toEqual(APPLIED);
    expect(routes.slice(2)).toEqual([GROUP, '/batch', '/batch']);
  },
);

test.for(Object.keys(PLACES))('%s applies each commit once, whatever the network does', async (place) => {
  const [urls, token] = await PLACES[place]!();
  await forSeeds(`commit groups at ${place}`, 3, async (seed) => {
    let draws = 0;
    const below = (count: number): number => numberOf(`${seed} ${(draws += 1)}`) % count;
    const cut = async (forward: () => Promise<Response>): Promise<Response> => {
      const response = await forward();
      const text = await response.text();
      return new Response(text.slice(0, below(text.length)), response);
    };
    const faults: Proxy[] = [
      (forward) => forward(),
      (forward) => Promise.all([forward(), forward()]).then(([, second]) => second),
      () => Promise.reject(new TypeError('fetch failed')),
      (forward) => Promise.race([forward(), Promise.reject<Response>(new TypeError('fetch failed'))]),
      (forward) => forward().then(() => new Response('', { status: 502 })),
      cut,
    ];
    for (const [round, fault] of faults.entries()) {
      const { store } = clientOf(urls, { token }, fault);
      const keys = Array.from({ length: 2 + below(40) }, () => `${seed} ${round} ${below(30)}`);
      const outcomes = await Promise.all(create(store, ...keys));
      // Of the writes of one key, exactly one finds it absent.
      const created = keys.filter((_, index) => outcomes[index] === 'applied');
      expect(created.toSorted()).toEqual([...new Set(keys)].toSorted());
    }
  });
});

test('a forbidden, invalid or oversized commit fails alone, and is audited and counted', async () => {
  const log = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => log.mockRestore());
  await using server = await servedWithKeys({ logLevel: 'warn', limits: { bodyBytes: 100_000 } });
  const key = await server.keyWith('write:a');
  const { store, routes } = clientOf(server.url, {
    token: key.headers.authorization.slice('Bearer '.length),
  });
  const calls = [
    ...create(store, 'a1', 'b', 'a2'),
    store.commit([{ type: 'set', key: 'a3', value: '', version: 2 ** 52 }]),
    store.put('a4', new Uint8Array(100_000)),
  ];
  expect([await settled(calls), routes]).toEqual([
    ['applied', 'SERVER_FORBIDDEN', 'applied', expect.stringMatching(/^SERVER_/), 'SERVER_BODY_TOO_LARGE'],
    [GROUP, '/batch'],
  ]);
  expect(log.mock.calls.map(([line]) => JSON.parse(String(line)) as object)).toContainEqual(
    expect.objectContaining({ audit: 'refusal', route: '/batch', status: 403, caller: key.keyId }),
  );
  expect((await server.admin.send('GET /metrics')).text).toMatch(
    /_count\{method="POST",route="\/batch",status_code="200"\} 2\n/,
  );
});

test('each batch of a group is validated, and counts towards the limits of commands and requests', async () => {
  await using server = await served({ limits: { requests: 3 } });
  // The response would end a second after its first line, without the lines of slower batches.
  const { whenever } = realTime;
  using _ = vi
    .spyOn(realTime, 'whenever')
    .mockImplementation((ms, task) => whenever(ms === 1_000 ? timeoutMs : ms, task));
  const statusesOf = async (...batches: object[]): Promise<number[]> => {
    const body = { batches: batches.map((batch) => ({ idempotencyKey: crypto.randomUUID(), batch })) };
    const response = await fetch(server.url + GROUP, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
    const statuses: number[] = [];
    for (const line of (await response.text()).trim().split('\n')) {
      const { index, status } = JSON.parse(line) as { index: number; status: number };
      statuses[index] = status;
    }
    return statuses;
  };
  const deletes = (length: number): object => ({
    commands: Array.from({ length }, () => ({ type: 'delete', key: 'k' })),
  });
  expect(await statusesOf({ commands: 5 }, deletes(1), { ...deletes(1), other: 1 })).toEqual([400, 200, 400]);
  expect(await statusesOf(deletes(2), deletes(9_999), deletes(1))).toEqual([200, 413, 200]);
  expect(await statusesOf(...[1, 1, 1, 1].map(deletes))).toEqual([200, 200, 200, 503]);
  expect((await send(server.url, `POST ${GROUP}`, { batches: [] })).status).toBe(400);
  const { store } = clientOf(server.url);
  expect(new Set(await settled(create(store, 'a', 'b', 'c', 'd', 'e')))).toEqual(new Set(['applied']));
});

test('each commit keeps its durability', async () => {
  const { url, commits } = await slowServer();
  const { store, routes } = clientOf(url);
  const levels = ['memory', 'disk', 'os'] as const;
  await Promise.all(levels.map((durability) => store.put('k', 'v', { durability })));
  expect([commits.mock.calls.map(([, options]) => options?.durability), routes]).toEqual([levels, [GROUP]]);
});

test.for(['directly', 'behind a proxy that buffers'])(
  'a waiting commit holds up no other: %s',
  async (way) => {
    const { whenever } = realTime;
    // Only the proxy needs the end of the response.
    const timers = vi
      .spyOn(realTime, 'whenever')
      .mockImplementation((ms, task) =>
        whenever(ms !== 1_000 ? ms : way === 'directly' ? timeoutMs : 0, task),
      );
    onTestFinished(() => timers.mockRestore());
    const { url, release, commits } = await slowServer();
    const { store, routes } = clientOf(url, {}, async (forward) => {
      const response = await forward();
      return way === 'directly' ? response : new Response(await response.text(), response);
    });
    const [slow, quick] = create(store, 'slow', 'quick');
    expect([await quick, ...(await settled(create(store, 'later')))]).toEqual(APPLIED);
    release();
    expect([await slow, commits.mock.calls.length]).toEqual(['applied', 3]);
    expect(routes).toHaveLength(way === 'directly' ? 2 : 3);
  },
);

test('only a commit that waits times out, or is in doubt after close(), and an unsent one is not', async () => {
  const { url } = await slowServer();
  const { store } = clientOf(url);
  const [slow, quick] = create(store, 'slow', 'quick');
  await quick;
  const results = settled([slow!, ...create(store, 'a', 'b')]);
  await store.close();
  expect(await results).toEqual(['CLIENT_COMMIT_UNKNOWN', 'CLIENT_CLOSED', 'CLIENT_CLOSED']);
  const hasty = clientOf(url, { timeoutMs: 30 }).store;
  expect(await settled(create(hasty, 'slow', 'slow'))).toEqual(Array(2).fill('CLIENT_COMMIT_UNKNOWN'));
});

test('the commits of a silent group are sent again, and its request then ends', async () => {
  const { whenever } = realTime;
  const timers = vi
    .spyOn(realTime, 'whenever')
    .mockImplementation((ms, task) => whenever(ms === 180_000 ? 0 : ms, task));
  onTestFinished(() => timers.mockRestore());
  await using server = await served();
  let signal: AbortSignal | null | undefined;
  const { store } = clientOf(server.url, {}, async (forward, init) => {
    ({ signal } = init);
    await (await forward()).text();
    return new Promise(() => undefined);
  });
  expect(await settled(create(store, 'a', 'b'))).toEqual(APPLIED);
  await until(() => signal?.aborted === true);
});

test.for<[string, () => Response]>([
  ['an older server', () => Response.json({ error: '', code: 'SERVER_ROUTE_NOT_FOUND' }, { status: 404 })],
  ['a proxy without the route', () => new Response('<html>', { status: 403 })],
  ['a proxy with a small limit', () => new Response('<html>', { status: 413 })],
  ['a web page', () => new Response('<html>')],
  ['an empty response', () => new Response('')],
])('after %s, commits go alone', async ([, respond]) => {
  await using server = await served();
  const { store, routes } = clientOf(server.url, {}, async () => respond());
  for (const round of '12') expect(await settled(create(store, `a${round}`, `b${round}`))).toEqual(APPLIED);
  expect(routes).toEqual([GROUP, ...Array<string>(4).fill('/batch')]);
});

test('a commit without a result in its group is not called refused', async () => {
  await using server = await servedWithKeys();
  const key = await server.keyWith('write');
  const token = key.headers.authorization.slice('Bearer '.length);
  const { store } = clientOf(server.url, { token }, async (forward) => {
    const lines = (await (await forward()).text()).split('\n');
    await server.auth.revokeApiKey(key.keyId);
    return new Response(lines.find((line) => line.includes('"index":0')));
  });
  expect(await settled(create(store, 'a', 'b'))).toEqual(['applied', 'CLIENT_COMMIT_UNKNOWN']);
});

test('local reads ask for the position of the last result, which follows the headers', async () => {
  const { a } = await servedPair();
  let after: string | null = null;
  await using store = new HttpStore(a.url, {
    consistency: 'local',
    fetch: async (url, init) => {
      after = new Headers(init?.headers).get('htkv-after');
      const response = await fetch(url, init);
      const headers = [...response.headers].filter(([name]) => name !== 'htkv-position');
      return new Response(response.body, { status: response.status, headers });
    },
  });
  const commits = await Promise.all(['a', 'b'].map((key) => store.commit([{ type: 'set', key, value: '' }])));
  await store.getMany(['b']);
  expect(Number(after)).toBeGreaterThanOrEqual(Number(commits[1]!.sequence));
});
