/**
 * Proves that the read cache spares repeated reads of files, keeps what is read often through scans, and never returns
 * another record than the file has: not after a slot or a position was reused, or a thread died or was overtaken inside it.
 */
import { EVERY_KEY, type LogStore, type RecordWrite } from '@htkv/storage/internal';
import { MemoryFileSystem } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { COPY_PAGES } from '../../../src/segment/page-ring.ts';
import { Word } from '../../../src/threads/shared-memory.ts';
import { DyingThread } from '../../threads/dying-thread.ts';
import { openTrialStore } from '../../trial-store.ts';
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

const textIn = (store: LogStore, index: number): string | undefined =>
  store.view.text(keyOf(index), () => false);

/** Reads and checks the keys, and returns how many the cache did not have. */
function missesFor(store: LogStore, indices: readonly number[], version = 1): number {
  const before = store.stats().readCache.misses;
  expect(indices.map((index) => textIn(store, index))).toEqual(
    indices.map((index) => textOf(index, version)),
  );
  return store.stats().readCache.misses - before;
}

/** Reads keys until the cache has them. A record that finds no page, or loses its ghost, takes further reads. */
function cache(store: LogStore, indices: readonly number[]): void {
  for (let from = 0; from < indices.length; from += 10) {
    for (let round = 0; round < 8; round += 1) missesFor(store, indices.slice(from, from + 10));
  }
}

/** The next page of the cache takes the last serial number, or with `left` 0 has none. */
function skipSerials(store: LogStore, left: number): void {
  store.context.shared.words[Word.nextCopy] = (COPY_PAGES - 1 - left) << 16;
}

test('a record is read from its file twice, whichever thread reads it next', () => {
  const shared = template.copy();
  const [one, other] = [shared.join().store, shared.join().store];
  const hot = scattered(0, 50);
  expect(one.stats().readCache).toEqual({
    budget: BUDGET - PAGE_BYTES,
    bytes: 0,
    hits: 0,
    misses: 0,
    hitRate: 0,
  });
  expect([1, 2, 3].map(() => missesFor(one, hot))).toEqual([50, 50, 1]);
  missesFor(other, hot);
  expect(other.stats()).toMatchObject({
    coldReads: 0,
    readCache: { bytes: 50 * 256, hits: 99, misses: 101, hitRate: 0.495 },
  });
});

test.for<[string, (store: LogStore, keys: Uint8Array[]) => readonly (Uint8Array | undefined)[]]>([
  ['entries', (store, keys) => keys.map((key) => store.read(key)?.value)],
  ['groups', (store, keys) => store.many.values(keys, () => false)],
  ['ranges', (store, keys) => store.collectEntries(EVERY_KEY, false, keys.length, true).values],
  ['reads under the lock', (store, keys) => store.withLock(() => keys.map((key) => store.read(key)?.value))],
])('%s fill the cache and use it', ([, read]) => {
  const { store } = template.copy().join();
  const indices = [0, 1, 2, 3, 4];
  const misses = Array.from({ length: 4 }, () => {
    const texts = read(store, indices.map(keyOf)).map((value) => Buffer.from(value!).toString());
    expect(texts).toEqual(indices.map((index) => textOf(index, 1)));
    return store.stats().readCache.misses;
  });
  expect([misses[0], misses[3]! - misses[2]!]).toEqual([5, 0]);
});

test('a scan adds nothing, even if it reads each record twice in a row', () => {
  const { store } = template.copy().join();
  expect(
    missesFor(
      store,
      scattered(0, COLD_KEYS).flatMap((index) => [index, index]),
    ),
  ).toBe(COLD_KEYS);
  expect(store.stats().readCache.bytes).toBe(0);
});

test('a hot set of half the budget is cached, and gives way to the next one and to the log', () => {
  const { store } = template.copy().join();
  for (const hot of [scattered(0, 2000), scattered(2000, 2000)]) {
    cache(store, hot);
    // The last miss of a group is read again directly, which does not count.
    for (let round = 0; round < 8; round += 1) missesFor(store, hot);
    expect(missesFor(store, hot)).toBe(0);
    const { residentBytes, readCache } = store.stats();
    expect([residentBytes + readCache.bytes, readCache.bytes >= 2000 * 256]).toEqual([
      BUDGET - PAGE_BYTES,
      true,
    ]);
  }
  evictAll(store);
  expect(store.stats().readCache.bytes).toBe(0);
});

test('a hot set is cached although it is read in a cycle', () => {
  const { store } = template.copy().join();
  const misses = Array.from({ length: 16 }, () => missesFor(store, scattered(0, 2500)));
  expect(misses.at(-1)).toBeLessThan(50);
});

test('a hot set stays while writes use every page of the log', () => {
  const { store } = template.copy().join();
  const hot = scattered(0, 10);
  cache(store, hot);
  for (let index = 0; index < 80; index += 1) {
    for (let page = 0; page < 7; page += 1) store.context.ring.noteUse((page * PAGE_BYTES) / 4);
    store.apply([set(80_000 + index, 1, new Uint8Array(30_000))]);
    store.commit(false);
    expect(missesFor(store, hot)).toBe(0);
  }
});

test('copies do not evict records that are not written yet', () => {
  const { store } = template.copy().join();
  store.apply([set(7000)]);
  cache(store, scattered(0, COLD_KEYS));
  expect(missesFor(store, [7000])).toBe(0);
});

test('reads do not wait while another thread holds the writer lock, and add nothing', () => {
  const shared = template.copy();
  const { store } = shared.join();
  cache(store, scattered(0, 10));
  shared.join().store.withLock(() => cache(store, scattered(0, 20)));
  expect(store.stats().readCache.bytes).toBe(10 * 256);
});

