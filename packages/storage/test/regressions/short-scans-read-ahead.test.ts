/**
 * A range that found a few neighbours in each of many sorted segments read 64 KiB ahead in all of them: 800 KiB for a result of 13.
 * Proves that ranges read little more than their records, and that a popular one still enters the read cache.
 */
import type { LogStore } from '@htkv/storage/internal';
import { MemoryFileSystem, TraceFileSystem } from '@htkv/storage/testing';
import { beforeAll, expect, test } from 'vitest';

import { EVERY_KEY } from '../../src/index/ordered/key-tree/key-range.ts';
import { COLD_KEYS, evictAll, keyOf, OPTIONS, set, textOf } from '../index/cache/cold-store.ts';
import { openTrialStore } from '../trial-store.ts';

const RECORD_BYTES = 256;
/** Neighbouring keys take turns in this many sorted runs. */
const RUNS = 10;

const fileSystem = new TraceFileSystem(new MemoryFileSystem(), { withReads: true });
let store: LogStore;

beforeAll(() => {
  store = openTrialStore({ ...OPTIONS, fileSystem, orderedBytesMax: 2 ** 20 });
  for (let run = 0; run < RUNS; run += 1)
    for (let index = run; index < COLD_KEYS; index += RUNS) store.apply([set(index)]);
  for (let index = COLD_KEYS; index < COLD_KEYS + 50; index += 1) store.apply([set(index)]);
  evictAll(store);
  while (!store.advanceOrder());
});

/** The lengths of the reads that a range takes. */
function readsOf(first: number, count: number, reverse = false): number[] {
  fileSystem.clear();
  const range = { ...EVERY_KEY, lower: keyOf(first), upper: keyOf(first + count - 1) };
  const entries = store.collectEntries(range, reverse, count, { values: true, text: true });
  const expected = Array.from({ length: count }, (_, index) => textOf(first + index, 1));
  expect(expected.map((_, index) => entries.valueAt(index))).toEqual(
    reverse ? expected.toReversed() : expected,
  );
  return fileSystem.lines
    .filter((line) => line.startsWith('read '))
    .map((line) => Number(line.split('+')[1]));
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

test.for([false, true])('a short range takes one exact read for each run; reverse: %s', (reverse) => {
  const reads = readsOf(reverse ? 100 : 500, 50, reverse);
  expect(reads).toHaveLength(RUNS);
  expect(sum(reads)).toBeLessThan(1.5 * 50 * RECORD_BYTES);
});

test.for([false, true])('a longer one reads ahead in proportion; reverse: %s', (reverse) => {
  const reads = readsOf(reverse ? 2000 : 3000, 200, reverse);
  expect(reads.length).toBeLessThanOrEqual(3 * RUNS);
  expect(sum(reads)).toBeLessThan(2 * 200 * RECORD_BYTES);
});

test('adjacent records take one read, and none once they are popular', () => {
  expect(readsOf(COLD_KEYS, 50)).toHaveLength(1);
  for (let round = 0; round < 10; round += 1) readsOf(COLD_KEYS, 50);
  expect(readsOf(COLD_KEYS, 50)).toEqual([]);
});
