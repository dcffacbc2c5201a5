/**
 * Proves that a store whose segments have taken the slots refuses new keys only: it takes deletes and overwrites, and new
 * keys again once those have freed a segment. So does one that an earlier version has left without any free slot.
 */
import { utf8 } from '@htkv/base';
import type { LogStore } from '@htkv/storage/internal';
import { FaultyFileSystem, MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';
import { assert, beforeAll, expect, test } from 'vitest';

import { SlotReserve } from '../../src/segment/segment-table.ts';
import { remove, set } from '../threads/repair-scripts.ts';
import { openTrialStore, type TrialOptions } from '../trial-store.ts';
import { ADDRESSES } from '../default-addresses.ts';

/** Two records fill a segment. */
const VALUE_BYTES = 1500;
const KEYS = 2 * ADDRESSES.slotCount;
const FULL = expect.objectContaining({ code: 'STORAGE_FULL' }) as Error;

/** A store with 1,024 segments and no garbage, closed. */
const allSlots = new MemoryFileSystem();

beforeAll(() => {
  const reserve = { ...SlotReserve };
  // Earlier versions kept no reserve.
  Object.assign(SlotReserve, { background: -1, newKeys: -1, overwrites: -1, compaction: -1 });
  try {
    const store = openOn({ fileSystem: allSlots });
    for (let key = 0; key < KEYS; key += 1) store.apply([set(`key ${key}`, key + 1, VALUE_BYTES)]);
    assert.throws(() => store.apply([set('new', KEYS + 1, VALUE_BYTES)]), '1024 segments');
    store.close();
  } finally {
    Object.assign(SlotReserve, reserve);
  }
});

function openOn(options: TrialOptions): LogStore {
  return openTrialStore({ indexBytesMax: 2 ** 20, orderedBytesMax: 0, ...options });
}

function copyOf(disk: MemoryFileSystem, keep: 'all' | 'none' = 'all'): MemoryFileSystem {
  return disk.crashed({ random: new SeededRandom('copy'), keep });
}

function freeSlotsOf(store: LogStore): number {
  return ADDRESSES.slotCount - store.stats().segments.length;
}

/** The keys of {@link allSlots} that have lost their values. */
function missingIn(store: LogStore): number[] {
  const keys = Array.from({ length: KEYS }, (_, key) => key);
  return keys.filter((key) => store.read(utf8(`key ${key}`))?.value.length !== VALUE_BYTES);
}

test('without a free slot, a store takes deletes, and then overwrites and new keys, with no pass asked for', () => {
  const disk = copyOf(allSlots);
  const store = openOn({ fileSystem: disk });
  const write = (key: string): number => store.apply([set(key, 2 * KEYS, VALUE_BYTES)]);
  expect(() => write('new')).toThrow(FULL);
  expect(() => write('key 2000')).toThrow(FULL);
  // No segment dies as a whole, so every slot is freed by copying.
  const deleted = Array.from({ length: 100 }, (_, index) => 2 * index);
  for (const key of deleted.slice(0, 50)) store.apply([remove(`key ${key}`, KEYS + 1)]);
  write('key 2000');
  expect(() => write('new')).toThrow(FULL);
  expect(freeSlotsOf(store)).toBeGreaterThanOrEqual(SlotReserve.overwrites);
  store.apply(deleted.slice(50).map((key) => remove(`key ${key}`, KEYS + 1)));
  write('new');
  const run = store.beginCheckpoint();
  while (!run.step());
  store.close();
  expect(missingIn(openOn({ fileSystem: disk }))).toEqual(deleted);
});

test('new keys leave the reserve alone, whatever path they take', () => {
  const store = openOn({ fileSystem: copyOf(allSlots) });
  store.apply(Array.from({ length: 80 }, (_, key) => remove(`key ${key}`, KEYS + 1)));
  let keys = 0;
  expect(() => {
    for (; keys < 10_000; keys += 1) store.apply([set(`new ${keys}`, KEYS + 2, 100)]);
  }).toThrow(FULL);
  expect(freeSlotsOf(store)).toBe(SlotReserve.newKeys - 1);
  // A write that is accepted would open the fast path.
  store.apply([set(`new ${keys - 1}`, KEYS + 3, 10)]);
  expect(() => store.apply([set('one more', KEYS + 4, 10)])).toThrow(FULL);
});

test('larger segments free slots without any garbage', () => {
  const store = openOn({ fileSystem: copyOf(allSlots), maxSegmentSize: 2 ** 20 });
  store.apply([set('new', KEYS + 1)]);
  expect(missingIn(store)).toEqual([]);
});

test.for<Partial<TrialOptions>>([{}, { indexMemoryBudget: 2 ** 19, indexLoadFactor: 0.1 }])(
  'crashes in a row, each of which ends a segment, lose no delete: %j',
  (options) => {
    let disk = allSlots;
    for (let key = 0; key < 4; key += 1) {
      disk = copyOf(disk, 'none');
      const store = openOn({ ...options, fileSystem: disk });
      store.apply([remove(`key ${100 * key}`, KEYS + 1)]);
      store.commit(true);
    }
    const store = openOn({ ...options, fileSystem: copyOf(disk, 'none') });
    expect(missingIn(store)).toEqual([0, 100, 200, 300]);
    const check = store.check();
    while (check.step() !== undefined);
    expect(check.report!.findings).toEqual([]);
  },
);

test('a power failure while opening frees a slot loses nothing', () => {
  const disk = copyOf(allSlots);
  const states: MemoryFileSystem[] = [];
  const onCall = (kind: string): void => {
    if (kind.startsWith('sync')) states.push(copyOf(disk, 'none'));
  };
  expect(freeSlotsOf(openOn({ fileSystem: new FaultyFileSystem(disk, { onCall }) }))).toBe(1);
  expect(states.length).toBeGreaterThan(3);
  for (const state of states) expect(missingIn(openOn({ fileSystem: state, readOnly: true }))).toEqual([]);
});
