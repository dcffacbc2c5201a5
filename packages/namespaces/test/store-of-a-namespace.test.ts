/** Proves that a namespace as a store keeps its limits exactly, counts what it changes, and has versions and conditions. */
import { expect, test } from 'vitest';

import { storageOf, text } from './storage-of.ts';

test('limits hold for every way to write, however many write at the same time', async () => {
  const storage = await storageOf();
  const namespace = await storage.createNamespace('app', { maxKeys: 10, maxValueSize: 5 });
  const { store } = namespace;
  const outcomes = await Promise.allSettled(
    Array.from({ length: 30 }, (_, index) =>
      index % 2 === 0 ? store.put(`${index}`, 'x') : namespace.set(`${index}`, 'x'),
    ),
  );
  expect(outcomes.filter(({ status }) => status === 'fulfilled')).toHaveLength(10);
  expect(await namespace.stats()).toEqual({ keyCount: 10, totalSize: 10 });
  await expect(store.put('new', 'x')).rejects.toMatchObject({ code: 'NAMESPACES_FULL' });
  // It would add no key.
  expect(await store.put('new', 'x', { ifPresent: true })).toBe('conflict');
  const [first = ''] = await store.keys().toArray();
  await store.put(first, 'long');
  expect(await namespace.stats()).toEqual({ keyCount: 10, totalSize: 13 });
  await expect(store.put(first, 'too long')).rejects.toMatchObject({ code: 'NAMESPACES_VALUE_TOO_LARGE' });
  expect(await store.clear()).toBe(10);
  expect(await namespace.stats()).toEqual({ keyCount: 0, totalSize: 0 });
});

test('conditions are those of the caller', async () => {
  const storage = await storageOf();
  const { store } = await storage.createNamespace('app');
  const { versions } = await store.commit([{ type: 'set', key: 'a', value: '1', ifAbsent: true }]);
  expect(await store.put('a', '2', { ifVersion: versions[0]! + 1 })).toBe('conflict');
  expect(await store.put('a', '2', { ifVersion: versions[0] })).toBe('applied');
  const refused = await store.commit([{ type: 'set', key: 'b', value: '1' }], { conditions: [{ key: 'a' }] });
  expect(refused.applied).toBe(false);
  expect(await store.entries().toArray()).toHaveLength(1);
  expect(await Promise.all(Array.from({ length: 20 }, () => store.increment('n')))).toHaveLength(20);
  expect(text(await store.get('n'))).toBe('20');
});

test('a watch shows the changes of the namespace alone, until it is deleted', async () => {
  const storage = await storageOf();
  const app = await storage.createNamespace('app', { shardCount: 3 });
  const other = await storage.createNamespace('other', { shardCount: 3 });
  const watch = app.store.watch();
  await other.set('k', 'of the other');
  await app.set('k', 'v');
  await app.resizeShards(5);
  await app.setMultiple([['k', 'w']], 'allOrNothing');
  const seen = [await watch.next(), await watch.next()].map(({ value }) => value);
  expect(seen.map((change) => change?.type === 'set' && [text(change.key), text(change.value)])).toEqual([
    ['k', 'v'],
    ['k', 'w'],
  ]);
  const never = watch.next();
  await storage.deleteNamespace('app');
  expect((await never).done).toBe(true);
});

test('a watch with `expiry` reports an entry that has expired', async () => {
  const storage = await storageOf();
  const app = await storage.createNamespace('app');
  const watch = app.watch({ expiry: true });
  await app.store.put('session', '', { ttl: 20 });
  const seen: unknown[] = [];
  for await (const { type, key } of watch) {
    seen.push([type, text(key)]);
    if (type === 'expire') break;
  }
  expect(seen).toEqual([
    ['set', 'session'],
    ['expire', 'session'],
  ]);
});

test('system keys are refused: the limits would not count them', async () => {
  const storage = await storageOf();
  const namespace = await storage.createNamespace('app', { maxKeys: 1 });
  const record = { type: 'set', key: 'a', value: '1', system: 'package' } as const;
  await expect(namespace.store.commit([record])).rejects.toMatchObject({ code: 'ENGINE_UNSUPPORTED' });
  expect(await namespace.stats()).toEqual({ keyCount: 0, totalSize: 0 });
});
