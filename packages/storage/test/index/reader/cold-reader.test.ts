/**
 * Proves that records on disk which are adjacent take few reads, in both directions and from several segments
 * in turn, and that damage next to a record changes nothing about it.
 */
import { utf8 } from '@htkv/base';
import type { LogStore, RecordWrite } from '@htkv/storage/internal';
import { MemoryFileSystem } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { openTrialStore } from '../../trial-store.ts';

const OPTIONS = { maxSegmentSize: 2 ** 18, indexBytesMax: 2 ** 20, orderedBytesMax: 2 ** 20 };
const EVERYTHING = { lower: undefined, lowerInclusive: true, upper: undefined, upperInclusive: true };

function set(name: string, valueBytes: number): RecordWrite {
  return {
    type: 'set',
    key: utf8(name),
    value: new Uint8Array(valueBytes).fill(1),
    version: 1,
    timestamp: 0,
  };
}

/** A store with these keys on disk, and next to none in memory. */
function opened(names: readonly string[], valueBytes: (index: number) => number): LogStore {
  const fileSystem = new MemoryFileSystem();
  const store = openTrialStore({ ...OPTIONS, fileSystem, memoryBudget: 2 ** 22 });
  for (const [index, name] of names.entries()) store.apply([set(name, valueBytes(index))]);
  store.commit(true);
  const cold = openTrialStore({ ...OPTIONS, fileSystem: fileSystem.killed(), memoryBudget: 1 });
  while (!cold.advanceOrder());
  return cold;
}

const name = (index: number): string => `key ${String(index).padStart(5, '0')}`;
const NAMES = Array.from({ length: 4000 }, (_, index) => name(index));

function readsFor(store: LogStore, reverse: boolean): number {
  const before = store.stats().coldReads;
  const { values } = store.collectEntries(EVERYTHING, reverse, 3000, true);
  expect(values.every((value) => value !== undefined && value[0] === 1)).toBe(true);
  expect(values).toHaveLength(3000);
  return store.stats().coldReads - before;
}

test.for([false, true])('records in key order take a read for each 64 KiB; reverse: %s', (reverse) => {
  const store = opened(NAMES, () => 900);
  const reads = readsFor(store, reverse);
  expect(reads).toBeGreaterThan(20);
  expect(reads).toBeLessThan(70);
});

test('so do those that alternate between several segments', () => {
  const store = opened(
    [0, 1, 2].flatMap((rest) => NAMES.filter((_, index) => index % 3 === rest)),
    () => 100,
  );
  expect(store.stats().segments.length).toBeGreaterThan(2);
  expect(readsFor(store, false)).toBeLessThan(100);
});

test('records of all lengths come out whole', () => {
  const store = opened(NAMES, (index) => (index % 500 === 3 ? 20_000 : index % 7));
  for (const reverse of [false, true]) {
    const { keys, values } = store.collectEntries(EVERYTHING, reverse, 4000, true);
    const lengths = keys.map((key) => Number(new TextDecoder().decode(key).slice(4)));
    expect(values.map((value) => value?.length)).toEqual(
      lengths.map((index) => (index % 500 === 3 ? 20_000 : index % 7)),
    );
  }
});

test('a damaged record is refused, and those around it are read', () => {
  const fileSystem = new MemoryFileSystem();
  const store = openTrialStore({ ...OPTIONS, fileSystem, memoryBudget: 2 ** 22 });
  for (const each of NAMES) store.apply([set(each, 900)]);
  store.commit(true);
  const copy = fileSystem.killed();
  const cold = openTrialStore({ ...OPTIONS, fileSystem: copy, memoryBudget: 1 });
  // The first pages leave memory.
  for (const each of NAMES) cold.apply([set(`later ${each}`, 900)]);
  cold.commit(true);
  const path = cold.stats().segments[0]!.path;
  const at = Buffer.from(copy.bytesOf(path)).indexOf(name(100));
  copy.corrupt(path, at + 20, 1);
  for (const index of [98, 99, 101, 102]) expect(cold.read(utf8(name(index)))?.value).toHaveLength(900);
  expect(() => cold.read(utf8(name(100)))).toThrow(expect.objectContaining({ code: 'STORAGE_CORRUPT' }));
});
