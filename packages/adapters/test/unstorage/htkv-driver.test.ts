/** Proves that the driver does what the documentation of unstorage says, through a storage that has it mounted. */
import { symlinkSync } from 'node:fs';
import { relative } from 'node:path';

import { stallWatches } from '@htkv/development/failing-watches';
import { systemTime } from '@htkv/development/real-time';
import byDefault, { htkvDriver } from '@htkv/adapters/unstorage';
import { SingleNodeEngine } from '@htkv/engine';
import { createStorage, prefixStorage, restoreSnapshot, snapshot, type StorageValue } from 'unstorage';
import { has } from '@htkv/development/platform';
import { afterAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';

import { freshDirectory, smallEngine } from '../fresh-engine.ts';

const engine = smallEngine(freshDirectory());
afterAll(() => engine.close());
beforeEach(() => engine.clearSync());

const storage = createStorage({ driver: htkvDriver({ store: engine }) });

test('items are values of JSON', async () => {
  expect(await storage.getItem('absent')).toBeNull();
  expect(await storage.hasItem('absent')).toBe(false);
  const items = { 'a:text': 'text', 'a:number': 0, 'a:flag': false, 'b/list': [1, { two: 2 }] };
  for (const [key, value] of Object.entries(items)) {
    await storage.setItem(key, value);
    expect(await storage.getItem(key)).toEqual(value);
    expect(await storage.hasItem(key)).toBe(true);
  }
  await storage.removeItem('a:text');
  expect(await storage.getItem('a:text')).toBeNull();
  expect(engine.getString('b:list')).toBe('[1,{"two":2}]');
});

test.for(['ENGINE_SEQUENCE_COMPACTED', 'STORAGE_IO'])('a watch that fails with %s warns', async (code) => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const fail = stallWatches(engine, code);
  const keys: string[] = [];
  await storage.watch((_, key) => keys.push(key));
  onTestFinished(() => storage.unwatch());
  void fail();
  await expect.poll(() => warn.mock.calls).toEqual([[expect.any(String), { code }]]);
  await engine.put('later', '1');
  await expect.poll(() => keys).toEqual(code === 'STORAGE_IO' ? [] : ['later']);
});

test('several items at once', async () => {
  const items: { key: string; value: StorageValue }[] = [
    { key: 'a:1', value: 'one' },
    { key: 'a:2', value: { two: 2 } },
  ];
  await storage.setItems(items);
  expect(await storage.getItems(['a:2', { key: 'a:1' }, 'a:3'])).toEqual([
    items[1],
    items[0],
    { key: 'a:3', value: null },
  ]);
});

test.for([
  ['Uint8Array', new Uint8Array([0, 255, 1])],
  ['ArrayBuffer', new Uint8Array([0, 255, 1]).buffer],
  ['DataView', new DataView(new Uint8Array([9, 0, 255, 1, 9]).buffer, 1, 3)],
] as const)('raw items are bytes: %s', async ([, value]) => {
  await storage.setItemRaw('raw.bin', value);
  expect(await storage.getItemRaw('raw.bin')).toEqual(new Uint8Array([0, 255, 1]));
});

test('a raw item can be text, and nothing else', async () => {
  await storage.setItemRaw('text', 'täxt');
  expect(await storage.getItem('text')).toBe('täxt');
  expect(await storage.getItemRaw('absent')).toBeNull();
  await expect(storage.setItemRaw('object', { a: 1 })).rejects.toMatchObject({ code: 'VALIDATION_TYPE' });
  expect(await storage.getKeys()).toEqual(['text']);
});

test('keys below a base and down to a depth', async () => {
  const keys = ['a', 'a:b', 'a:b:c', 'ab', 'd:e'];
  await storage.setItems(keys.map((key) => ({ key, value: key })));
  expect(await storage.getKeys()).toEqual(keys);
  expect(await storage.getKeys('a')).toEqual(['a:b', 'a:b:c']);
  expect(await storage.getKeys('', { maxDepth: 0 })).toEqual(['a', 'ab']);
  expect(await storage.getKeys('', { maxDepth: 1 })).toEqual(['a', 'a:b', 'ab', 'd:e']);
  await storage.getMount().driver.clear?.('a:', {});
  expect(await storage.getKeys()).toEqual(['a', 'ab', 'd:e']);
  await storage.clear();
  expect(engine.size).toBe(0);
});

test('metadata: what the store knows, and what callers add', async () => {
  const before = systemTime();
  await storage.setItem('item', 'four', { ttl: 60 });
  await storage.setMeta('item', { author: 'Ada' });
  const { mtime, size, ttl, ...others } = await storage.getMeta('item');
  expect(mtime!.getTime()).toBeGreaterThanOrEqual(before);
  expect(size).toBe(4);
  expect(ttl).toBeGreaterThan(50);
  expect(ttl).toBeLessThanOrEqual(60);
  expect(others).toEqual({ author: 'Ada' });
  expect(await storage.getKeys()).toEqual(['item']);
  expect(await storage.getMeta('absent')).toEqual({});
});

test('items expire after their ttl, or that of the driver, in seconds', async () => {
  const cache = createStorage({ driver: htkvDriver({ store: engine, ttl: 100 }) });
  const before = systemTime();
  await cache.setItem('a', 1);
  await cache.setItem('b', 1, { ttl: 200 });
  await cache.setItem('c', 1, { ttl: 0 });
  await cache.setItems([{ key: 'd', value: 1, options: { ttl: 300 } }], { ttl: 200 });
  await cache.setItem('e', 1, { ttl: Number.POSITIVE_INFINITY });
  const seconds = engine
    .fullEntries()
    .toArray()
    .map(([, { expiresAt }]) => expiresAt && Math.floor((expiresAt - before) / 100_000));
  expect(seconds).toEqual([1, 2, undefined, 3, undefined]);
});

