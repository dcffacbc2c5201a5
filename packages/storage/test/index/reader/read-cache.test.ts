/**
 * Proves that the read cache spares repeated reads of files, keeps what is read often through scans, and never returns
 * another record than the file has: not after a slot was reused, its memory was damaged, or a thread died or was
 * overtaken inside it. The budget is the smallest: 28 KiB of probation and 84 KiB of main queue, for records of 256 bytes.
 */
import { utf8 } from '@htkv/base';
import { RUN_SEED, tryWithSeed } from '@htkv/development/trials';
import type { LogStore, RecordWrite } from '@htkv/storage';
import { MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { ColdReader } from '../../../src/index/reader/cold-reader.ts';
import { readCacheOf } from '../../../src/index/store-memory.ts';
import { DyingThread } from '../../threads/dying-thread.ts';
import { SharedStoreTemplate } from '../../threads/shared-store.ts';
import { openTrialStore } from '../../trial-store.ts';

const BUDGET = 2 ** 20;
const OPTIONS = { memoryBudget: BUDGET, maxSegmentSize: 2 ** 18, indexBytesMax: 2 ** 20 };
/** Keys whose records have left the ring. */
const COLD_KEYS = 4000;

const keyOf = (index: number): Uint8Array => utf8(`key ${String(index).padStart(5, '0')}`);
const textOf = (index: number, version: number): string => `value ${version} of ${index} `.padEnd(192, '.');

function set(index: number, version = 1, value: Uint8Array = utf8(textOf(index, version))): RecordWrite {
  return { type: 'set', key: keyOf(index), value, version, timestamp: 0 };
}

/** Writes more than the ring holds. */
function evictAll(store: LogStore): void {
  for (let index = 0; index < 40; index += 1) store.apply([set(90_000 + index, 1, new Uint8Array(30_000))]);
  store.commit(true);
}

const template = new SharedStoreTemplate(OPTIONS, (store) => {
  for (let index = 0; index < COLD_KEYS; index += 1) store.apply([set(index)]);
  evictAll(store);
});

/** `count` of the cold keys, from the `first` on, in an order that read-ahead does not follow. */
function scattered(first: number, count: number): number[] {
  return Array.from({ length: count }, (_, index) => ((first + index) * 1237) % COLD_KEYS);
}

/** Reads and checks the keys, and returns how many the cache did not have. */
function missesFor(store: LogStore, indices: readonly number[], version = 1): number {
  const before = store.stats().readCache.misses;
  const decoder = new TextDecoder();
  const texts = indices.map((index) => decoder.decode(store.read(keyOf(index))?.value));
  expect(texts).toEqual(indices.map((index) => textOf(index, version)));
  return store.stats().readCache.misses - before;
}

test('a record is read from its file once, whichever thread reads it next', () => {
  const shared = template.copy();
  const [one, other] = [shared.join().store, shared.join().store];
  const hot = scattered(0, 50);
  expect(one.stats().readCache).toEqual({ budget: BUDGET / 8, bytes: 0, hits: 0, misses: 0, hitRate: 0 });
  expect(missesFor(one, hot)).toBe(50);
  expect(one.stats().readCache.bytes).toBe(50 * 256);
  for (let round = 0; round < 3; round += 1) missesFor(other, hot);
  expect(other.stats()).toMatchObject({ coldReads: 0, readCache: { hits: 150, misses: 50, hitRate: 0.75 } });
});

test('records that were read twice outlast scans, even those that read each record twice in a row', () => {
  const { store } = template.copy().join();
  const hot = scattered(0, 50);
  missesFor(store, [...hot, ...hot]);
  const all = Array.from({ length: COLD_KEYS }, (_, index) => index);
  missesFor(store, [...all, ...all.flatMap((index) => [index, index])]);
  expect(missesFor(store, hot)).toBe(0);
});

test('a cycle of more records than probation holds is cached, and gives way to the next one', () => {
  const { store } = template.copy().join();
  const always = scattered(3000, 20);
  missesFor(store, [...always, ...always]);
  for (const first of [0, 1000, 2000]) {
    const misses = Array.from({ length: 6 }, () => {
      for (let from = first; from < first + 150; from += 50) {
        missesFor(store, scattered(from, 50));
        expect(missesFor(store, always)).toBe(0);
      }
      return store.stats().readCache.misses;
    });
    // A few records compete for the last cell of a bucket.
    expect(misses[5]! - misses[4]!).toBeLessThan(15);
  }
});

test('pages and cache together stay within the budget', () => {
  const { store } = template.copy().join();
  for (let first = 0; first < COLD_KEYS; first += 50) {
    missesFor(store, [...scattered(first, 50), ...scattered(first, 50)]);
  }
  const { residentBytes, readCache } = store.stats();
  expect(residentBytes + readCache.budget).toBe(BUDGET);
  expect(readCache.bytes).toBeGreaterThan(0.8 * readCache.budget);
  expect(readCache.bytes).toBeLessThan(readCache.budget);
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
  const { index: keys } = shared.context();
  const addressOf = (index: number): number => keys.find(keyOf(index), undefined);
  const all = Array.from({ length: 1100 }, (_, index) => index);
  missesFor(store, all.slice(0, 50));
  const cached = new Set(all.slice(0, 50).map(addressOf));
  for (const index of all) store.apply([set(index, 2)]);
  for (const pass = store.compactor.begin(true); pass.step(););
  store.commit(true);
  // A thread that has just attached takes the lowest free slot.
  const later = shared.join().store;
  for (const index of all) later.apply([set(index, 3)]);
  const heirs = all.filter((index) => cached.has(addressOf(index)));
  evictAll(later);
  expect(missesFor(store, heirs, 3)).toBe(50);
});

test('a record beyond the committed part of its segment is not cached', () => {
  const { index, segments, ring, reader } = template.copy().context();
  const address = index.find(keyOf(7), undefined);
  const [segment, offset] = [
    segments.at(segments.addresses.slotOf(address)),
    segments.addresses.offsetOf(address) + 256,
  ];
  const { chain, lastSequence, recordCount, deleteCount } = segment;
  segment.extend({ bytes: offset, chain, lastSequence, recordCount, deleteCount });
  new ColdReader(ring, reader.cache).read(segment, offset);
  expect(reader.cache.read(segment, offset)).toBe(false);
  expect(reader.cache.read(segment, offset - 256)).toBe(true);
});

test('a damaged record is refused every time, and a copy from before the damage is good', () => {
  const fileSystem = new MemoryFileSystem();
  const store = openTrialStore({ ...OPTIONS, fileSystem });
  store.apply([set(1), set(2, 1, new Uint8Array(20_000)), set(3)]);
  evictAll(store);
  missesFor(store, [1]);
  const { path } = store.stats().segments[0]!;
  for (const index of [1, 3]) {
    fileSystem.corrupt(path, Buffer.from(fileSystem.bytesOf(path)).indexOf(textOf(index, 1)), 1);
  }
  for (let round = 0; round < 2; round += 1) {
    expect(() => store.read(keyOf(3))).toThrow(expect.objectContaining({ code: 'STORAGE_CORRUPT' }));
    expect(missesFor(store, [1])).toBe(0);
  }
});

test('whatever overwrites the memory of the cache, reads are right', () => {
  const seed = `read cache ${RUN_SEED}`;
  const random = new SeededRandom(seed);
  const shared = template.copy();
  const { store } = shared.join();
  const words = new Int32Array(readCacheOf(shared.memory));
  const somewhere = (): number => random.below(random.pick([32, 4096, words.length, words.length]));
  tryWithSeed(seed, () => {
    for (let round = 0; round < 40; round += 1) {
      for (let count = 0; count < 100; count += 1) {
        words[somewhere()] = random.pick([
          words[somewhere()]!,
          random.below(2 ** 16),
          -random.below(2 ** 31),
        ]);
      }
      missesFor(store, scattered(random.below(100), 100));
    }
  });
});

test('a thread may die, or be lapped by another, at any instruction in the cache', () => {
  const shared = template.copy();
  const survivor = shared.join().store;
  const newThread = (): [DyingThread, LogStore] => {
    const thread = new DyingThread([readCacheOf(shared.memory)]);
    return [thread, shared.join({ build: (make) => thread.build(make) }).store];
  };
  // Two misses and a promotion take about 200 instructions.
  for (let step = 1; step < 210; step += 13) {
    const [dying, lapped] = [scattered(step * 4, 2), scattered(step * 4 + 2, 2)];
    const [thread, store] = newThread();
    expect(thread.run(step, () => missesFor(store, [...dying, ...dying]))).toBe(true);
    const [slow, slowStore] = newThread();
    const overtake = (): void => {
      if (slow.steps === step) missesFor(survivor, scattered(1000 + step, 130));
    };
    slow.run(Infinity, () => missesFor(slowStore, [...lapped, ...lapped]), overtake);
    missesFor(survivor, [...dying, ...lapped, ...scattered(1000 + step, 130).toReversed()]);
  }
});
