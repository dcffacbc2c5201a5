/** Proves which values move when space is short, that many reads hide no unused value, and that an idle job scans nothing. */
import { until } from '@htkv/development/real-time';
import { IS_FULL_SCALE } from '@htkv/development/trials';
import type { TieredStore, TierSettings } from '@htkv/tiering';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

import { TrialTier } from './trial-tier.ts';

const HOUR = 3_600_000;
const DAY = 24 * HOUR;
const VALUE = new Uint8Array(10_000);

let trial: TrialTier;
let store: TieredStore;

beforeEach(() => {
  trial = new TrialTier({ maxSegmentSize: 2 ** 20, memoryBudget: 2 ** 26, clock: () => trial?.now ?? 0 });
});

afterEach(async () => {
  await store.close();
  await trial.close();
});

async function open(settings: TierSettings = {}): Promise<void> {
  store = await trial.open({ valueBytesMin: 256, ...settings });
}

const keysOf = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, key) => `${prefix}${key}`);
const offloaded = (keys: readonly string[]): number => keys.filter((key) => store.coldHead(key)).length;

async function fill(prefix: string, count: number, ttl?: number): Promise<string[]> {
  for (const key of keysOf(prefix, count)) await store.put(key, VALUE, { durability: 'memory', ttl });
  return keysOf(prefix, count);
}

function bytesOnDisk(): number {
  const { logBytes, valueBytes } = trial.engine.stats();
  return logBytes + valueBytes;
}

test('values in use stay if moving the old ones has made space', async () => {
  await open({ diskBytesMax: 1e6 });
  const [old, hot] = [await fill('old', 200), await fill('hot', 30)];
  trial.now += 2 * DAY;
  await store.getMany(hot);
  await store.tier.migrate();
  expect([offloaded(old), offloaded(hot), bytesOnDisk() < 1e6]).toEqual([200, 0, true]);
});

test('garbage is compacted before anything moves', async () => {
  await open({ diskBytesMax: 1e6 });
  for (let round = 0; round < 3; round += 1) await fill('key', 50);
  expect((await store.tier.migrate()).values).toBe(0);
  expect(bytesOnDisk()).toBeLessThan(1e6);
});

test.for([
  ['read just now', undefined],
  ['about to expire', HOUR],
] as const)('values that are all %s move down to the low-water mark, and no further', async ([, ttl]) => {
  await open({ diskBytesMax: 1e6 });
  await store.getMany(await fill('key', 110, ttl));
  await store.tier.migrate();
  expect(bytesOnDisk()).toBeGreaterThan(780_000);
  expect(bytesOnDisk()).toBeLessThan(820_000);
  expect((await store.tier.migrate()).values).toBe(0);
});

test.for([DAY, Infinity])(
  'the least recently used go first, with a migration age of %d',
  async (migrationAgeMs) => {
    await open({ diskBytesMax: 1e6, migrationAgeMs });
    const groups = [await fill('a', 35), await fill('b', 30)];
    trial.now += 7 * HOUR;
    groups.push(await fill('c', 55));
    trial.now += 7 * HOUR;
    await store.getMany(groups[0]!);
    await store.tier.migrate();
    expect(groups.map(offloaded)).toEqual([
      0,
      30,
      expect.toSatisfy((count: number) => count > 0 && count < 15),
    ]);
  },
);

test('a device that was full counts as pressure once, although it takes writes again', async () => {
  await open();
  await fill('key', 100);
  const stats = trial.engine.stats.bind(trial.engine);
  vi.spyOn(trial.engine, 'stats').mockImplementation(() => ({
    ...stats(),
    space: { ...stats().space, timesFull: 1 },
  }));
  expect((await store.tier.migrate()).values).toBe(21);
  expect((await store.tier.migrate()).values).toBe(0);
});

test.runIf(IS_FULL_SCALE).for([
  ['short values', 0, 1_000],
  ['a third as many long ones as there are keys', 256, 930],
] as const)('reads of %s hide few unused values, in a store that has grown', async ([, bytes, least]) => {
  await open();
  const others = keysOf('other', 300_000);
  const read = bytes === 0 ? others : others.slice(0, 100_000);
  const [value, empty] = [new Uint8Array(bytes), new Uint8Array()];
  for (let first = 0; first < others.length; first += 1_000) {
    const group = others.slice(first, first + 1_000);
    trial.engine.putManySync(
      group.map((key) => [key, first < read.length ? value : empty]),
      { durability: 'memory' },
    );
  }
  const unused = keysOf('unused', 1_000);
  await store.putMany(unused.map((key) => [key, new Uint8Array(300)]));
  await store.tier.migrate();
  trial.now += 2 * DAY;
  await store.getMany(read);
  expect((await store.tier.migrate()).values).toBe(offloaded(unused));
  expect(offloaded(unused)).toBeGreaterThanOrEqual(least);
});

test.for([1, 2, 3, 5])('a value comes back at read %d', async (returnAtRead) => {
  await open({ returnAtRead });
  const [key] = await fill('key', 1);
  await store.tier.migrate(0);
  let reads = 0;
  for (; reads < 10 && store.coldHead(key!) !== undefined; reads += 1) await store.get(key!);
  expect(reads).toBe(returnAtRead);
});

test('a job scans only if something has changed, is due or has expired', async () => {
  await open({ returnAtRead: 1 });
  const scans = vi.spyOn(trial.engine, 'heads');
  const hasScanned = async (): Promise<boolean> => {
    scans.mockClear();
    await store.tier.migrate();
    await store.tier.collectGarbage();
    return scans.mock.calls.length > 0;
  };
  const [cold] = await fill('cold', 10);
  await fill('expiring', 1, 20 * DAY);
  await store.tier.migrate(0);
  const events: [string, () => unknown, number][] = [
    ['a write', () => fill('new', 1), 11],
    ['a due value', () => (trial.now += 2 * DAY), 12],
    [
      'a write with an old timestamp',
      () => store.submit({ type: 'set', key: 'old', value: VALUE, timestamp: 1 }),
      13,
    ],
    ['an expiry', () => (trial.now += 20 * DAY), 12],
    ['a return', () => store.get(cold!), 11],
  ];
  for (const [name, happen, values] of events) {
    await happen();
    expect([name, await hasScanned(), store.tier.stats().values]).toEqual([name, true, values]);
    trial.now += HOUR;
    expect([name, await hasScanned()]).toEqual([name, false]);
  }
});

test('beside writes, the periodic job scans eight times a day at most', async () => {
  await open({ intervalMs: 1 });
  await fill('cold', 1);
  await store.tier.migrate(0);
  const scans = vi.spyOn(trial.engine, 'heads');
  for (let run = 0; run < 72; run += 1) {
    trial.now += (2 * HOUR) / 3;
    await fill(`run ${run} `, 1);
    await until(() => store.tier.stats().lastSuccessAt === trial.now);
  }
  // Each scan of the 73 keys takes two calls at most, and there is one for old values and one for garbage.
  expect(scans.mock.calls.length).toBeLessThanOrEqual(2 * 8 * 2 * 2);
  expect(store.tier.stats().moved.values).toBeGreaterThan(30);
});
