/** Locations, options, and several handles of one directory. The server's combination tests cover the calls on each kind of store. */
import { execFile } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { rejectionOf } from '@htkv/development/results';
import { collection } from '@htkv/documents';
import { SingleNodeEngine } from '@htkv/engine';
import { open } from '@htkv/open';
import { openShared } from '@htkv/shared-store';
import { backendOf, realTime } from '@htkv/store/internal';
import { expect, onTestFinished, test, vi } from 'vitest';

async function run(cwd: string, program: string): Promise<string> {
  const source = `import { open } from '${new URL('../src/index.ts', import.meta.url).href}';${program}`;
  const flags = ['--experimental-strip-types', '--expose-gc', '--input-type=module'];
  return (await promisify(execFile)(process.execPath, [...flags, '--eval', source], { cwd })).stdout.trim();
}

test.for([
  'redis://localhost',
  's3://bucket',
  'localhost:8080',
  '127.0.0.1:8080',
  ':memory',
  '~/data',
  'file:data',
  ' http://localhost:8080',
  'http://',
  '',
])('%j is not a directory', async (location) => {
  expect([await rejectionOf(open(location)), existsSync(location)]).toEqual(['VALIDATION_RANGE', false]);
});

test.for([{ tokne: 'a' }, { token: 'a' }, { dataDir: 'a' }, { durability: 'always' }])(
  'the options %j create nothing',
  async (options) => {
    const path = join(freshDirectory(), 'data');
    for (const location of [path, ':memory:'])
      await expect(open(location, options as never)).rejects.toThrow(Object.keys(options)[0]);
    expect(existsSync(path)).toBe(false);
  },
);

test('only a directory that open creates gets a .gitignore', async () => {
  const [existing, created] = [freshDirectory(), join(freshDirectory(), 'a', 'b')];
  for (const location of [existing, pathToFileURL(created)])
    await (await open(location, { token: undefined })).close();
  expect([
    existsSync(join(existing, '.gitignore')),
    readFileSync(join(created, '.gitignore'), 'utf8'),
  ]).toEqual([false, '*\n']);
});

test('handles share transactions, close separately, and leave an ordinary collection', async () => {
  const dataDir = join(freshDirectory(), 'data');
  const [first, second] = await Promise.all([open(dataDir), open(dataDir)]);
  const users = await first.collection('users');
  await second.transaction((tx) => users.in(tx).put('Ada'));
  expect(await users.count()).toBe(1);
  const next = second.watch().next();
  await first.lock('leader');
  await Promise.all([first.close(), first.close()]);
  await second.lock('leader', { wait: false });
  await second.put(['a', 1], new Date(1));
  expect((await next).value).toMatchObject({ key: ['a', 1] });
  await expect(second.collection('htkv.values')).rejects.toThrow('reserved');
  await second.close();
  await using engine = await SingleNodeEngine.open({ dataDir });
  expect(await (await collection(engine, 'htkv.values')).entries().toArray()).toEqual([
    [['a', 1], new Date(1)],
  ]);
});

test('a running job can finish while its handle closes', async () => {
  const dataDir = freshDirectory();
  const db = await open(dataDir);
  await db.queue('jobs').add(1);
  await new Promise((resolve) => {
    db.queue('jobs').work(async () => {
      resolve(db.close());
      for (let count = 1; count <= 3; count += 1) await db.put('steps', count);
    });
  });
  await using again = await open(dataDir);
  expect([
    await again.get('steps'),
    Math.max(...Object.values({ ...(await again.queue('jobs').counts()) })),
  ]).toEqual([3, 0]);
});

test('a shared store finishes a begun put of a collection, and keeps the order of calls', async () => {
  const store = await openShared({ dataDir: freshDirectory() });
  const results = await Promise.all([store.putMany([['a', '1']]), store.getString('a'), store.put('a', '2')]);
  expect([results[1], await store.getString('a')]).toEqual(['1', '2']);
  const put = (await collection(store, 'users')).put('Ada', { key: 'ada' });
  await store.close();
  expect(await put).toBe('ada');
});

