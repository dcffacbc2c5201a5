/** `/snapshots`, and the states that a client holds through it. */
import { Readable } from 'node:stream';

import { HttpStore } from '@htkv/client';
import { until } from '@htkv/development/real-time';
import { SingleNodeEngine, type KvStore } from '@htkv/engine';
import { serveStore } from '@htkv/server';
import { BaseStore } from '@htkv/store';
import { backendOf, holdState, realTime, unheld, type HeldState } from '@htkv/store/internal';
import { expect, test, vi } from 'vitest';

import { HeldSnapshots } from '../../src/data/held-snapshots.ts';
import { freshDirectory } from '../fresh-directory.ts';
import { request, sendJson } from '../request.ts';
import { served } from '../served.ts';
import { servedWithKeys, type Key } from '../with-keys.ts';

const LOST = { code: 'ENGINE_SNAPSHOT_LOST' };
const MANY = Array.from({ length: 2100 }, (_, index) => `k${String(index).padStart(4, '0')}`);

const fill = (store: KvStore, value: string) => store.putMany(MANY.map((key) => [key, value]));
const texts = (values: Iterable<Uint8Array | undefined>) =>
  new Set(Array.from(values, (value) => new TextDecoder().decode(value)));

const looped = (values: AsyncIterable<Uint8Array>): Promise<Uint8Array[]> => Readable.from(values).toArray();

async function take(key: Key, base = ''): Promise<string> {
  const { status, json } = await key.send(`POST ${base}/snapshots`);
  expect(status).toBe(201);
  return (json as { id: string }).id;
}

/** A client that records its requests. `before` runs before each, and may return another URL for it. */
function clientOf(url: string | string[], before?: (line: string, url: string) => Promise<string | void>) {
  const lines: string[] = [];
  const store = new HttpStore(url, {
    fetch: async (target, init) => {
      const { pathname, searchParams, href } = new URL(target);
      const line = `${init?.method ?? 'GET'} /${pathname.split('/')[1]}${searchParams.has('snapshot') ? ' held' : ''}`;
      lines.push(line);
      return fetch((await before?.(line, href)) ?? href, init);
    },
  });
  return Object.assign(store, { lines });
}

test('entries, counts and keys are read from a snapshot until it is released', async () => {
  await using server = await servedWithKeys();
  const { admin, engine } = server;
  await engine.putMany([
    ['a', '1'],
    ['z', '1'],
  ]);
  // The first use of an API key is a write.
  await admin.send('GET /count');
  await server.auth.settled();
  const sequence = engine.latestSequence();
  const { json } = await admin.send('POST /snapshots');
  const { id } = json as { id: string };
  expect(json).toEqual({ id, sequence });
  await Promise.all([engine.put('a', '2'), engine.put('b', '2'), engine.put('c', '2'), engine.delete('z')]);

  const entries = [
    { key: 'a', value: '1' },
    { key: 'z', value: '1' },
  ];
  expect((await admin.send(`GET /entries?snapshot=${id}`)).json).toMatchObject({ entries });
  expect((await admin.send(`POST /entries?snapshot=${id}`, { offset: 1 })).json).toMatchObject({
    entries: [entries[1]],
  });
  expect((await admin.send(`GET /count?snapshot=${id}`)).json).toEqual({ count: 2 });
  expect((await admin.send(`POST /read?snapshot=${id}`, { keys: ['a', 'z', 'b'] })).json).toMatchObject({
    entries: [...entries, null],
  });

  expect((await admin.send(`DELETE /snapshots/${id}`)).status).toBe(204);
  expect((await admin.send(`DELETE /snapshots/${id}`)).status).toBe(204);
  expect(engine.stats().openSnapshots).toBe(0);
  for (const gone of [id, 'nonsense'])
    expect(await admin.send(`GET /count?snapshot=${gone}`)).toMatchObject({ status: 410, json: LOST });
});

test('a snapshot belongs to its caller, and keeps the permissions and hidden keys', async () => {
  await using server = await servedWithKeys();
  const [reader, other] = [await server.keyWith('read:a/'), await server.keyWith('read')];
  const id = await take(reader);
  expect(await other.send(`GET /count?snapshot=${id}`)).toMatchObject({ status: 410, json: LOST });
  await other.send(`DELETE /snapshots/${id}`);
  expect((await reader.send(`GET /count?prefix=a/&snapshot=${id}`)).status).toBe(200);
  expect((await reader.send(`GET /entries?snapshot=${id}`)).status).toBe(403);
  expect((await reader.send(`POST /read?snapshot=${id}`, { keys: ['b'] })).status).toBe(403);
  const [hidden] = server.engine.keys().toArray();
  const keys = { keys: [Buffer.from(hidden!).toString('base64')], encoding: 'base64' };
  expect((await other.send(`POST /read?snapshot=${await take(other)}`, keys)).status).toBe(403);
  expect((await request(`${server.url}/snapshots`, { method: 'POST' })).status).toBe(401);
});

