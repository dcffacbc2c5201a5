/**
 * Proves that compaction puts records in the order of their keys where ranges read from disk, and that none is lost,
 * found twice or replaced by an older one meanwhile: not by writes between the steps, a full device, or a crash.
 */
import { utf8 } from '@htkv/base';
import type { LogStore, RecordWrite } from '@htkv/storage/internal';
import { FaultyFileSystem, MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { openTrialStore } from '../trial-store.ts';

const OPTIONS = {
  memoryBudget: 1,
  maxSegmentSize: 2 ** 18,
  indexBytesMax: 2 ** 20,
  orderedBytesMax: 2 ** 22,
};
const EVERYTHING = { lower: undefined, lowerInclusive: true, upper: undefined, upperInclusive: true };

const name = (index: number): string => `key ${String(index).padStart(5, '0')}`;

function set(key: string, version: number): RecordWrite {
  return {
    type: 'set',
    key: utf8(key),
    value: utf8(`${key} ${version} ${'v'.repeat(400)}`),
    version,
    timestamp: 0,
  };
}

/** All entries, identified by their values. */
function contents(store: LogStore): string[] {
  const { values } = store.collectEntries(EVERYTHING, false, 100_000, true);
  return values.map((value) => new TextDecoder().decode(value).slice(0, -401));
}

/** Puts every key, in a random order. */
function fill(store: LogStore, keys: number, random: SeededRandom): void {
  const left = Array.from({ length: keys }, (_, index) => index);
  while (left.length > 0) {
    const at = random.below(left.length);
    store.apply([set(name(left[at]!), 1)]);
    left[at] = left.at(-1)!;
    left.pop();
  }
  store.commit(true);
}

test('a forced pass puts neighbouring keys side by side, and the next one has nothing to do', () => {
  const store = openTrialStore({ ...OPTIONS, fileSystem: new MemoryFileSystem() });
  fill(store, 6000, new SeededRandom('side by side'));
  const readsFor = (limit: number): number => {
    const before = store.stats().coldReads;
    const range = { ...EVERYTHING, lower: utf8(name(1000)) };
    expect(store.collectEntries(range, false, limit, true).count).toBe(limit);
    return store.stats().coldReads - before;
  };
  expect(readsFor(1000)).toBeGreaterThan(400);
  const passOver = (): number => {
    const pass = store.compactor.begin(true, { sorts: true });
    while (pass.step());
    return pass.report.segmentsRemoved;
  };
  expect(passOver()).toBeGreaterThan(5);
  expect(readsFor(1000)).toBeLessThan(100);
  expect(contents(store)).toEqual(Array.from({ length: 6000 }, (_, index) => `${name(index)} 1`));
  expect(passOver()).toBeLessThan(2);
});

test('a store whose ranges are not read is left as it is', () => {
  const store = openTrialStore({ ...OPTIONS, fileSystem: new MemoryFileSystem() });
  fill(store, 3000, new SeededRandom('no ranges'));
  while (!store.advanceOrder());
  expect(store.stats().orderedBytes).toBeGreaterThan(0);
  const pass = store.compactor.begin(true, { sorts: true });
  while (pass.step());
  expect(pass.report.recordsRelocated).toBe(0);
});

test.for([1, 2, 3, 4])(
  'every key keeps its newest value through writes, failures and crashes: seed %s',
  (seed) => {
    const random = new SeededRandom(`in key order, ${seed}`);
    const memory = new MemoryFileSystem();
    const faults = new FaultyFileSystem(memory);
    const store = openTrialStore({ ...OPTIONS, fileSystem: faults });
    fill(store, 3000, random);
    const versions = new Map(Array.from({ length: 3000 }, (_, index) => [index, 1]));
    const expected = (): string[] => [...versions].map(([index, version]) => `${name(index)} ${version}`);
    expect(contents(store)).toEqual(expected());
    let steps = 0;
    for (const pass = store.compactor.begin(true, { sorts: true }); pass.step(); steps += 1) {
      for (let count = random.below(20); count > 0; count -= 1) {
        const index = random.below(3000);
        const version = versions.get(index)! + 1;
        store.apply([set(name(index), version)]);
        versions.set(index, version);
      }
      store.commit(true);
      if (random.chance(0.1)) {
        // A write is rolled back, and with it copies that were made since the last commit.
        pass.step();
        store.apply([set(name(7), 1000)]);
        faults.plan({ at: 1, kinds: ['write'], code: 'ENOSPC' });
        expect(() => store.commit(true)).toThrow('no space');
        faults.heal();
      }
      if (random.chance(0.1)) {
        const crashed = openTrialStore({
          ...OPTIONS,
          fileSystem: memory.crashed({ random, keep: 'random' }),
        });
        expect(contents(crashed)).toEqual(expected());
      }
    }
    expect(steps).toBeGreaterThan(10);
    expect(contents(store)).toEqual(expected());
  },
);
