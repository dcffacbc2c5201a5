/** Proves that totals follow expiry times exactly, against a map, with a clock that the test moves. */
import { forSeeds, numberOf } from '@htkv/development/trials';
import { errorCode, SingleNodeEngine } from '@htkv/engine';
import { expect, onTestFinished, test } from 'vitest';

import { freshDirectory } from './fresh-directory.ts';
import { storageOf } from './storage-of.ts';

async function storageWithClock(shardCount: number) {
  const time = { now: 2e12 };
  const engine = {
    clock: () => time.now,
    memoryBudget: 2 ** 22,
    workerThreads: 0,
    durability: 'memory',
  } as const;
  const place = { dataDir: freshDirectory(), engine, snapshotDir: freshDirectory() };
  if (shardCount > 1) return { time, storage: await storageOf(place) };
  const store = await SingleNodeEngine.open({ ...engine, dataDir: place.dataDir });
  onTestFinished(() => store.close());
  return { time, storage: await storageOf({ store, snapshotDir: place.snapshotDir }) };
}

test.for([1, 3])(
  'with %i shards, an entry counts until it expires, also after a save',
  async (shardCount) => {
    const { time, storage } = await storageWithClock(shardCount);
    await forSeeds(`expiry in ${shardCount} shards`, 10, async (seed) => {
      let draws = 0;
      const below = (end: number): number => numberOf(`${seed} ${(draws += 1)}`) % end;
      let app = await storage.createNamespace('app', { maxKeys: 6, maxTotalSize: 30, shardCount });
      const model = new Map<string, { size: number; expiresAt: number }>();
      const totalOf = (): number => [...model.values()].reduce((sum, { size }) => sum + size, 0);
      for (let step = 1; step <= 300; step += 1) {
        time.now += below(3);
        for (const [key, { expiresAt }] of model) if (expiresAt <= time.now) model.delete(key);
        const [key, size, ttl] = [`k${below(10)}`, below(10), below(30) || undefined];
        const before = model.get(key);
        const fits = (before !== undefined || model.size < 6) && totalOf() - (before?.size ?? 0) + size <= 30;
        const value = 'v'.repeat(size);
        if (step % 5 === 0) {
          expect(await app.delete(key)).toBe(model.delete(key));
        } else if (step % 7 === 0 && before !== undefined && fits) {
          await app.update(key, value);
          before.size = size;
        } else {
          const write = step % 2 === 0 ? app.set(key, value, { ttl }) : app.store.put(key, value, { ttl });
          expect(await write.then(() => 'set', errorCode)).toBe(fits ? 'set' : 'NAMESPACES_FULL');
          if (fits) model.set(key, { size, expiresAt: time.now + (ttl ?? Number.POSITIVE_INFINITY) });
        }
        if (step === 150) {
          await storage.saveAll('all');
          app = storage.namespace(await storage.loadNamespace('all', 'app', { replace: true }));
        }
        if (step % 3 === 0) expect(await app.stats()).toEqual({ keyCount: model.size, totalSize: totalOf() });
      }
      await storage.deleteNamespace('app');
    });
  },
);

test('a media type belongs to the value that was set with it', async () => {
  const app = await (await storageOf()).createNamespace('app');
  await app.set('page', 'p', { contentType: 'text/css' });
  expect(await app.contentTypeOf('page')).toBe('text/css');
  await app.set('page', 'q');
  expect([await app.contentTypeOf('page'), await app.contentTypeOf('none')]).toEqual([undefined, undefined]);
});

test('bad options and limits are refused, and change nothing', async () => {
  const storage = await storageOf();
  const app = await storage.createNamespace('app', { shardCount: 1 });
  await app.set('k', 'three');
  const calls = [
    ...[{ ttl: -1 }, { ttl: '1' }, { ttl: 1, expiresAt: 1 }, { contentType: 'a\nb' }, { contentType: 1 }].map(
      (options) => app.set('k', 'v', options as object),
    ),
    ...[-1, 1.5, 4].map((maxTotalSize) => app.updateConfig({ maxTotalSize })),
    storage.updateConfig({ maxNamespaces: -1 }),
  ];
  for (const code of await Promise.all(calls.map((call) => call.catch(errorCode))))
    expect(code).toMatch(/^VALIDATION_/);
  expect(await app.getConfig()).toEqual({ maxKeys: 0, maxValueSize: 0, shardCount: 1 });
  expect((await app.getMultiple(['k'], 'bestEffort')).duration).toBeGreaterThan(0);
  expect(await app.stats()).toEqual({ keyCount: 1, totalSize: 5 });
  await storage.updateConfig({ maxNamespaces: 1 });
  expect(await storage.getConfig()).toEqual({ maxNamespaces: 1 });
  await expect(storage.createNamespace('more')).rejects.toMatchObject({ code: 'NAMESPACES_TOO_MANY' });
});
