/**
 * Proves that a tier over a prefixed view leaves the rest of the engine alone, and that one over shards keeps
 * every value through resizes.
 */
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';

import { prefixed, type KvStore, type SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { describe, expect, onTestFinished, test } from 'vitest';

import { TrialTier } from './trial-tier.ts';

const KEYS = Array.from({ length: 600 }, (_, index) => `key ${String(index).padStart(3, '0')}`);
const text = new TextDecoder();

function valueOf(key: string): string {
  return `value of ${key}`;
}

function newTrial(config?: StoreConfig): TrialTier {
  const trial = new TrialTier(config);
  onTestFinished(() => trial.close());
  return trial;
}

async function fill(store: KvStore, keys = KEYS): Promise<void> {
  await store.putMany(keys.map((key) => [key, valueOf(key)]));
}

async function expectAll(store: KvStore, keys = KEYS): Promise<void> {
  const entries = await store.entries().toArray();
  expect(entries.map((pair) => pair.map((bytes) => text.decode(bytes)))).toEqual(
    keys.map((key) => [key, valueOf(key)]),
  );
  expect((await store.getMany(keys)).map((value) => text.decode(value))).toEqual(keys.map(valueOf));
}

describe('over a prefixed view', () => {
  test('only its values move, and keep names keys of the view', async () => {
    const trial = newTrial();
    const { engine } = trial;
    await engine.putMany(['a', 'photos/1', 'photos/kept', 'photos0'].map((key) => [key, valueOf(key)]));
    await using store = await trial.open({ keep: ['kept'] }, prefixed(engine, 'photos/'));
    expect((await store.tier.migrate(0)).values).toBe(1);
    const outside = [...engine.heads()].filter(([, head]) => head.outside === true);
    expect(outside.map(([key]) => text.decode(key))).toEqual(['photos/1']);
    expect(text.decode(await store.get('1'))).toBe(valueOf('photos/1'));
    expect(await store.tier.fetchAll()).toBe(1);
    expect(engine.getString('photos/1')).toBe(valueOf('photos/1'));
  });

  test('reads still count when the tier of another view closes', async () => {
    const trial = newTrial();
    const other = await trial.open({}, prefixed(trial.engine, 'other/'));
    await using store = await trial.open({ migrationAgeMs: 60_000 }, prefixed(trial.engine, 'own/'));
    await other.close();
    await store.putMany(['read', 'unread'].map((key) => [key, valueOf(key)]));
    trial.now += 2 * 86_400_000;
    await store.tier.migrate(Number.POSITIVE_INFINITY);
    await store.get('read');
    await store.tier.migrate();
    const isOutside = (key: string): boolean => trial.engine.getHeld(`own/${key}`)?.outside === true;
    expect([isOutside('read'), isOutside('unread')]).toEqual([false, true]);
  });
});

describe('over shards', () => {
  test('keys move with their pointers, without a request, and keep versions and expiry times', async () => {
    const trial = newTrial();
    const shards = await trial.shards(2);
    await using store = await trial.open({ returnAtRead: 0, migrationAgeMs: 0 }, shards);
    await fill(store);
    await store.put(KEYS[7]!, valueOf(KEYS[7]!), { ttl: 3_600_000 });
    const before = await store.fullEntries().toArray();
    expect((await store.tier.migrate(0)).values).toBe(KEYS.length);
    await shards.resize(5);
    expect(store.tier.requests).toBe(0);
    expect(await store.fullEntries().toArray()).toEqual(before);
    // Keys come back to shards that remember their deletion.
    for (const count of [1, 3]) await shards.resize(count);
    await expectAll(store);
    expect(await store.tier.verify()).toMatchObject({ values: KEYS.length, damages: [] });
  });

  test('a watch shows neither kind of move', async () => {
    const trial = newTrial();
    const shards = await trial.shards(1);
    await using store = await trial.open({}, shards);
    await fill(store);
    const changes = store.watch()[Symbol.asyncIterator]();
    await store.tier.migrate(0);
    await shards.resize(3);
    await store.put('last', 'x');
    const { value } = await changes.next();
    await changes.return?.();
    expect(value).toMatchObject({ type: 'set', key: new TextEncoder().encode('last') });
  });

  test('garbage collection beside resizes removes no object that is in use', async () => {
    const trial = newTrial();
    const shards = await trial.shards(1);
    await using store = await trial.open({ keepGarbageMs: 0, objectBytes: 1000, returnAtRead: 0 }, shards);
    await fill(store);
    await store.tier.migrate(0);
    let isResized = false;
    const resizes = (async (): Promise<void> => {
      for (const count of [4, 2, 5, 1]) await shards.resize(count);
    })().finally(() => (isResized = true));
    for (;;) {
      expect((await store.tier.collectGarbage()).objectsRemoved).toBe(0);
      if (isResized) break;
      await setImmediate();
    }
    await resizes;
    await expectAll(store);
  });

  test('fetchAll beside a resize leaves no value offloaded', async () => {
    const trial = newTrial();
    const shards = await trial.shards(4);
    await using store = await trial.open({}, shards);
    await fill(store);
    await store.tier.migrate(0);
    // The resize runs to its end between reading the first values and writing them back.
    const read = trial.objects.read.bind(trial.objects);
    trial.objects.read = async (...words) => {
      await shards.resize(1);
      return read(...words);
    };
    await store.tier.fetchAll();
    await expectAll(shards);
  });

  test.for([0, 1])('a crash that undoes the moves of shard %i loses no pointer', async (lost) => {
    // No shard syncs while they move: a crash cannot undo what is durable.
    const trial = newTrial({ fsyncIntervalMs: 60_000 });
    const shards = await trial.shards(1, 'live');
    await using store = await trial.open({ returnAtRead: 0 }, shards);
    const keys = KEYS.slice(0, 40);
    await fill(store, keys);
    await store.tier.migrate(0);
    const at = (path: string): string => join(trial.directory, path);
    const resized = shards.resize(2);
    while (shards.shardCount < 2) await Promise.race([setImmediate(), resized]);
    cpSync(at('live'), at('old'), { recursive: true });
    // A commit moves its keys first. The event loop gets no turn up to the second copy, so the resize does
    // not continue.
    await store.commit([], { conditions: keys.map((key) => ({ key })), durability: 'memory' });
    for (const shard of shards.shards) (shard as SingleNodeEngine).commitSync([], { durability: 'disk' });
    expect(await shards.shards[1]!.count()).toBeGreaterThan(10);
    cpSync(at('live'), at('torn'), { recursive: true });
    await resized;
    rmSync(at(`torn/${lost}`), { recursive: true });
    cpSync(at(`old/${lost}`), at(`torn/${lost}`), { recursive: true });
    const found = await trial.shards(2, 'torn');
    await using again = await trial.open({ returnAtRead: 0 }, found);
    await expectAll(again, keys);
    await found.resize(2);
    await expectAll(again, keys);
  });
});

test('another store is refused, with what would work', async () => {
  const trial = newTrial();
  await using store = await trial.open();
  for (const below of [store, trial.engine.system('records'), {} as KvStore]) {
    await expect(trial.open({}, below)).rejects.toMatchObject({
      code: 'VALIDATION_TYPE',
      message: expect.stringContaining('an open engine, a prefixed view of one, a sharded store'),
    });
  }
});
