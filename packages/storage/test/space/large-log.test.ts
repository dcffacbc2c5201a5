/**
 * Proves that a store made with `maxLogSize` holds more than 1,024 segments, through a crash, a checkpoint and compaction,
 * and that it has a limit of its own; and that an existing store keeps its geometry. Segments of 4 KiB scale the limits down.
 */
import { utf8 } from '@htkv/base';
import { IS_FULL_SCALE } from '@htkv/development/trials';
import { checkStore, inspectStore, type LogStore } from '@htkv/storage/internal';
import { MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { SlotReserve } from '../../src/segment/segment-table.ts';
import { remove, set } from '../threads/repair-scripts.ts';
import { DIRECTORY, openTrialStore } from '../trial-store.ts';

const SEGMENT_BYTES = 4096;
/** Two records fill a segment. */
const VALUE_BYTES = 1500;

function openOn(fileSystem: MemoryFileSystem, slots?: number): LogStore {
  const maxLogSize = slots === undefined ? undefined : slots * SEGMENT_BYTES;
  return openTrialStore({ fileSystem, maxLogSize, indexBytesMax: 2 ** 20, orderedBytesMax: 0 });
}

function countKeys(store: LogStore, end: number): number {
  const keys = Array.from({ length: end }, (_, key) => utf8(`key ${key}`));
  return keys.filter((key) => store.read(key)?.value.length === VALUE_BYTES).length;
}

test.runIf(IS_FULL_SCALE)(
  'a log of 2,048 slots fills them, reports the remedy, and takes new keys after deletions',
  () => {
    let disk = new MemoryFileSystem();
    let store = openOn(disk, 2048);
    let keys = 0;
    const add = (): void => {
      store.apply([set(`key ${keys}`, keys + 1, VALUE_BYTES)]);
      keys += 1;
    };
    expect(() => {
      for (;;) add();
    }).toThrow(/of at most 2048 segments; .* htkvctl restore with --max-log-gb/);
    expect(store.stats().segments).toHaveLength(2048 - SlotReserve.newKeys + 1);
    for (const run = store.beginCheckpoint(); !run.step(););

    disk = disk.crashed({ random: new SeededRandom('large log'), keep: 'all' });
    store = openOn(disk);
    expect(store.report.checkpointKeys).toBe(keys);
    expect(countKeys(store, keys)).toBe(keys);
    for (let key = keys - 20; key < keys; key += 2) store.apply([remove(`key ${key}`, keys + 1)]);
    add();
    expect(countKeys(store, keys)).toBe(keys - 10);
    store.close();
    expect([...checkStore(disk, DIRECTORY)].flatMap(({ findings }) => findings)).toEqual([]);
  },
);

test('a store keeps its alignment, and one that is too small is refused unchanged', () => {
  const disk = new MemoryFileSystem();
  openOn(disk, 4096).close();
  for (const slots of [undefined, 1, 4096]) openOn(disk, slots).close();
  expect(inspectStore(disk, DIRECTORY).manifest?.alignmentLog2).toBe(6);
  const names = disk.list(DIRECTORY);
  expect(() => openOn(disk, 4097)).toThrow(
    expect.objectContaining({
      code: 'STORAGE_TOO_SMALL',
      details: { path: DIRECTORY, limit: 4096 * SEGMENT_BYTES },
    }),
  );
  expect([disk.list(DIRECTORY), disk.lockCount]).toEqual([names, 0]);
});

test('the padding of a replaced record counts as garbage, before and after opening again', () => {
  const disk = new MemoryFileSystem();
  const garbageOf = (store: LogStore): number =>
    store.stats().segments.reduce((sum, each) => sum + each.garbageBytes, 0);
  const store = openOn(disk, 16_384);
  for (let version = 1; version <= 4; version += 1) store.apply([set('key', version, 1)]);
  expect(garbageOf(store)).toBe(3 * 256);
  store.close();
  expect(garbageOf(openOn(disk))).toBe(3 * 256);
});