test.runIf(process.platform === 'linux')(
  'repeated opens hold no descriptors, and notice a deleted directory',
  async () => {
    const program = `
    const { readdirSync, rmSync } = await import('node:fs');
    await (await open('data', { workerThreads: 0 })).put('a', 1);
    const before = readdirSync('/proc/self/fd').length;
    for (let count = 0; count < 100; count += 1) await open('data', { workerThreads: 0 });
    const hasGrown = readdirSync('/proc/self/fd').length > before;
    rmSync('data', { recursive: true });
    console.log(String([hasGrown, await (await open('data', { workerThreads: 0 })).get('a')]));`;
    expect(await run(freshDirectory(), program)).toBe('false,');
  },
);

test('stores in memory are private, leave no files, and are freed without close', async () => {
  const cwd = freshDirectory();
  const program = `
    for (let count = 0; count < 10; count += 1) {
      const db = await open(':memory:', { memoryBudget: 2 ** 28 });
      if ((await db.update('n', (n = 0) => n + 1)) !== 1) throw new Error('not private');
    }
    do await new Promise(setImmediate), gc();
    while (process.memoryUsage().arrayBuffers > 2 ** 30);
    console.log('freed');`;
  expect([await run(cwd, program), readdirSync(cwd)]).toEqual(['freed', []]);
});

test('close hands back a job that outlasts the grace period', async () => {
  const dataDir = freshDirectory();
  const db = await open(dataDir);
  await using other = await open(dataDir);
  const [started, onError] = [Promise.withResolvers<AbortSignal>(), vi.fn<(error: unknown) => void>()];
  await db.queue('jobs').add(1);
  db.queue('jobs').work((_, { signal }) => new Promise(() => started.resolve(signal)), { onError });
  const signal = await started.promise;
  const later = vi.spyOn(realTime, 'later');
  onTestFinished(() => later.mockRestore());
  const closing = db.close();
  later.mock.calls.find(([delayMs]) => delayMs === 10_000)![1]();
  await closing;
  expect([signal.reason, onError.mock.calls, await other.queue('jobs').counts()]).toMatchObject([
    { code: 'COORDINATION_WORKER_CLOSED' },
    [],
    { waiting: 1, running: 0 },
  ]);
});

test('a loop does not return the values that it adds, and a slip destroys none', async () => {
  await using db = await open(':memory:');
  await db.putMany(Array.from({ length: 300 }, (_, key) => [key, [key]]));
  const writes = [
    (key: number) => db.put(key, 1),
    (key: number) => db.update(key, () => 1),
    (key: number) => db.transaction((tx) => tx.put(key, 1)),
  ];
  let count = 0;
  for await (const _ of db.entries({ limit: 400 })) await writes[count % 3]!(1_000 + (count += 1));
  await expect(db.update(1, (list) => (list as number[]).push(2))).rejects.toThrow('whole document');
  expect([count, (await db.page({ offset: 1, limit: 1 })).items]).toEqual([300, [[1]]]);
});

test('a ttl follows each fake clock, even one that begins in the past', async () => {
  onTestFinished(() => void vi.useRealTimers());
  for (const location of [':memory:', freshDirectory()]) {
    await using db = await open(location);
    for (const now of [0, 5000]) {
      vi.useFakeTimers({ now });
      await db.put('session', 1, { ttl: 1000 });
      expect(await db.get('session')).toBe(1);
      vi.advanceTimersByTime(1000);
      expect(await db.get('session')).toBeUndefined();
      vi.useRealTimers();
    }
  }
});

test('ranges work with indexMemoryBudget', async () => {
  for (const location of [freshDirectory(), ':memory:']) {
    await using db = await open(location, { indexMemoryBudget: 2 ** 24, ballastBytes: 0 });
    await db.store.put('key', '');
    expect(await db.store.count({ prefix: 'k' })).toBe(1);
  }
});

test('a proxy of the store has its backup port', async () => {
  await using db = await open(freshDirectory());
  expect(backendOf(db.store).backupPort()).toBeDefined();
  expect(backendOf(new Proxy(db.store, {})).backupPort()).toBe(backendOf(db.store).backupPort());
});
