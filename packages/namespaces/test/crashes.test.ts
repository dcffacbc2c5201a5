/** Proves that totals are right wherever a process ends: in a migration, a deletion, a load, or a batch over shards. */
import { cpSync, rmSync } from 'node:fs';

import { SingleNodeEngine, type KvStore } from '@htkv/engine';
import { localStoreOf } from '@htkv/engine/internal';
import { firstForm } from '@htkv/state/internal';
import { expect, onTestFinished, test, vi } from 'vitest';

import { Totals } from '../src/namespace/totals.ts';
import { StorageManager } from '../src/index.ts';
import { freshDirectory } from './fresh-directory.ts';

const ENGINE = { memoryBudget: 2 ** 22, workerThreads: 0, ballastBytes: 0 } as const;

/** Writes what 5900646 left of a namespace, and the keys of one whose deletion it had begun. */
async function writeFirstForm(store: KvStore, stats: object | undefined): Promise<void> {
  const config = { maxKeys: 3, maxValueSize: 0, shardCount: 1 };
  await store.system('namespaces').putMany([
    ['names/app', JSON.stringify({ id: 'one', config, stats })],
    ['data/one/a', '1'],
    ['data/one/b', '22'],
    ['data/gone/a', '1'],
  ]);
}

/** Lets `count` commits of system keys through, and fails all later writes, as if the process had ended. */
function endAfter(store: SingleNodeEngine, count: number): () => void {
  const { store: keys } = (store.system('namespaces') as unknown as { whole: { store: KvStore } }).whole;
  let left = count;
  const spies = (['commit', 'put', 'delete', 'clear'] as const).map((name) => {
    const call = keys[name].bind(keys) as (...all: unknown[]) => Promise<never>;
    return vi.spyOn(keys, name).mockImplementation((...all: unknown[]) => {
      left -= 1;
      return left < 0 ? Promise.reject(new Error('ended')) : call(...all);
    });
  });
  const local = localStoreOf(store)!;
  const commitBatch = local.commitBatch.bind(local);
  const direct = vi.spyOn(local, 'commitBatch').mockImplementation((...all) => {
    left -= 1;
    if (left < 0) throw new Error('ended');
    return commitBatch(...all);
  });
  return () => [...spies, direct].forEach((spy) => spy.mockRestore());
}

test.for([
  ['closed', { keyCount: 2, totalSize: 3 }],
  ['killed', undefined],
] as const)('what an earlier version has %s migrates, whichever write is the last', async ([, stats]) => {
  await using store = await SingleNodeEngine.open({
    ...ENGINE,
    dataDir: freshDirectory(),
    durability: 'memory',
  });
  const snapshotDir = freshDirectory();
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const work = async (): Promise<boolean> => {
    const storage = await StorageManager.open({ store, snapshotDir });
    await storage.namespace('app').set('c', '333', { ttl: 1e9 });
    await storage.namespace('app').delete('a');
    await storage.saveAll('all');
    await storage.loadNamespace('all', 'app', { replace: true });
    await storage.deleteNamespace('app');
    return true;
  };
  for (let count = 0, isDone = false; !isDone; count += 1) {
    await store.system('namespaces').clear();
    await writeFirstForm(store, stats);
    const restore = endAfter(store, count);
    isDone = await work().catch((error: Error) =>
      error.message === 'ended' ? false : Promise.reject(error),
    );
    restore();
    await using storage = await StorageManager.open({ store });
    // That version wrote no mark, so its deletion cannot be distinguished from a lost name.
    await storage.deleteUnnamedNamespace('gone');
    expect(store.system('namespaces').count({ prefix: 'data/gone/' })).toBe(0);
    if (storage.listNamespaces().length === 0) {
      expect(store.system('namespaces').count()).toBe(0);
      continue;
    }
    const app = storage.namespace('app');
    const values = await app.store.values().toArray();
    expect(await app.exists('b')).toBe(true);
    expect(await app.stats()).toEqual({ keyCount: values.length, totalSize: Buffer.concat(values).length });
    await storage.deleteNamespace('app');
  }
});

test('an earlier version can open a namespace until its first write, and then refuses it', async () => {
  await using store = await SingleNodeEngine.open({ ...ENGINE, dataDir: freshDirectory() });
  await writeFirstForm(store, { keyCount: 2, totalSize: 3 });
  const readAsEarlier = (): unknown => firstForm(store.system('namespaces').get('names/app')!, 'it');
  await using storage = await StorageManager.open({ store });
  expect(await storage.stats()).toEqual({ app: { keyCount: 2, totalSize: 3 } });
  expect(readAsEarlier).not.toThrow();
  await storage.namespace('app').set('c', '');
  expect(readAsEarlier).toThrow(expect.objectContaining({ code: 'STATE_RECORD_UNSUPPORTED' }));
});

test('a storage that opens leaves the load of another alone', async () => {
  await using store = await SingleNodeEngine.open({ ...ENGINE, dataDir: freshDirectory() });
  await store.system('namespaces').putMany([
    ['unnamed/new', 'loading'],
    ['data/new/a', '1'],
  ]);
  await (await StorageManager.open({ store })).close();
  expect(store.system('namespaces').count()).toBe(2);
});

test('shards are counted again only if a batch may have been completed over lost writes', async () => {
  const [dataDir, early, late] = [freshDirectory(), freshDirectory(), freshDirectory()];
  const copy = (from: string, to: string): void =>
    cpSync(from, to, { recursive: true, filter: (path) => !/lock[^/\\]*$/i.test(path.slice(from.length)) });
  const counts = vi.spyOn(Totals.prototype, 'count');
  onTestFinished(() => counts.mockRestore());
  const keys = Array.from({ length: 16 }, (_, index) => `${index}`);
  await using storage = await StorageManager.open({ dataDir, engine: ENGINE });
  const app = await storage.createNamespace('app', { shardCount: 2 });
  for (const key of keys) await app.set(`first ${key}`, 'v');
  copy(dataDir, early);
  for (const key of keys) await app.set(`second ${key}`, 'v');
  await app.setMultiple(
    keys.map((key) => [key, 'v'] as const),
    'allOrNothing',
  );
  copy(dataDir, late);
  // The second shard has lost its last writes.
  rmSync(`${late}/1`, { recursive: true });
  copy(`${early}/1`, `${late}/1`);
  for (const [image, expected] of [
    [early, 0],
    [late, 1],
    [late, 1],
  ] as const) {
    await using again = await StorageManager.open({ dataDir: image, engine: ENGINE });
    const keyCount = (await again.namespace('app').listKeys()).length;
    expect(keyCount).toBeLessThan(48);
    expect(await again.namespace('app').stats()).toEqual({ keyCount, totalSize: keyCount });
    expect(counts).toHaveBeenCalledTimes(expected);
  }
});