test('a batch may still take all frames of the budget but two', () => {
  const shared = template.copy();
  const { store } = shared.join();
  const batch = (count: number): RecordWrite[] =>
    Array.from({ length: count }, (_, index) => set(index, 2, new Uint8Array(32_000).fill(index)));
  expect(() => store.apply(batch(25))).toThrow(expect.objectContaining({ code: 'STORAGE_BATCH_TOO_LARGE' }));
  for (let round = 0; round < 3; round += 1) store.apply(batch(24));
  store.commit(true);
  const reopened = openTrialStore({ ...OPTIONS, fileSystem: shared.disk.killed() });
  for (const each of [store, reopened]) {
    for (let index = 0; index < 24; index += 1) expect(each.read(keyOf(index))?.value[31_999]).toBe(index);
    missesFor(each, [24, 25, 3999]);
  }
});

test('an address in a reused slot gives the new record', () => {
  const shared = template.copy();
  const { store } = shared.join();
  const { ring, index: keys } = store.context;
  const all = Array.from({ length: 1100 }, (_, index) => index);
  const address = keys.find(keyOf(0), undefined);
  const snapshot = store.snapshot(0);
  for (const index of all) store.apply([set(index, 2)]);
  for (const index of [0, 1, 0, 1, 0, 1]) store.withLock(() => snapshot.entry(keyOf(index)));
  snapshot.release();
  for (const pass = store.compactor.begin(true); pass.step(););
  // A thread that has just attached takes the lowest free slot.
  const later = shared.join().store;
  later.withLock(() => later.log.seal());
  later.apply([set(0, 3)]);
  later.withLock(() => later.log.seal());
  ring.forget(address, 1);
  expect([store.stats().readCache.bytes, keys.find(keyOf(0), undefined)]).toEqual([2 * 256, address]);
  expect(textIn(store, 0)).toBe(textOf(0, 3));
});

test('a record beyond the committed part of its segment is not cached', () => {
  const { store } = template.copy().join();
  const { index, segments } = store.context;
  const address = index.find(keyOf(7), undefined);
  const segment = segments.at(segments.addresses.slotOf(address));
  const { chain, lastSequence, recordCount, deleteCount } = segment;
  segment.extend({
    bytes: segments.addresses.offsetOf(address),
    chain,
    lastSequence,
    recordCount,
    deleteCount,
  });
  cache(store, [6, 7, 8]);
  expect([missesFor(store, [6]), missesFor(store, [7, 7, 8])]).toEqual([0, 3]);
});

test('a damaged record is refused every time, and a copy from before the damage is good', () => {
  const fileSystem = new MemoryFileSystem();
  const store = openTrialStore({ ...OPTIONS, fileSystem });
  store.apply([set(1), set(2, 1, new Uint8Array(20_000)), set(3)]);
  evictAll(store);
  for (const index of [1, 2, 1, 2, 1]) store.read(keyOf(index));
  const { path } = store.stats().segments[0]!;
  for (const index of [1, 3]) {
    fileSystem.corrupt(path, Buffer.from(fileSystem.bytesOf(path)).indexOf(textOf(index, 1)), 1);
  }
  for (let round = 0; round < 2; round += 1) {
    expect(() => store.read(keyOf(3))).toThrow(expect.objectContaining({ code: 'STORAGE_CORRUPT' }));
    expect(missesFor(store, [1])).toBe(0);
  }
});

test('the cache begins again when its positions are used up', () => {
  const { store } = template.copy().join();
  cache(store, scattered(0, 10));
  skipSerials(store, 1);
  cache(store, scattered(10, 500));
  expect(missesFor(store, scattered(0, 510))).toBe(0);
  store.context.ring.forgetSlot(0);
  cache(store, scattered(510, 100));
  expect(store.context.shared.words[Word.nextCopy]! >>> 16).toBe(1);
  expect([missesFor(store, scattered(550, 60)), missesFor(store, scattered(0, 510))]).toEqual([0, 510]);
});

test.for([1, 0])(
  'a thread may die at any instruction while it adds a record, with %i serial numbers left',
  (left) => {
    const added = scattered(10, 2);
    for (let step = 1, hasDied = true; hasDied; step += 1) {
      const shared = template.copy();
      const { store } = shared.join();
      cache(store, scattered(0, 10));
      missesFor(store, added);
      skipSerials(store, left);
      hasDied = runDying(shared, step, (dying) => added.map((index) => textIn(dying, index)));
      // Before the repair, and after it.
      missesFor(store, scattered(0, 12));
      store.apply([set(7000)]);
      for (let round = 0; round < 2; round += 1) cache(store, scattered(0, 20));
      expect(missesFor(store, [7000, ...scattered(0, 20)])).toBe(0);
    }
  },
);

test('a reader may be overtaken at any instruction by a thread that reuses the frame of its copy', () => {
  for (let step = 1, isReached = true; isReached; step += 1) {
    const shared = template.copy();
    const other = shared.join().store;
    cache(other, scattered(0, 10));
    const slow = new DyingThread(shared.buffers);
    const { store } = shared.join({ build: (make) => slow.build(make) });
    const overtake = (): void => {
      if (slow.steps !== step) return;
      for (const first of [100, 200]) {
        skipSerials(other, 0);
        cache(other, scattered(first, 10));
      }
    };
    slow.run(Infinity, () => expect(textIn(store, 0)).toBe(textOf(0, 1)), overtake);
    isReached = slow.steps >= step;
  }
});
