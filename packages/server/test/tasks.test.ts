/** Proves that builds, checks and a first backup are reported in every process, and only to those who may know of them. */
import { HttpStore } from '@htkv/client';
import { HAS_POSTGRES, sharedPostgres } from '@htkv/development/postgres-server';
import { until } from '@htkv/development/real-time';
import { TaskList } from '@htkv/documents/internal';
import { CodedError, open, type Database } from '@htkv/open';
import { serveStore } from '@htkv/server';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, test, vi } from 'vitest';

import { addDocuments, leaveUnfinished } from './console/application-data.ts';
import { freshDirectory } from './fresh-directory.ts';
import { served } from './served.ts';
import { servedWithKeys } from './with-keys.ts';

const SMALL = { memoryBudget: 2 ** 22, ballastBytes: 0 };
const advancedAt: unknown = expect.any(Number);
const BUILD = { kind: 'build', collection: 'a', index: 'id', done: 3, total: 10, advancedAt };
const CHECK = { kind: 'check', collection: 'b/c', index: 'id', done: 4, total: 20, advancedAt };

async function addTasks(store: Database['store']): Promise<void> {
  for (const name of ['a', 'b/c', 'ready']) await addDocuments(store, name, 10);
  await leaveUnfinished(store, 'a', 'build', 3);
  await leaveUnfinished(store, 'b/c', 'check', 4);
}

/** On a busy machine, a call may return the previous tasks. */
async function expectTasks(db: Database, tasks: readonly object[]): Promise<void> {
  await expect.poll(async () => (await db.stats()).tasks).toEqual(tasks);
}

test('every kind of handle has the tasks, until they end', async () => {
  const directory = freshDirectory();
  await using memory = await open(':memory:');
  await using owner = await open(directory, SMALL);
  await expectTasks(owner, []);
  for (const { store } of [memory, owner]) await addTasks(store);
  await using guest = await open(directory, { ...SMALL, durability: 'os' });
  await using reader = await open(directory, { ...SMALL, readOnly: true });
  await using server = await serveStore({ store: guest.store, port: 0, logLevel: 'silent' });
  await using client = await open(server.url);
  for (const db of [memory, owner, guest, reader, client]) await expectTasks(db, [BUILD, CHECK]);
  await addDocuments(owner.store, 'a', 10);
  for (const db of [owner, guest, client]) await expectTasks(db, [CHECK]);
});

test.runIf(HAS_POSTGRES)('so has every handle of a store in PostgreSQL', async () => {
  const url = (await sharedPostgres()).newStoreUrl();
  await using writer = await open(url);
  await expectTasks(writer, []);
  await addTasks(writer.store);
  await using other = await open(url, { timeoutMs: 60_000 });
  await using reader = await open(url, { readOnly: true });
  for (const db of [writer, other, reader]) await expectTasks(db, [BUILD, CHECK]);
  // Another process takes over the build.
  await addDocuments(other.store, 'a', 10);
  for (const db of [writer, other, reader]) await expectTasks(db, [CHECK]);
});

test('a first backup advances with its parts, also for a process without the option', async () => {
  const directory = freshDirectory();
  await using filler = await open(directory, { ...SMALL, durability: 'os' });
  for (let key = 0; key < 12; key += 1) await filler.put(key, new Uint8Array(2 ** 20));
  await filler.close();
  const to = new MemoryObjects();
  const [put, rest] = [to.put.bind(to), Promise.withResolvers<void>()];
  to.put = async (name, bytes, signal) => {
    if (to.objects.size > 1) await rest.promise;
    return put(name, bytes, signal);
  };
  await using owner = await open(directory, { ...SMALL, backup: { to, onFailure: () => undefined } });
  await using guest = await open(directory, { ...SMALL, durability: 'os' });
  await using server = await serveStore({ store: guest.store, port: 0, logLevel: 'silent' });
  await using client = await open(server.url);
  const done: unknown = expect.toSatisfy((keys: number) => keys > 0 && keys < 12);
  try {
    for (const db of [owner, guest, client]) await expectTasks(db, [{ kind: 'backup', done, total: 12 }]);
  } finally {
    rest.resolve();
  }
  for (const db of [owner, guest, client]) await expectTasks(db, []);
});