test('a snapshot belongs to its namespace, and ends with it', async () => {
  await using server = await servedWithKeys();
  const { admin } = server;
  for (const name of ['a', 'b']) await admin.send(`PUT /ns/${name}`, {});
  const id = await take(admin, '/ns/a');
  await admin.send('PUT /ns/a/values/key', 'value');
  expect((await admin.send(`GET /ns/a/count?snapshot=${id}`)).json).toEqual({ count: 0 });
  await admin.send('DELETE /ns/a');
  await admin.send('PUT /ns/a', {});
  for (const base of ['', '/ns/a', '/ns/b'])
    expect(await admin.send(`GET ${base}/count?snapshot=${id}`)).toMatchObject({ status: 410, json: LOST });
});

test('an export has the media types of its state, and is aborted if that is lost', async () => {
  await using server = await served();
  const { engine, url } = server;
  const put = (type: string) =>
    request(`${url}/values/z`, { method: 'PUT', body: type, headers: { 'content-type': type } });
  await put('text/css');
  // More than the buffers of a connection hold, so the export waits for its client.
  for (let index = 0; index < 32; index += 1) await engine.put(`k${index}`, 'v'.repeat(2 ** 20));
  const response = await fetch(`${url}/export`);
  await put('text/csv');
  const last = (await response.text()).trim().split('\n').at(-1)!;
  expect(JSON.parse(last)).toMatchObject({ key: 'z', value: 'text/css', contentType: 'text/css' });
  await until(() => engine.stats().openSnapshots === 0);

  using hold = vi.spyOn(backendOf(engine), 'holdState');
  const aborted = await fetch(`${url}/export`);
  (hold.mock.results[0]!.value as HeldState).release();
  await expect(aborted.text()).rejects.toThrow('terminated');
  await until(() => engine.stats().openSnapshots === 0);
});

test('a long clear and work in pages hold no snapshot', async () => {
  await using server = await served();
  await fill(server.engine, 'v'.repeat(5000));
  await using client = clientOf(server.url);
  const keys: string[] = [];
  for await (const [key] of unheld(client.entries())) keys.push(Buffer.from(key).toString());
  expect(keys).toEqual(MANY);
  expect(client.lines.length).toBeGreaterThan(1);
  expect(await client.clear()).toBe(MANY.length);
  expect(client.lines).not.toContain('POST /snapshots');
});

test('the least recently used snapshot gives way, of its caller or of all, and an idle one is released', () => {
  const snapshots = new HeldSnapshots({ perCaller: 2, total: 3 });
  const store = {};
  const released: string[] = [];
  const owner = (name: string) => ({ keyId: name[0], store });
  const ids: Record<string, string> = {};
  const add = (name: string) =>
    (ids[name] = snapshots.add({ release: () => void released.push(name) } as HeldState, owner(name)));
  const use = (name: string) => snapshots.use(ids[name]!, owner(name));

  ['b1', 'a1', 'a2'].forEach(add);
  use('a1');
  add('a3');
  expect(released).toEqual(['a2']);
  expect(() => use('a2')).toThrow(expect.objectContaining(LOST));
  use('b1');
  add('c1');
  expect(released).toEqual(['a2', 'a1']);

  snapshots.releaseIdle();
  use('b1');
  snapshots.releaseIdle();
  expect(released.slice(2)).toEqual(['a3', 'c1']);
  snapshots.releaseAll();
  expect(released.slice(4)).toEqual(['b1']);
});

test('a short read is one request, and a long one shows one state beside a writer', async () => {
  await using server = await served();
  let round = 0;
  await using client = clientOf(server.url, async () => void (await fill(server.engine, `${(round += 1)}`)));
  await client.values({ limit: 1024 }).toArray();
  await client.values({ prefix: 'k00' }).toArray();
  await client.getMany(MANY.slice(0, 1000));
  await client.count();
  expect(client.lines.splice(0)).toEqual(['GET /entries', 'GET /entries', 'POST /read', 'GET /count']);

  expect(texts(await client.values().toArray()).size).toBe(1);
  expect(texts(await looped(client.values({ reverse: true }))).size).toBe(1);
  expect(texts(await client.getMany(MANY)).size).toBe(1);
  await until(() => server.engine.stats().openSnapshots === 0);
});

test('reads of a state that start together share a request, and closing the client releases it', async () => {
  await using server = await served();
  const client = clientOf(server.url);
  const state = holdState(client)!;
  await Promise.all(['a', 'b', 'c'].map(async (key) => state.get(key)));
  expect(client.lines).toEqual(['POST /snapshots', 'POST /read held']);
  expect(server.engine.stats().openSnapshots).toBe(1);
  await client.close();
  await expect(state.get('a')).rejects.toMatchObject({ code: 'CLIENT_CLOSED' });
  await until(() => server.engine.stats().openSnapshots === 0);
});

