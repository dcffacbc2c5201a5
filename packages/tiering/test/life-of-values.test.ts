/** Proves which values move and when, that objects go when nothing needs them, and that there is a way back. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

import { systemTime, until } from '@htkv/development/real-time';
import type { TieredStore } from '@htkv/tiering';
import { afterEach, beforeEach, expect, test } from 'vitest';

import { TrialTier } from './trial-tier.ts';

const HOUR = 3_600_000;

let trial: TrialTier;
let store: TieredStore;

beforeEach(async () => {
  trial = new TrialTier({ maxSegmentSize: 2 ** 20 });
  store = await trial.open({ valueBytesMin: 100, keepGarbageMs: 24 * HOUR, objectBytes: 20_000 });
});

afterEach(async () => {
  await store.close();
  await trial.close();
});

async function fill(prefix: string, count: number, bytes = 1000): Promise<void> {
  await store.putMany(Array.from({ length: count }, (_, key) => [`${prefix}${key}`, 'v'.repeat(bytes)]));
}

function outside(): string[] {
  const text = new TextDecoder();
  return trial.engine
    .heads()
    .toArray()
    .flatMap(([key, head]) => (head.outside === true ? [text.decode(key)] : []));
}

test('what was neither written nor read for a day moves, unless it is short, kept or about to expire', async () => {
  await fill('a', 3);
  await store.put('short', 'v');
  await store.put('auth/user', 'v'.repeat(1000));
  await store.put('expiring', 'v'.repeat(1000), { expiresAt: trial.now + 30 * HOUR });
  trial.now += 20 * HOUR;
  expect((await store.tier.migrate()).values).toBe(0);
  await store.get('a1');
  trial.now += 10 * HOUR;
  expect((await store.tier.migrate()).values).toBe(2);
  expect(outside()).toEqual(['a0', 'a2']);
  trial.now += 20 * HOUR;
  await store.tier.migrate();
  expect(outside()).toEqual(['a0', 'a1', 'a2']);
});

test('what another thread reads stays as well', async () => {
  const shared = new TrialTier({ workerThreads: 1 });
  const tiered = await shared.open();
  await tiered.putMany([
    ['read', 'v'.repeat(1000)],
    ['unread', 'v'.repeat(1000)],
  ]);
  shared.now += 20 * HOUR;
  await tiered.tier.migrate();
  const workerData = { handle: shared.engine.share(), key: 'read' };
  const thread = new Worker(new URL('reading-thread.ts', import.meta.url), { workerData });
  expect(await Promise.all([once(thread, 'message'), once(thread, 'exit')])).toEqual([['done'], [0]]);
  shared.now += 10 * HOUR;
  expect((await tiered.tier.migrate()).values).toBe(1);
  expect(shared.engine.getHeld('unread')?.outside).toBe(true);
  await tiered.close();
  await shared.close();
});

test('objects that nothing needs are removed after their time, and sparse ones are rewritten', async () => {
  await fill('a', 60);
  await store.tier.migrate(0);
  const written = trial.objectCount;
  expect(written).toBeGreaterThan(2);
  for (let key = 0; key < 60; key += 1) if (key % 6 !== 0) await store.delete(`a${key}`);
  const { objectsEmptied } = await store.tier.collectGarbage();
  expect(objectsEmptied).toBeGreaterThan(1);
  await store.tier.collectGarbage();
  trial.now += 23 * HOUR;
  expect((await store.tier.collectGarbage()).objectsRemoved).toBe(0);
  trial.now += 2 * HOUR;
  expect((await store.tier.collectGarbage()).objectsRemoved).toBe(written);
  expect(trial.objectCount).toBe(1);
  expect(await store.values().toArray()).toHaveLength(10);
  expect((await store.tier.verify()).damages).toEqual([]);
});

const isInBucket = (text: string): boolean =>
  [...trial.objects.objects.values()].some((bytes) => Buffer.from(bytes).includes(text));

test('a deleted value leaves the bucket within 90 days and the time for garbage, though its object is in use', async () => {
  await fill('a', 10);
  await store.put('a secret', 'hunter2'.repeat(20));
  await store.tier.migrate(0);
  await store.delete('a secret');
  const days: number[] = [];
  for (let day = 0; day < 95; day += 1, trial.now += 24 * HOUR) {
    await store.tier.collectGarbage();
    if (isInBucket('hunter2')) days.push(day);
  }
  expect([days.length, trial.objectCount]).toEqual([91, 1]);
  expect(await store.values().toArray()).toHaveLength(10);
});

test('erasing takes deleted and overwritten values out of the bucket now, and rewrites no other object', async () => {
  await fill('a', 10);
  await store.tier.migrate(0);
  await fill('b', 5);
  for (const key of ['deleted', 'overwritten']) await store.put(key, 'hunter2'.repeat(20));
  await store.tier.migrate(0);
  await store.delete('deleted');
  await store.put('overwritten', 'other');
  expect(await store.tier.erase()).toMatchObject({ objectsEmptied: 1, objectsRemoved: 1 });
  expect([isInBucket('hunter2'), isInBucket('deleted')]).toEqual([false, false]);
  expect(await store.tier.verify()).toEqual({ objects: 2, values: 15, damages: [] });
});

test('the figures of the last job are there for the next program, without a scan', async () => {
  await fill('a', 10);
  await store.tier.migrate(0);
  await store.delete('a0');
  await store.tier.collectGarbage();
  const { objectBytes } = await store.tier.status();
  await using next = await trial.open();
  const figures = { values: 9, valueBytes: 9_000, objects: 1, objectBytes, countedAt: trial.now };
  expect(next.tier.stats()).toMatchObject({ ...figures, lastSuccessAt: undefined });
});

test('a quick check finds missing and truncated objects and reads the values of no other', async () => {
  await fill('a', 60);
  await store.tier.migrate(0);
  const { objects } = trial.objects;
  const [missing, truncated] = [...objects.keys()].filter((name) => name !== 'owner');
  objects.delete(missing!);
  objects.set(truncated!, objects.get(truncated!)!.subarray(0, -1));
  const { bytesRead } = trial.objects;
  const { damages } = await store.tier.verify({ quick: true });
  expect(damages.flatMap((damage) => (damage as { keys?: unknown[] }).keys ?? [])).toHaveLength(19);
  expect([damages.length, trial.objects.bytesRead - bytesRead < 20_000]).toEqual([3, true]);
});

test('the small objects of many runs are merged, and the result is left alone', async () => {
  await store.close();
  store = await trial.open({ keepGarbageMs: 0 });
  let emptied = 0;
  for (let run = 0; run < 40; run += 1) {
    await fill(`run ${run} `, 1);
    await store.tier.migrate(0);
    emptied += (await store.tier.collectGarbage()).objectsEmptied;
  }
  expect([emptied, trial.objectCount]).toEqual([32, 2 + 8]);
  expect(await store.values().toArray()).toHaveLength(40);
});

test('an upload that a crash has cut short is removed with its object', async () => {
  trial.objects.fault = 'answers lost';
  await fill('a', 3);
  await store.close();
  store = await trial.open({ writeTimeoutMs: 50, readTimeoutMs: 50 });
  await expect(store.tier.migrate(0)).rejects.toThrow('no response');
  trial.objects.fault = undefined;
  await expect(store.tier.migrate(0)).resolves.toMatchObject({ values: 3 });
  trial.now += 25 * HOUR;
  await store.tier.collectGarbage();
  expect(trial.objectCount).toBe(1);
});

test('a store that is too large moves its oldest values, until it has space again', async () => {
  await store.close();
  store = await trial.open({ diskBytesMax: 1_000_000, objectBytes: 200_000 });
  for (let batch = 0; batch < 4; batch += 1) {
    trial.now = systemTime();
    await fill(`batch ${batch} `, 40, 10_000);
    // Records get their times from the clock of the system.
    const filledAt = systemTime();
    await until(() => systemTime() >= filledAt + 20);
  }
  trial.now = systemTime();
  expect(trial.engine.stats().logBytes).toBeGreaterThan(1_000_000);
  await store.tier.migrate();
  const moved = outside();
  expect(moved.length).toBeGreaterThan(60);
  expect(moved.some((key) => key.startsWith('batch 3'))).toBe(false);
  expect(trial.engine.stats().logBytes).toBeLessThan(1_000_000);
});

test('everything comes back, and the object store is empty in the end', async () => {
  await fill('a', 40);
  await store.put('large', 'v'.repeat(300_000));
  const before = trial.engine.fullEntries().toArray();
  await store.tier.migrate(0);
  expect(outside()).toHaveLength(41);
  expect(await store.fullEntries().toArray()).toEqual(before);
  expect(await store.tier.fetchAll()).toBe(41);
  await trial.engine.runCompactionNow({ whole: true });
  expect(trial.engine.stats().hasValuesOutside).toBe(false);
  expect(trial.engine.fullEntries().toArray()).toEqual(before);
  await store.tier.collectGarbage();
  trial.now += 25 * HOUR;
  await store.tier.collectGarbage();
  expect(trial.objectCount).toBe(0);
});

test('a retired tier leaves a store that uses no feature of it, and can be begun again', async () => {
  await fill('old', 30);
  await store.tier.migrate(0);
  await store.clear({ prefix: 'old' });
  await fill('key', 30);
  await store.tier.migrate(0);
  for (const hours of [0, 25]) {
    trial.now += hours * HOUR;
    await store.tier.collectGarbage();
  }
  const { objectCount } = trial;
  expect(await store.tier.retire()).toBe(30);
  await trial.engine.runCompactionNow({ whole: true });
  expect(trial.engine.stats()).toMatchObject({ hasValuesOutside: false, hasSystemKeys: false });
  expect(trial.engine.values().toArray()).toHaveLength(30);
  expect(trial.objects.objects.size).toBe(objectCount);
  expect((await store.tier.migrate(0)).values).toBe(30);
});

test('retiring leaves the claim of another store', async () => {
  await fill('key', 1);
  await store.tier.migrate(0);
  trial.objects.objects.set('owner', new TextEncoder().encode('another store'));
  await store.tier.retire();
  expect(trial.objects.objects.has('owner')).toBe(true);
});