test('a mounted driver, a prefix and a snapshot', async () => {
  const root = createStorage().mount('htkv', htkvDriver({ store: engine }));
  const users = prefixStorage(root, 'htkv:users');
  await users.setItem('ada', 36);
  expect(engine.getString('users:ada')).toBe('36');
  const saved = await snapshot(root, 'htkv');
  expect(saved).toEqual({ 'users:ada': 36 });
  await root.clear();
  expect(engine.size).toBe(0);
  await restoreSnapshot(root, saved, 'htkv');
  expect(await users.getItem('ada')).toBe(36);
  await root.unmount('htkv');
  expect(engine.size).toBe(1);
});

test('a watch reports the changes of every writer', async () => {
  const changes: string[] = [];
  const { promise, resolve } = Promise.withResolvers<void>();
  const unwatch = await storage.watch((event, key) => {
    if (changes.push(`${event} ${key}`) === 3) resolve();
  });
  await storage.setItem('a:b', 1);
  engine.putSync('c', '2');
  await storage.removeItem('a:b');
  await engine.flush();
  await promise;
  await unwatch();
  await storage.setItem('unseen', 1);
  expect(changes).toEqual(['update a:b', 'update c', 'remove a:b']);
});

test('disposing leaves the store open, and an argument that is not a store is refused', async () => {
  await createStorage({ driver: htkvDriver({ store: engine }) }).dispose();
  expect(engine.size).toBe(0);
  expect(() => htkvDriver({ store: new Map() as never })).toThrow('either store (an open store) or dataDir');
});

test.for(['app:cache', 'app/cache/'])('with the base %j, no call reaches another key', async (base) => {
  engine.putManySync(['a', 'app:cache', 'app:caches:a'].map((key) => [key, '1'] as const));
  const cache = createStorage({ driver: htkvDriver({ store: engine, base }) });
  expect(await cache.hasItem('a')).toBe(false);
  await cache.setItem('a', 2);
  expect([await cache.getKeys('', { maxDepth: 0 }), engine.getString('app:cache:a')]).toEqual([['a'], '2']);
  await cache.clear();
  expect(engine.size).toBe(3);
});

test('disposing ends the watches', async () => {
  const watch = vi.spyOn(engine, 'watch');
  onTestFinished(() => watch.mockRestore());
  const disposed = createStorage({ driver: htkvDriver({ store: engine }) });
  await disposed.watch(() => {});
  const end = vi.spyOn(watch.mock.results[0]!.value as AsyncGenerator, 'return');
  await disposed.dispose();
  expect(end).toHaveBeenCalledOnce();
});

const dataDir = freshDirectory();

test('mounts as Nitro makes them share a directory, and hold it from their first use until they are disposed', async () => {
  const warn = vi.spyOn(process, 'emitWarning');
  onTestFinished(() => warn.mockRestore());
  const root = createStorage();
  for (const base of ['db', 'cache']) {
    const configured = { driver: 'hightower-kv/adapters/unstorage', dataDir, base };
    root.mount(base, byDefault(configured));
  }
  const heard = Promise.withResolvers<string>();
  await root.watch((_, key) => heard.resolve(key));

  const holder = smallEngine(dataDir);
  await expect(root.getItem('db:a')).rejects.toMatchObject({
    code: 'STORAGE_LOCKED',
    remedy: expect.stringContaining('store option'),
  });
  await holder.close();

  await Promise.all([root.setItem('db:a', 1), root.setItem('cache:a', 2, { ttl: 60 })]);
  expect(await heard.promise).toBe('db:a');
  await root.getMeta('cache:a', { nativeOnly: true });
  await root.removeItem('cache:b', { removeMeta: true });
  await root.unmount('cache');
  expect(await root.getItem('db:a')).toBe(1);
  await root.dispose();

  await using after = await SingleNodeEngine.open({ dataDir, workerThreads: 0 });
  expect([after.getString('db:a'), after.getString('cache:a')]).toEqual(['1', '2']);
  expect(warn).not.toHaveBeenCalled();
});

const parent = freshDirectory();

test.runIf(has('symbolic links'))(
  'drivers share a directory however they spell it, even before it exists',
  async () => {
    symlinkSync(parent, `${parent}/link`, 'junction');
    const path = `${parent}/new/kv`;
    const spellings = [
      path,
      `${path}/`,
      relative('.', path),
      `./${relative('.', path)}`,
      `${parent}/link/new/kv`,
    ];
    const drivers = spellings.map((each) => htkvDriver({ dataDir: each }));
    const engines = await Promise.all(drivers.map((driver) => driver.getInstance()));
    for (const driver of drivers) await driver.dispose?.();
    expect(new Set(engines).size).toBe(1);
  },
);

test('options that protect data, and that the driver does not have, are refused', () => {
  for (const options of [
    { readOnly: true },
    { noClear: true },
    { prefix: 'a' },
    { dataDir: 'a' },
    { base: 1 },
  ]) {
    expect(() => htkvDriver({ store: engine, ...(options as object) })).toThrow(TypeError);
  }
});

test('a ttl that ends beyond the safe integers never expires', async () => {
  await storage.setItem('kept', 1, { ttl: Number.MAX_SAFE_INTEGER });
  expect(await storage.getItem('kept')).toBe(1);
});
