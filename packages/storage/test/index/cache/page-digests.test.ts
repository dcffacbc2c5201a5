/** Proves that overwrites of records on disk need few reads, and leave the same store as overwrites that read. */
import { forSeeds } from '@htkv/development/trials';
import { checkStore, EVERY_KEY, type LogStore, type RecordWrite } from '@htkv/storage/internal';
import { MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { endBlindWrites } from '../../../src/index/cache/page-digests.ts';
import { collidingKeys } from '../../colliding-keys.ts';
import { DIRECTORY, openTrialStore } from '../../trial-store.ts';
import {
  BUDGET,
  COLD_KEYS,
  evictAll,
  keyOf,
  OPTIONS,
  PAGE_BYTES,
  runDying,
  scattered,
  set,
  template,
  textOf,
} from './cold-store.ts';

const between = (from: number, end: number): number[] =>
  Array.from({ length: end - from }, (_, index) => from + index);

/** Overwrites the keys, and returns how many of their records were read. */
function overwrite(store: LogStore, indices: readonly number[]): number {
  const before = store.stats().readCache.misses;
  for (const index of indices) store.apply([set(index, 2)]);
  return store.stats().readCache.misses - before;
}

function compact(store: LogStore): readonly Error[] {
  const pass = store.compactor.begin(true);
  while (pass.step());
  return pass.report.damages;
}

const newStore = (fileSystem = new MemoryFileSystem()): LogStore =>
  openTrialStore({ ...OPTIONS, orderedBytesMax: 2 ** 20, fileSystem });
const COLLIDING = collidingKeys(newStore(), 4);

test('overwrites read eight records of a page, and other threads none', () => {
  const shared = template.copy();
  const pages = Math.ceil((COLD_KEYS * 256) / PAGE_BYTES);
  expect(overwrite(shared.join().store, scattered(0, 500))).toBe(8 * pages);
  const { store } = shared.join();
  expect(overwrite(store, scattered(500, COLD_KEYS - 500))).toBe(0);
  const { size, segments, residentBytes } = store.stats();
  const garbage = segments.reduce((sum, { garbageBytes }) => sum + garbageBytes, 0);
  expect([size, garbage, residentBytes]).toEqual([COLD_KEYS + 40, COLD_KEYS * 256, BUDGET - PAGE_BYTES]);
});

test('a page of a mebibyte gets its digest after 32 reads', () => {
  const sizes = { memoryBudget: 8 * BUDGET, maxSegmentSize: 2 ** 22 };
  const store = openTrialStore({ ...OPTIONS, ...sizes, fileSystem: new MemoryFileSystem() });
  store.apply(between(0, 100).map((index) => set(index)));
  for (let index = 0; index < 400; index += 1) store.apply([set(1000 + index, 1, new Uint8Array(30_000))]);
  store.commit(true);
  expect([store.context.ring.pageBytes, overwrite(store, between(0, 100))]).toEqual([2 ** 20, 32]);
});

test('a new key does not replace another with the same hash', () => {
  const store = newStore();
  store.apply([
    ...COLLIDING.map(([key]) => ({ ...set(0), key: key! })),
    ...between(0, 20).map((index) => set(index)),
  ]);
  evictAll(store);
  expect(overwrite(store, between(0, 20))).toBe(8);
  store.apply(COLLIDING.map(([, key]) => ({ ...set(0, 2), key: key! })));
  for (const pair of COLLIDING) expect(pair.map((key) => store.read(key)?.version)).toEqual([1, 2]);
});

test('digests take at most three quarters of the ring, and are not replaced while they are in use', () => {
  const store = openTrialStore({ ...OPTIONS, indexBytesMax: 2 ** 23, fileSystem: new MemoryFileSystem() });
  const keys = 130_000;
  const small = (index: number): RecordWrite => set(100_000 + (index % keys), 1, Uint8Array.of(1));
  for (let index = 0; index < keys; index += 1) store.apply([small(index)]);
  for (let index = 0; index < 3000; index += 1) store.apply([small(index * 1237)]);
  const { ring } = store.context;
  const digests = (): Int32Array => ring.digests.filter((word) => word > 0);
  const before = digests();
  for (let index = 3000; index < 9000; index += 1) store.apply([small(index * 1237)]);
  expect([ring.digestFrames, digests()]).toEqual([5, before]);
});

test('digests do not displace a hot set that is being read', () => {
  const { store } = template.copy().join();
  const readHotSet = (): void => scattered(0, 2300).forEach((index) => void store.head(keyOf(index)));
  for (let round = 0; round < 12; round += 1) readHotSet();
  overwrite(store, scattered(2300, 100));
  const { ring } = store.context;
  expect([ring.copyFrames, ring.digestFrames]).toEqual([5, 0]);
  overwrite(store, scattered(2400, 1600));
  expect(ring.digestFrames).toBe(1);
});

test('records of every kind leave the same log and counts as when each is read', async () => {
  await forSeeds('blind writes', 10, (seed) => {
    const random = new SeededRandom(seed);
    const stores = [newStore(), newStore()] as const;
    endBlindWrites(stores[1].context.control);
    const odd = [0, 1, 255, 256, 257, 1000].map((length) => new Uint8Array(length));
    const keys = [...between(0, 500).map(keyOf), ...COLLIDING.flat(), ...odd];
    const writeOf = (version: number): RecordWrite => {
      const head = {
        key: random.pick(keys),
        version,
        timestamp: 0,
        ...(random.chance(0.05) && { system: true as const }),
      };
      if (random.chance(0.1)) return { type: 'delete', ...head };
      const value = new Uint8Array(random.chance(0.01) ? 40_000 : random.below(random.pick([2, 100, 1000])));
      return { type: 'set', ...head, value, expiresAt: random.chance(0.1) ? 1000 : undefined };
    };
    for (let round = 1; round <= 6; round += 1) {
      const batches = Array.from({ length: 200 }, () =>
        between(0, 1 + random.below(3)).map(() => writeOf(round)),
      );
      const [blind, reading] = stores.map((store) => {
        for (const batch of batches) store.apply(batch);
        evictAll(store);
        const { size, indexedKeys, valueBytes, segments } = store.stats();
        return [
          size,
          indexedKeys,
          valueBytes,
          segments,
          store.liveKeys(2000),
          store.liveKeys(0, true),
          keys.map((key) => store.head(key)),
        ];
      });
      expect(blind).toEqual(reading);
    }
    expect(stores.map((store) => store.context.ring.digests.some((word) => word > 0))).toEqual([true, false]);
  });
});

test('the digest of a removed segment is not used for the next one in its slot', () => {
  const shared = template.copy();
  const { store } = shared.join();
  overwrite(store, between(0, 1100));
  compact(store);
  store.commit(true);
  const { ring, index } = store.context;
  // A thread that has just attached takes the lowest free slot. Key 0 gets its old address, as a delete.
  const later = shared.join().store;
  later.withLock(() => later.log.seal());
  later.apply([{ type: 'delete', key: keyOf(0), version: 3, timestamp: 0 }]);
  later.withLock(() => later.log.seal());
  const address = index.find(keyOf(0), undefined);
  ring.forget(address, 1);
  expect(ring.holdsDigests(ring.digests[ring.pageOf(address)]! - 1)).toBe(true);
  expect([overwrite(later, [0]), later.stats().size]).toEqual([1, COLD_KEYS + 40]);
});

/** A store whose first page has a digest. */
function digested(): { store: LogStore; disk: MemoryFileSystem; damage: (text: string) => void } {
  const disk = new MemoryFileSystem();
  const store = newStore(disk);
  for (const index of between(0, 2000)) store.apply([set(index)]);
  evictAll(store);
  overwrite(store, between(0, 300));
  const { path } = store.stats().segments[0]!;
  return {
    store,
    disk,
    damage: (text) => disk.corrupt(path, Buffer.from(disk.bytesOf(path)).indexOf(text), 1),
  };
}

test('the scrubber and the offline check find damage that an overwrite did not see', () => {
  const { store, disk, damage } = digested();
  damage(textOf(400, 1));
  expect(overwrite(store, [400])).toBe(0);
  store.commit(true);
  const check = store.check();
  while (check.step());
  const offline = [...checkStore(disk.killed(), DIRECTORY)].flatMap((step) => step.findings);
  for (const findings of [check.report?.findings, offline])
    expect(findings).toContainEqual(expect.objectContaining({ path: store.stats().segments[0]!.path }));
});

test('compaction continues once the damaged record at which it stopped is overwritten', () => {
  const { store, damage } = digested();
  overwrite(store, between(500, 1000));
  damage(textOf(400, 1));
  expect(compact(store)).toHaveLength(1);
  overwrite(store, between(390, 401));
  expect([compact(store), store.stats().segments[0]!.segmentId > 1]).toEqual([[], true]);
});

test('the ordered index is built past a damaged record that is overwritten meanwhile', () => {
  const { store, damage } = digested();
  damage('key 00500');
  const { walk } = store.context;
  // The walk marks the live records before it visits the first.
  for (let visited = 0; visited === 0;) walk.visit({ segmentId: 0, offset: 0 }, 1, () => (visited += 1));
  expect(overwrite(store, [500])).toBe(0);
  expect(store.collectKeys(EVERY_KEY, false, Infinity)).toHaveLength(2040);
});

test('a thread may die at any instruction while it makes a digest', () => {
  for (let step = 1, hasDied = true; hasDied; step += 1) {
    const shared = template.copy();
    const { store } = shared.join();
    overwrite(store, between(0, 8));
    hasDied = runDying(shared, step, (dying) =>
      dying.withLock(() => dying.writing.writer.find(keyOf(8), undefined, true)),
    );
    expect(overwrite(store, between(8, 100))).toBeLessThanOrEqual(hasDied ? 8 : 0);
    const { size, segments } = store.stats();
    expect([size, segments[0]!.garbageBytes]).toEqual([COLD_KEYS + 40, 100 * 256]);
  }
});
