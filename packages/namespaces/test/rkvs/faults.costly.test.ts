/** Proves that none of the sixteen faults that RKVS 0.4.0 has is here; each test names what went wrong there. */
import { mkdirSync, readdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';

import { until } from '@htkv/development/real-time';
import { StorageManager, type Namespace } from '@htkv/namespaces';
import { realTime } from '@htkv/store/internal';
import { afterEach, expect, test, vi } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';
import { storageOf, text } from '../storage-of.ts';

afterEach(() => void vi.useRealTimers().restoreAllMocks());

/** Puts autosaves, which ignore fake timers, on the fake clock. */
function fakeIntervals(): void {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const { setInterval: start, clearInterval: stop } = globalThis;
  vi.spyOn(realTime, 'every').mockImplementation((intervalMs, task) => {
    const timer = start(task, intervalMs);
    return () => stop(timer);
  });
}

const numbered = (count: number): string[] => Array.from({ length: count }, (_, each) => `key ${each}`);

async function fill(namespace: Namespace, count: number): Promise<void> {
  await namespace.setMultiple(
    numbered(count).map((key) => [key, key]),
    'allOrNothing',
  );
}

test('1: the first autosave overwrote the snapshot before it was loaded; here it comes after an interval', async () => {
  const snapshotDir = freshDirectory();
  fakeIntervals();
  const managerAutosave = { intervalMs: 1_000, filename: 'full.snapshot' };
  const storage = await storageOf({ snapshotDir, managerAutosave });
  await storage.createNamespace('app');
  expect(readdirSync(snapshotDir)).toEqual([]);
  vi.advanceTimersByTime(1_000);
  await storage.stopManagerAutosave();
  expect(readdirSync(snapshotDir)).toEqual(['full.snapshot']);
});

test('2: a save that failed left half a file; here the old one stays until the new one is whole', async () => {
  const snapshotDir = freshDirectory();
  const storage = await storageOf({ snapshotDir });
  const app = await storage.createNamespace('app');
  await app.set('k', 'v');
  await storage.saveAll('full.snapshot');
  const before = readFileSync(`${snapshotDir}/full.snapshot`);
  await app.set('k', 'other');
  const clock = vi.spyOn(Date, 'now').mockReturnValue(-1); // no time that a snapshot can have
  await expect(storage.saveAll('full.snapshot')).rejects.toMatchObject({ code: 'NAMESPACES_SAVE_FAILED' });
  clock.mockRestore();
  expect(readFileSync(`${snapshotDir}/full.snapshot`)).toEqual(before);
  expect(readdirSync(snapshotDir)).toEqual(['full.snapshot']);
});

test('3: everything since the last save was lost; here nothing is', async () => {
  const dataDir = freshDirectory();
  const first = await StorageManager.open({ dataDir });
  const app = await first.createNamespace('app', { shardCount: 2, maxKeys: 5 });
  await app.set('k', 'v');
  await app.resizeShards(3);
  const late = app.set('late', 'v');
  await first.close();
  await late;
  const second = await StorageManager.open({ dataDir });
  expect(text(await second.namespace('app').get('k'))).toBe('v');
  expect(second.namespace('app').config).toEqual({ maxKeys: 5, maxValueSize: 0, shardCount: 3 });
  expect(await second.namespace('app').stats()).toEqual({ keyCount: 2, totalSize: 2 });
  await second.close();
});

test('4: success was reported as failure', async () => {
  const app = await (await storageOf()).createNamespace('app');
  expect((await app.setMultiple([['a', '1']], 'bestEffort')).isSuccess).toBe(true);
  expect((await app.getMultiple(['a', 'b'], 'bestEffort')).isSuccess).toBe(false);
});

test('5: a batch could exceed the number of keys', async () => {
  const app = await (await storageOf()).createNamespace('app', { maxKeys: 2 });
  const entries = ['a', 'b', 'a', 'c'].map((key) => [key, key] as const);
  const { data, errors } = await app.setMultiple(entries, 'bestEffort');
  expect(data?.map(([key]) => key)).toEqual(['a', 'b', 'a']);
  expect(errors).toMatchObject([{ key: 'c', index: 3, operation: 'set' }]);
  expect((await app.stats()).keyCount).toBe(2);
});

test('6: a key that was named twice spoilt the total size', async () => {
  const app = await (await storageOf()).createNamespace('app');
  const result = await app.setMultiple(
    [
      ['k', 'x'.repeat(10)],
      ['k', 'x'.repeat(100)],
    ],
    'allOrNothing',
  );
  expect(result.data?.map(([, before]) => before?.length)).toEqual([undefined, 10]);
  expect(await app.stats()).toEqual({ keyCount: 1, totalSize: 100 });
  await app.delete('k');
  expect(await app.stats()).toEqual({ keyCount: 0, totalSize: 0 });
});

test('7: reads and snapshots showed parts of batches', async () => {
  const storage = await storageOf({ snapshotDir: freshDirectory() });
  const app = await storage.createNamespace('app', { shardCount: 4 });
  const keys = numbered(8);
  await app.setMultiple(
    keys.map((key) => [key, 'start']),
    'allOrNothing',
  );
  const writing = (async () => {
    for (let round = 0; round < 50; round += 1) {
      await app.setMultiple(
        keys.map((key) => [key, String(round)]),
        'allOrNothing',
      );
    }
  })();
  for (let round = 0; round < 50; round += 1) {
    const { data } = await app.getMultiple(keys, 'allOrNothing');
    expect(new Set(data?.map(([, value]) => text(value))).size).toBe(1);
    if (round % 10 !== 0) continue;
    await storage.saveNamespace('app', 'app.snapshot');
    await storage.loadNamespace('app.snapshot', 'copy');
    const copy = await storage.namespace('copy').getMultiple(keys, 'allOrNothing');
    expect(new Set(copy.data?.map(([, value]) => text(value))).size).toBe(1);
    await storage.deleteNamespace('copy');
  }
  await writing;
});

test('8, 9: while shards were added, keys were missing and writes got lost', async () => {
  const app = await (await storageOf()).createNamespace('app', { shardCount: 2 });
  await fill(app, 2_000);
  let isOver = false;
  const resizing = app.resizeShards(6).finally(() => (isOver = true));
  let rounds = 0;
  for (; !isOver; rounds += 1) {
    const key = `key ${(rounds * 37) % 2_000}`;
    expect(await app.exists(key)).toBe(true);
    expect(await app.update(key, `changed ${key}`)).toBeDefined();
    await realTime.nextTurn();
  }
  await resizing;
  expect(rounds).toBeGreaterThan(0);
  expect((await app.listKeys()).length).toBe(2_000);
  for (let round = 0; round < Math.min(rounds, 2_000); round += 1) {
    const key = `key ${(round * 37) % 2_000}`;
    expect(text(await app.get(key))).toBe(`changed ${key}`);
  }
  await expect(app.resizeShards(6)).rejects.toThrow('must be greater than current shard count');
});

test('10: an autosave that was added twice could not be stopped', async () => {
  const snapshotDir = freshDirectory();
  fakeIntervals();
  const storage = await storageOf({ snapshotDir });
  await storage.createNamespace('app');
  const task = { namespaceName: 'app', intervalMs: 1_000, filenamePattern: '{ns}.snapshot' };
  await Promise.all([storage.addNamespaceAutosaveTask(task), storage.addNamespaceAutosaveTask(task)]);
  await storage.stopNamespaceAutosave('app');
  vi.advanceTimersByTime(10_000);
  expect(vi.getTimerCount()).toBe(0);
  expect(storage.listRunningAutosaveTasks().namespaces).toEqual({});
  await expect(storage.stopNamespaceAutosave('app')).rejects.toMatchObject({
    code: 'NAMESPACES_AUTOSAVE_NOT_FOUND',
  });
});

test.for(['../escaped', '/tmp/escaped', 'a/b', 'a\\b', '..', '.', '', '.hidden', 'nul', 'a\0b'])(
  '11: the file name %j led out of the folder',
  async (name) => {
    const storage = await storageOf({ snapshotDir: freshDirectory() });
    await storage.createNamespace('../up');
    await expect(storage.saveAll(name)).rejects.toMatchObject({ code: 'VALIDATION_RANGE' });
    await expect(storage.loadNamespace(name)).rejects.toMatchObject({ code: 'VALIDATION_RANGE' });
    const autosave = { namespaceName: '../up', intervalMs: 1_000, filenamePattern: `${name}/{ns}` };
    await expect(storage.addNamespaceAutosaveTask(autosave)).rejects.toMatchObject({
      code: 'VALIDATION_RANGE',
    });
  },
);

test('12: a damaged snapshot was believed', async () => {
  const snapshotDir = freshDirectory();
  const storage = await storageOf({ snapshotDir });
  await fill(await storage.createNamespace('app'), 3_000);
  await storage.saveNamespace('app', 'whole');
  const whole = readFileSync(`${snapshotDir}/whole`);
  const damage = { code: 'NAMESPACES_SNAPSHOT_DAMAGED' };
  for (const length of [0, 10, 100, whole.length - 1]) {
    writeFileSync(`${snapshotDir}/cut`, whole);
    truncateSync(`${snapshotDir}/cut`, length);
    await expect(storage.loadNamespace('cut', 'copy'), String(length)).rejects.toMatchObject(damage);
  }
  const flipped = Uint8Array.from(whole);
  flipped[whole.length - 200]! ^= 1;
  writeFileSync(`${snapshotDir}/flipped`, flipped);
  await expect(storage.loadNamespace('flipped', 'copy')).rejects.toMatchObject(damage);
  writeFileSync(`${snapshotDir}/other`, '{"another": "file"}'.repeat(20));
  await expect(storage.loadNamespace('other', 'copy')).rejects.toMatchObject(damage);
  await expect(storage.loadNamespace('none')).rejects.toMatchObject({
    code: 'NAMESPACES_SNAPSHOT_NOT_FOUND',
  });
  expect(storage.listNamespaces()).toEqual(['app']);
  expect(await storage.loadNamespace('whole', 'copy')).toBe('copy');
  expect(await storage.namespace('copy').stats()).toEqual(await storage.namespace('app').stats());
});

test('13: writers at the same time could exceed the number of keys', async () => {
  const app = await (await storageOf()).createNamespace('app', { maxKeys: 50, shardCount: 4 });
  const results = await Promise.allSettled([
    ...numbered(80).map((key) => app.set(key, 'v')),
    ...numbered(80).map((key) => app.set(key, 'w')),
  ]);
  const kept = new Set((await app.listKeys()).map((key) => text(key)));
  expect(kept.size).toBe(50);
  expect((await app.stats()).keyCount).toBe(50);
  // Every refused writer had a new key, for which there was no capacity.
  for (const [index, { status }] of results.entries()) {
    expect(status, `key ${index % 80}`).toBe(kept.has(`key ${index % 80}`) ? 'fulfilled' : 'rejected');
  }
});

test('14: there was no way to read keys in order', async () => {
  const app = await (await storageOf()).createNamespace('app');
  await fill(app, 20);
  expect((await app.listKeys()).map((key) => text(key))).toEqual(numbered(20).toSorted());
});

test('15: all or nothing was slower the more shards there were, and others waited for it', async () => {
  const app = await (await storageOf()).createNamespace('app', { shardCount: 8 });
  const entries = numbered(100).map((key) => [key, 'v'] as const);
  const batches = Array.from({ length: 20 }, () => app.setMultiple(entries, 'allOrNothing'));
  const alone = app.get('key 1');
  await Promise.race([
    alone,
    Promise.all(batches).then(() => Promise.reject(new Error('a read has waited'))),
  ]);
  expect((await Promise.all(batches)).every(({ isSuccess }) => isSuccess)).toBe(true);
});

test('16: results were in another order, a delete was called otherwise, and failed saves were not to be seen', async () => {
  const snapshotDir = freshDirectory();
  fakeIntervals();
  const storage = await storageOf({ snapshotDir });
  const app = await storage.createNamespace('app', { shardCount: 4 });
  await fill(app, 20);
  const keys = numbered(20).toReversed();
  const { data } = await app.getMultiple(keys, 'allOrNothing');
  expect(data?.map(([key]) => key)).toEqual(keys);
  const gone = await app.deleteMultiple(['key 3', 'no', 'key 3'], 'allOrNothing');
  expect(gone).toMatchObject({ data: undefined, totalProcessed: 3 });
  expect(gone.errors?.map(({ operation, index }) => [operation, index])).toEqual([
    ['delete', 1],
    ['delete', 2],
  ]);
  expect(await app.exists('key 3')).toBe(true);
  const state = async () => {
    vi.advanceTimersByTime(1_000);
    await until(() => {
      const { savedAt, failure } = storage.listRunningAutosaveTasks().namespaces['app']!;
      return (savedAt ?? failure) !== undefined;
    });
    return storage.listRunningAutosaveTasks().namespaces['app']!;
  };
  const task = { namespaceName: 'app', intervalMs: 1_000 };
  await storage.addNamespaceAutosaveTask({ ...task, filenamePattern: 'app' });
  expect((await state()).savedAt).toBeGreaterThan(0);
  mkdirSync(`${snapshotDir}/taken`);
  await storage.addNamespaceAutosaveTask({ ...task, filenamePattern: 'taken' });
  expect((await state()).failure).toMatchObject({ code: 'NAMESPACES_SAVE_FAILED' });
});
