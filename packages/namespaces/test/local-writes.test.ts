/** Proves that a write to an engine in this thread, which reads nothing again while the stamp is unchanged, misses no change. */
import { on } from 'node:events';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';

import {
  errorCode,
  nodeEnvironment,
  SingleNodeEngine,
  type Environment,
  type StoreConfig,
} from '@htkv/engine';
import { localStoreOf, systemKeysOf } from '@htkv/engine/internal';
import { expect, onTestFinished, test, vi } from 'vitest';

import { freshDirectory } from './fresh-directory.ts';
import { storageOf, text } from './storage-of.ts';
import { churn } from './writing-thread.ts';

async function engineOf(config: StoreConfig = {}, environment?: Environment): Promise<SingleNodeEngine> {
  const small = {
    workerThreads: 0,
    memoryBudget: 2 ** 25,
    ballastBytes: 2 ** 17,
    durability: 'memory',
  } as const;
  const engine = await SingleNodeEngine.open({ ...small, dataDir: freshDirectory(), ...config }, environment);
  onTestFinished(() => engine.close());
  return engine;
}

test('a write that is the only one takes effect in its call, and resolves when it is durable', async () => {
  const store = await engineOf({ durability: 'disk' });
  const app = await (await storageOf({ store })).createNamespace('app', { maxKeys: 9 });
  const before = store.latestSequence();
  const writing = app.set('k', 'v');
  expect(store.latestSequence()).toBe(before + 2);
  await writing;
  expect(store.commitLog.durableSequence).toBe(before + 2);
});

test('a write does not overtake a change of the limits', async () => {
  const app = await (await storageOf({ store: await engineOf() })).createNamespace('app');
  const limiting = app.setMaxValueSize(1);
  await expect(app.set('k', 'long')).rejects.toMatchObject({ code: 'NAMESPACES_VALUE_TOO_LARGE' });
  await limiting;
});

test('the totals of a write that a full device has rolled back are gone, and a delete may use the reserve', async () => {
  const environment = nodeEnvironment();
  const create = vi.spyOn(environment.fileSystem, 'create');
  const store = await engineOf({ durability: 'disk' }, environment);
  const app = await (await storageOf({ store })).createNamespace('app', { maxKeys: 9 });
  await app.set('a', '1');
  await app.set('b', '22');
  const files = Object.getPrototypeOf(create.mock.results[0]!.value) as { write(): void };
  const writing = vi.spyOn(files, 'write').mockImplementationOnce(() => {
    throw Object.assign(new Error('no space'), { code: 'ENOSPC' });
  });
  onTestFinished(() => writing.mockRestore());
  await expect(app.set('c', '333')).rejects.toMatchObject({ code: 'STORAGE_NO_SPACE' });
  const commits = vi.spyOn(localStoreOf(store)!, 'commitBatch');
  expect(await app.delete('a')).toBe(true);
  expect(commits.mock.lastCall![0].freesRoom).toBe(true);
  expect(await app.stats()).toEqual({ keyCount: 1, totalSize: 2 });
});

test('the counters of several shards stay exact through a rollback, a batch and a resize', async () => {
  const storage = await storageOf({
    dataDir: freshDirectory(),
    engine: { memoryBudget: 2 ** 22, workerThreads: 0, durability: 'os' },
  });
  const app = await storage.createNamespace('app', { shardCount: 3 });
  const sizes = new Map<string, number>();
  const setAll = async (size: number): Promise<void> => {
    for (const key of 'abcdefghijkl')
      await app.set(key, 'v'.repeat(size)).then(() => sizes.set(key, size), errorCode);
    const totalSize = [...sizes.values()].reduce((sum, each) => sum + each);
    expect(await app.stats()).toEqual({ keyCount: sizes.size, totalSize });
  };
  await setAll(1);
  onTestFinished(() => void vi.restoreAllMocks());
  await setAll(2);

  const file = nodeEnvironment().fileSystem.create(join(freshDirectory(), 'file'));
  file.close();
  const prototype = Object.getPrototypeOf(file) as typeof file;
  const write = Reflect.get(prototype, 'write');
  // Background work writes files too.
  const spy = vi.spyOn(prototype, 'write').mockImplementation(function (this: typeof file, bytes, offset) {
    if (!Buffer.from(bytes).includes('v'.repeat(30))) return write.call(this, bytes, offset);
    spy.mockRestore();
    throw Object.assign(new Error('no space'), { code: 'ENOSPC' });
  });
  await setAll(30);
  expect(sizes.get('a')).toBe(2);
  // A batch over several shards takes another path.
  await app.store.putMany([...sizes.keys()].map((key) => [key, 'v'.repeat(400)]));
  await setAll(5);
  await app.resizeShards(4);
  await setAll(7);
});

test('a write sees a deletion of its namespace that was committed after its reads', async () => {
  let between: (() => void) | undefined;
  const store = await engineOf();
  const app = await (await storageOf({ store })).createNamespace('app');
  const names = store.system('namespaces');
  const { value } = names.getEntry('names/app')!;
  // The ledger asks for the time after its reads.
  const clock = vi.spyOn(systemKeysOf(store), 'now').mockImplementation(() => (between?.(), 2e12));
  onTestFinished(() => clock.mockRestore());
  between = () => void names.delete('names/app');
  await expect(app.set('k', 'v')).rejects.toMatchObject({ code: 'NAMESPACES_NOT_FOUND' });
  between = undefined;
  await names.put('names/app', value);
  expect(await app.listKeys()).toEqual([]);
});

test('an entry that expires between the read and the commit is not the previous value', async () => {
  // Each reading of the clock is the one at which the entry expires, in one of the rounds.
  for (let readings = 0; readings < 8; readings += 1) {
    let left = Number.POSITIVE_INFINITY;
    const store = await engineOf({ clock: () => ((left -= 1) < 0 ? 2e12 + 10 : 2e12) });
    const app = await (await storageOf({ store })).createNamespace('app');
    await app.set('k', 'old', { ttl: 10 });
    left = readings;
    const before = text(await app.set('k', 'new'));
    expect(before).toBe((await app.store.getEntry('k'))!.timestamp === 2e12 ? 'old' : undefined);
  }
});

test('a key that is too long with its prefix is refused', async () => {
  const app = await (await storageOf({ store: await engineOf() })).createNamespace('app');
  for (const writing of [
    app.set('k'.repeat(65_470), 'v', { contentType: 'a/b' }),
    app.set('k'.repeat(65_530), 'v'),
  ].map((each) => each.catch(errorCode)))
    expect(await writing).toBe('VALIDATION_RANGE');
});

test('threads that write at the same time keep exact totals', async () => {
  const store = await engineOf({ workerThreads: 1 });
  const app = await (await storageOf({ store })).createNamespace('app', { maxKeys: 6 });
  const worker = new Worker(new URL('writing-thread.ts', import.meta.url), {
    workerData: { handle: store.share() },
  });
  const exited = new Promise((resolve) => void worker.once('exit', resolve));
  const messages = on(worker, 'message');
  await messages.next();
  const keyCount = (await churn(app, 5)) + ((await messages.next()).value as [number])[0];
  await exited;
  expect(keyCount).toBeLessThanOrEqual(6);
  expect(await app.listKeys()).toHaveLength(keyCount);
  expect(await app.stats()).toEqual({ keyCount, totalSize: keyCount });
});
