/** Proves that writers at the same time keep the limits exactly, and do not repeat their work, by calls that are not awaited. */
import { SingleNodeEngine, type Commit, type KvStore } from '@htkv/engine';
import { localStoreOf } from '@htkv/engine/internal';
import { DistantStore } from '@htkv/engine/testing';
import type { StorageManager } from '@htkv/namespaces';
import { ShardedStore } from '@htkv/sharding';
import type { AppliedBatch, LocalStore } from '@htkv/store/internal';
import { expect, onTestFinished, test, vi } from 'vitest';

import { freshDirectory } from './fresh-directory.ts';
import { storageOf, text } from './storage-of.ts';

/** A store whose system keys are asynchronous too; namespaces are system keys. */
class DistantRecords extends DistantStore {
  override system(name: string): KvStore {
    return new DistantStore(super.system(name));
  }
}

/** Sees each commit of a folder, whether through its shards or a local store. `change` may replace its result. */
function spyOnCommits(storage: StorageManager, change = (commit: () => Promise<Commit>) => commit()) {
  const commits = vi.fn<typeof change>(change);
  const commit = Reflect.get(ShardedStore.prototype, 'commit');
  const local = Object.getPrototypeOf(localStoreOf(storage.engines[0] as SingleNodeEngine)) as LocalStore;
  const commitBatch = Reflect.get(local, 'commitBatch');
  const spies = [
    vi.spyOn(ShardedStore.prototype, 'commit').mockImplementation(async function (
      this: ShardedStore,
      ...given
    ) {
      return commits(() => commit.apply(this, given));
    }),
    vi.spyOn(local, 'commitBatch').mockImplementation(function (this: LocalStore, ...given) {
      let applied: AppliedBatch | undefined;
      const whenDone = commits(() => (applied = commitBatch.apply(this, given)!).whenDone);
      return { ...applied!, whenDone };
    }),
  ];
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()));
  return commits;
}

/** Commits take effect as always, and resolve at the next turn of the event loop, as they do after a sync. */
function delayCommits(storage: StorageManager) {
  return spyOnCommits(storage, async (commit) => {
    const result = await commit();
    await new Promise((resolve) => void setImmediate(resolve));
    return result;
  });
}

test('writes of one key take effect in the order of their calls, each with one commit', async () => {
  const storage = await storageOf();
  const app = await storage.createNamespace('app');
  const commits = spyOnCommits(storage);
  const before = await Promise.all(Array.from({ length: 50 }, (_, index) => app.set('k', `${index}`)));
  expect(before.slice(1).map(text)).toEqual(Array.from({ length: 49 }, (_, index) => `${index}`));
  await Promise.all(Array.from({ length: 50 }, (_, index) => app.store.put('k', `${index}`)));
  expect(commits).toHaveBeenCalledTimes(100);
  await Promise.all([app.set('l', '1'), app.set('l', '2'), app.delete('l')]);
  expect(await app.exists('l')).toBe(false);
});

test('a limit is not set below the keys that are being written', async () => {
  const storage = await storageOf();
  const app = await storage.createNamespace('app');
  await app.set('a', 'v');
  const commits = delayCommits(storage);
  const writes = Promise.all(['a', 'b', 'c'].map((key) => app.set(key, 'v')));
  while (commits.mock.calls.length < 3) await Promise.resolve();
  await expect(app.setMaxKeys(2)).rejects.toMatchObject({ code: 'VALIDATION_RANGE' });
  await writes;
  expect(app.config.maxKeys).toBe(0);
});

test('a key that is seen to be deleted has freed capacity', async () => {
  const storage = await storageOf();
  const app = await storage.createNamespace('app', { maxKeys: 1 });
  await app.set('a', 'v');
  delayCommits(storage);
  const deleted = app.delete('a');
  while (await app.exists('a')) await Promise.resolve();
  await app.set('b', 'v');
  expect(await deleted).toBe(true);
});

test('a commit that fails gives other writers no extra capacity', async () => {
  const storage = await storageOf();
  const app = await storage.createNamespace('app', { maxKeys: 2 });
  await app.set('a', 'v');
  spyOnCommits(storage).mockImplementationOnce(() => {
    throw new Error('of the device');
  });
  await Promise.allSettled(['b', 'c', 'd', 'e'].map((key) => app.set(key, 'v')));
  expect((await app.listKeys()).length).toBeLessThanOrEqual(2);
  await app.set('c', 'v');
  expect(await app.stats()).toEqual({ keyCount: 2, totalSize: 2 });
});

test('a full namespace takes a commit that deletes as many keys as it adds', async () => {
  const app = await (await storageOf()).createNamespace('app', { maxKeys: 1 });
  await app.set('a', 'v');
  await app.store.transaction((transaction) => {
    transaction.put('b', 'v');
    transaction.delete('a');
  });
  const uncertain = app.store.commit(
    [
      { type: 'delete', key: 'b', ifVersion: 1_000_000 },
      { type: 'set', key: 'c', value: 'v' },
    ],
    { atomic: 'perItem' },
  );
  await expect(uncertain).rejects.toMatchObject({ code: 'NAMESPACES_FULL' });
  expect((await app.listKeys()).map(text)).toEqual(['b']);
});

test('limits hold over a store whose system keys are asynchronous', async () => {
  await using engine = await SingleNodeEngine.open({ dataDir: freshDirectory(), workerThreads: 0 });
  await using storage = await storageOf({ store: new DistantRecords(engine) });
  const app = await storage.createNamespace('app', { maxKeys: 3 });
  const keys = ['a', 'a', 'b', 'b', 'c', 'd', 'e'];
  await Promise.allSettled(keys.flatMap((key) => [app.set(key, 'v'), app.store.put(key, 'w')]));
  expect(await app.listKeys()).toHaveLength(3);
  expect(await app.stats()).toEqual({ keyCount: 3, totalSize: 3 });
});

test('a generator may reuse its buffer', async () => {
  const app = await (await storageOf()).createNamespace('app', { shardCount: 2 });
  const buffer = new Uint8Array(1);
  const keys = function* (): Generator<Uint8Array> {
    for (const byte of [1, 2, 3]) yield buffer.fill(byte);
  };
  const entries = function* (): Generator<[Uint8Array, Uint8Array]> {
    for (const key of keys()) yield [key, key];
  };
  await app.setMultiple(entries(), 'allOrNothing');
  const { data } = await app.getMultiple(keys(), 'allOrNothing');
  expect(data?.map(([, value]) => value?.[0])).toEqual([1, 2, 3]);
  const [first = 0, second = 0] = await app.shardKeyCounts();
  expect(first + second).toBe(3);
  expect((await app.deleteMultiple(keys(), 'allOrNothing')).isSuccess).toBe(true);
});