test('a client keeps an unused snapshot alive', async () => {
  await using server = await served();
  await using client = clientOf(server.url);
  const tasks = new Map<number, () => void>();
  using _ = vi.spyOn(realTime, 'every').mockImplementation((intervalMs, task) => {
    tasks.set(intervalMs, task);
    return () => tasks.delete(intervalMs);
  });
  await holdState(client)!.get('a');
  const [ping, sweep] = [tasks.get(20_000)!, tasks.get(60_000)!];
  using use = vi.spyOn(HeldSnapshots.prototype, 'use');
  sweep();
  ping();
  await until(() => use.mock.calls.length > 0);
  sweep();
  expect(server.engine.stats().openSnapshots).toBe(1);
  sweep();
  expect(server.engine.stats().openSnapshots).toBe(0);
});

test('a call that loses its snapshot starts again, and a loop rejects', async () => {
  await using server = await served();
  await fill(server.engine, 'old');
  let untilLoss = 0;
  await using client = clientOf(server.url, async (line, url) => {
    if (!line.endsWith('held') || (untilLoss -= 1) !== 0) return;
    await request(`${server.url}/snapshots/${new URL(url).searchParams.get('snapshot')}`, {
      method: 'DELETE',
    });
    await fill(server.engine, 'new');
  });
  untilLoss = 2;
  expect(texts(await client.values().toArray())).toEqual(new Set(['new']));
  untilLoss = 2;
  await expect(looped(client.values())).rejects.toMatchObject(LOST);
});

test('a request that reaches another server is refused with 421, and repeated a bounded number of times', async () => {
  await using server = await served();
  await using other = await serveStore({ store: server.engine, port: 0, logLevel: 'silent' });
  const { id } = (await sendJson(`${server.url}/snapshots`, {})).json as { id: string };
  const refused = await request(`${other.url}/count?snapshot=${id}`);
  expect(refused).toMatchObject({ status: 421, json: LOST });
  expect(refused.headers.get('connection')).toBe('close');
  await request(`${server.url}/snapshots/${id}`, { method: 'DELETE' });

  let misses = 0;
  await using client = clientOf(server.url, async (_, url) =>
    (misses -= 1) >= 0 ? url.replace(server.url, other.url) : url,
  );
  const [state, unlucky] = [holdState(client)!, holdState(client)!];
  await state.count();
  await server.engine.put('a', '');
  misses = 5;
  expect(await state.count()).toBe(0);
  misses = 5;
  state.release();
  await until(() => server.engine.stats().openSnapshots === 0);

  await unlucky.count();
  misses = 100;
  await expect(unlucky.count()).rejects.toMatchObject(LOST);
  expect(misses).toBe(100 - 32);
});

test('a client that fails over loses its state at once', async () => {
  await using server = await served();
  const first = await serveStore({ store: server.engine, port: 0, logLevel: 'silent' });
  await using client = clientOf([first.url, server.url]);
  const state = holdState(client)!;
  await state.count();
  await first.close();
  expect(server.engine.stats().openSnapshots).toBe(0);
  await expect(state.count()).rejects.toMatchObject(LOST);
  expect(client.lines).toHaveLength(4);
});

test("a program's own store is read as it is, and refuses links", async () => {
  await using engine = await SingleNodeEngine.open({ dataDir: freshDirectory(), memoryBudget: 2 ** 25 });
  class OwnStore extends BaseStore {
    readonly supports = { ...engine.supports, synchronous: false, systemKeys: false };
    getEntry = engine.getEntry.bind(engine);
    fullEntries = engine.fullEntries.bind(engine);
    commit = engine.commit.bind(engine);
    watch = engine.watch.bind(engine) as BaseStore['watch'];
    async close(): Promise<void> {}
  }
  await using server = await serveStore({ store: new OwnStore(), port: 0, logLevel: 'silent' });
  await fill(engine, 'v');
  for (const read of [(store: KvStore) => store.getMany(MANY), (store: KvStore) => looped(store.values())]) {
    await using client = new HttpStore(server.url);
    expect(await read(client)).toHaveLength(MANY.length);
    expect(holdState(client)).toBeUndefined();
  }
  const links = await sendJson(`${server.url}/read/links`, { gte: 'k', limit: 1, targetPrefix: 'k' });
  expect(links).toMatchObject({ status: 400, json: { code: 'SERVER_NOT_SUPPORTED' } });
  expect(links.headers.get('htkv-features')).not.toContain('link-key');
});

test('/kv refuses a snapshot instead of returning the present value', async () => {
  await using server = await servedWithKeys();
  await server.engine.put('a', '1');
  const id = await take(server.admin);
  for (const method of ['GET', 'HEAD']) {
    expect((await server.admin.send(`${method} /kv/a?snapshot=${id}`)).status).toBe(400);
    expect((await server.admin.send(`${method} /kv/a?other=1`)).status).toBe(200);
  }
});