test('a store without ordered keys has no tasks', async () => {
  await using db = await open(':memory:', { ordered: false });
  expect((await db.stats()).tasks).toEqual([]);
});

test('an unreadable catalog hides only its own tasks, and a stalled one yields the previous tasks', async () => {
  await using db = await open(':memory:');
  const { store } = db;
  await addTasks(store);
  const list = new TaskList(store);
  const damage = new CodedError('STORAGE_CORRUPT', 'damaged');
  const getMany = vi.spyOn(store, 'getMany').mockRejectedValue(damage);
  vi.spyOn(store, 'get').mockRejectedValueOnce(damage);
  expect(await list.read()).toEqual([CHECK]);
  await until(async () => (await list.recent()).length === 2);
  getMany.mockClear().mockReturnValue(new Promise(() => undefined));
  expect([await list.recent(), await list.recent()]).toEqual([
    [BUILD, CHECK],
    [BUILD, CHECK],
  ]);
  expect(getMany).toHaveBeenCalledOnce();
});

test('many collections are listed once, but their catalogs are read each time', async () => {
  await using db = await open(':memory:');
  await db.store.putMany(Array.from({ length: 300 }, (_, at) => [`collections/${at}/d/key`, '']));
  await addDocuments(db.store, 'a', 10);
  const list = new TaskList(db.store);
  expect(await list.read()).toEqual([]);
  await leaveUnfinished(db.store, 'a', 'build', 3);
  const keys = vi.spyOn(db.store, 'keys');
  expect(await list.read()).toEqual([BUILD]);
  expect(keys.mock.calls.filter(([range]) => range?.limit === 1)).toEqual([]);
});

test('names go only to callers who may read them, by namespace', async () => {
  await using server = await servedWithKeys();
  const { url, engine, admin } = server;
  const token = admin.headers.authorization.slice(7);
  await admin.send('PUT /ns/shop', {});
  await using shop = new HttpStore(`${url}/ns/shop`, { token });
  await addTasks(engine);
  await addDocuments(shop, 'own', 5);
  await leaveUnfinished(shop, 'own', 'build', 1);
  const own = { kind: 'build', collection: 'own', index: 'id', done: 1, total: 5, advancedAt };
  const requests = vi.fn(fetch);
  await using db = await open(`${url}/ns/shop`, { token, fetch: requests });
  await expectTasks(db, [own]);
  requests.mockClear();
  await db.stats();
  expect(requests).toHaveBeenCalledOnce();

  const series = async (scope: string): Promise<string[] | null> =>
    (await (await server.keyWith(scope)).send('GET /metrics')).text.match(/^htkv_task_done.*/gm);
  await expect
    .poll(() => series('read'))
    .toEqual([
      'htkv_task_done{kind="build",collection="a",index="id"} 3',
      'htkv_task_done{kind="check",collection="b/c",index="id"} 4',
      'htkv_task_done{kind="build",namespace="shop",collection="own",index="id"} 1',
    ]);
  expect(await series('metrics')).toEqual([
    'htkv_task_done{kind="build"} 4',
    'htkv_task_done{kind="check"} 4',
  ]);
  for (const [scope, base, items] of [
    ['read:collections/a/', '', [BUILD]],
    ['read:collections/a/', '/ns/shop', []],
    ['read@shop', '', []],
    ['read@shop', '/ns/shop', [own]],
  ] as const)
    expect((await (await server.keyWith(scope)).send(`GET ${base}/console/tasks`)).json).toEqual({ items });
});

test('a name is text in a label, and its series ends with the task', async () => {
  await using server = await served();
  const name = 'a"} 1\n\\';
  const metrics = async (): Promise<string> => (await fetch(`${server.url}/metrics`)).text();
  await addDocuments(server.engine, name, 10);
  await leaveUnfinished(server.engine, name, 'build', 3);
  await expect
    .poll(metrics)
    .toContain(String.raw`htkv_task_size{kind="build",collection="a\"} 1\n\\",index="id"} 10`);
  await addDocuments(server.engine, name, 10);
  await expect.poll(metrics).not.toContain('htkv_task');
});
