/**
 * Proves that segments which grow with the log keep the ballast in proportion to it, and cost neither capacity nor the
 * protection on a full device.
 */
import { errorCode, utf8 } from '@htkv/base';
import type { LogStore } from '@htkv/storage/internal';
import { MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { remove, set } from '../threads/repair-scripts.ts';
import { openTrialStore, type TrialOptions } from '../trial-store.ts';

const KIB = 1024;
const VALUE_BYTES = 950;
const GROWING = { firstSegmentBytes: 64 * KIB, maxSegmentSize: 1024 * KIB, ballastBytes: 2 ** 30 };

function openOn(options: TrialOptions): LogStore {
  return openTrialStore({ indexBytesMax: 2 ** 22, orderedBytesMax: 0, ...options });
}

/** Writes new keys up to `end`, or until one is refused with `code`. Returns the first that is not committed. */
function fill(store: LogStore, first: number, end: number, code?: string): number {
  for (let key = first; key < end; key += 1) {
    try {
      store.apply([set(`key ${key}`, key + 1, VALUE_BYTES)]);
      if (code !== undefined) store.commit(false);
    } catch (error) {
      expect(errorCode(error)).toBe(code);
      return key;
    }
  }
  return end;
}

/** The lengths of the segments in KiB, rounded up to powers of two, without the last. */
function lengthsOf(store: LogStore): number[] {
  const { segments } = store.stats();
  return segments.slice(0, -1).map(({ bytes }) => 2 ** Math.ceil(Math.log2(bytes / KIB)));
}

test('segments double as the log does, for writes and copies, and the ballast stays a third of it', () => {
  const store = openOn({ ...GROWING, fileSystem: new MemoryFileSystem() });
  for (let keys = 0; keys < 7000; keys += 500) {
    fill(store, keys, keys + 500);
    store.commit(true);
    const { logBytes, space } = store.stats();
    expect(space.ballastBytesWanted).toBeLessThan(logBytes / 3 + 256 * KIB);
    if (keys !== 1000) continue;
    const pass = store.compactor.begin(true, { isWhole: true });
    while (pass.step());
    expect(new Set(lengthsOf(store))).toEqual(new Set([256]));
  }
  expect(lengthsOf(store)).toEqual(lengthsOf(store).toSorted((one, other) => one - other));
  expect(new Set(lengthsOf(store))).toEqual(new Set([256, 512, 1024]));
});

test('a store with longer segments opens as it is, and continues with shorter ones', () => {
  const fileSystem = new MemoryFileSystem();
  const earlier = openOn({ ...GROWING, firstSegmentBytes: undefined, fileSystem });
  fill(earlier, 0, 900);
  earlier.close();
  const store = openOn({ ...GROWING, fileSystem });
  fill(store, 900, 1100);
  expect(lengthsOf(store)).toEqual([1024, 128]);
  expect(store.stats().space.ballastBytesWanted).toBeGreaterThan(1024 * KIB);
  for (let key = 0; key < 1100; key += 1) expect(store.read(utf8(`key ${key}`))?.version).toBe(key + 1);
});

test('the log holds as many keys as with segments of the full length', () => {
  const [fixed, growing] = [undefined, 4 * KIB].map((firstSegmentBytes) => {
    const store = openOn({ fileSystem: new MemoryFileSystem(), maxSegmentSize: 32 * KIB, firstSegmentBytes });
    return fill(store, 0, Infinity, 'STORAGE_FULL');
  });
  // Up to one segment is partly filled.
  expect(growing).toBeGreaterThanOrEqual(fixed! - 32);
});

test.for([700, 1200, 1700, 2800, 3100, 5500])(
  'a device that is full at %i KiB takes deletes, and recovers',
  (kib) => {
    const fileSystem = new MemoryFileSystem();
    const compaction = { garbageRatio: 0.5, tombstoneGraceMs: 0 };
    const store = openOn({ ...GROWING, fileSystem, compaction });
    // The device was large when the store was opened, so it does not shorten the segments.
    fileSystem.capacity = kib * KIB;
    const keys = fill(store, 0, Infinity, 'STORAGE_NO_SPACE');
    expect(keys).toBeGreaterThan(kib / 3);
    const random = new SeededRandom(`full at ${kib}`);
    const isKept = Array.from({ length: keys }, () => random.chance(0.3));
    for (let key = 0; key < keys; key += 1) {
      if (isKept[key]!) continue;
      store.apply([remove(`key ${key}`, keys + key + 1)]);
      store.commit(true);
    }
    const pass = store.compactor.begin(true);
    while (pass.step());
    while (store.withLock(() => store.space.regain()) === 'more');
    expect(fill(store, 2 * keys, 2 * keys + 20, 'STORAGE_NO_SPACE')).toBe(2 * keys + 20);
    expect(isKept.map((_, key) => store.read(utf8(`key ${key}`))?.value.length === VALUE_BYTES)).toEqual(
      isKept,
    );
  },
);
