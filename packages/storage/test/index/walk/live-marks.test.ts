/**
 * Proves that the marks of a segment agree with the index, whatever happens to the index while they are made.
 */
import { utf8 } from '@htkv/base';
import { MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { UNIT_LOG2 } from '../../../src/format/geometry.ts';
import { HashIndex } from '../../../src/index/hash/hash-index.ts';
import { indexMemoryIn } from '../hash/index-memory-in.ts';
import { LiveMarks } from '../../../src/index/walk/live-marks.ts';
import type { Segment } from '../../../src/segment/segment.ts';
import { set } from '../../threads/repair-scripts.ts';
import { openTrialStore } from '../../trial-store.ts';
import { ADDRESSES } from '../../default-addresses.ts';

const SLOT = 3;
const BYTES = 2 ** 20;
/** With this load factor, a few keys make a table that is scanned in two steps: one of 524,288 cells. */
const LOAD_FACTOR = 0.1;
const ALL = { lower: undefined, lowerInclusive: true, upper: undefined, upperInclusive: true };

/** An index of `keys` keys, one in ten of which has its record in the segment. */
function indexOf(keys: number, random: SeededRandom, countKeys?: () => number): HashIndex {
  const table = new HashIndex(indexMemoryIn(new ArrayBuffer(2 ** 24 + 2048)), LOAD_FACTOR, countKeys);
  for (let key = 0; key < keys; key += 1) insert(table, random);
  return table;
}

function insert(table: HashIndex, random: SeededRandom): void {
  const slot = random.below(10) === 0 ? SLOT : random.below(1024);
  const unit = 1 + random.below((BYTES >> UNIT_LOG2) - 1);
  table.insert(1 + random.below(2 ** 31), ADDRESSES.addressOf(slot, unit << UNIT_LOG2), {
    matches: () => false,
  });
}

function liveOffsets(table: HashIndex): number[] {
  const offsets = [...table.addresses()]
    .filter((address) => ADDRESSES.slotOf(address) === SLOT)
    .map((address) => ADDRESSES.offsetOf(address));
  return [...new Set(offsets)].toSorted((one, other) => one - other);
}

function markedOffsets(marks: LiveMarks): number[] {
  const offsets: number[] = [];
  for (let at = marks.next(128); at < BYTES; at = marks.next(at + 16)) offsets.push(at);
  return offsets;
}

const segment = { slot: SLOT, bytes: BYTES, recordCount: 1 } as Segment;

test('every record that the index points at is marked, and no other', () => {
  const random = new SeededRandom('live marks');
  for (const keys of [0, 1, 700, 5000]) {
    const table = indexOf(keys, random);
    const marks = new LiveMarks(table, ADDRESSES, segment);
    while (!marks.advance());
    expect(markedOffsets(marks)).toEqual(liveOffsets(table).filter((offset) => offset >= 128));
  }
});

test.for([
  ['twice', 2 ** 20, 52_420],
  ['half', 2 ** 18, 1],
] as const)('where the index becomes %s as large meanwhile, no cell is missed', ([, cells, keysNow]) => {
  const random = new SeededRandom('live marks and growth');
  let keys = 52_420;
  const table = indexOf(keys, random, () => keys);
  expect(table.cellCount).toBe(2 ** 19);
  const marks = new LiveMarks(table, ADDRESSES, segment);
  expect(marks.advance()).toBe(false);
  keys = keysNow;
  for (let key = 0; key < 50; key += 1) insert(table, random);
  while (!marks.advance());
  expect(table.cellCount).toBe(cells);
  expect(markedOffsets(marks)).toEqual(liveOffsets(table).filter((offset) => offset >= 128));
});

test('nothing is read of a segment that is all garbage', () => {
  const memory = new MemoryFileSystem();
  const store = openTrialStore({ fileSystem: memory });
  for (let version = 1; version < 60; version += 1) store.apply([set('often', version, 1000)]);
  store.commit(true);
  const { path } = store.stats().segments[0]!;
  memory.replaceDurable(path, new Uint8Array(memory.bytesOf(path).length));
  const pass = store.compactor.begin(true);
  while (pass.step());
  expect(pass.report.damages).toEqual([]);
  expect(store.stats().segments.map((other) => other.path)).not.toContain(path);
  expect(store.read(utf8('often'))?.version).toBe(59);
});

test.for([
  ['before anything is replaced', 0],
  ['while what is live is marked', 3],
  ['when it is marked', 4],
  ['while records are copied', 6],
] as const)('an order of the keys that is asked for %s knows no record that goes', ([, askedBefore]) => {
  const store = openTrialStore({
    fileSystem: new MemoryFileSystem(),
    maxSegmentSize: 2 ** 25,
    memoryBudget: 2 ** 25,
    indexBytesMax: 2 ** 24,
    indexLoadFactor: LOAD_FACTOR,
    orderedBytesMax: 2 ** 25,
  });
  const keys = 40_000;
  const overwrite = (version: number, first: number, each: number): void => {
    for (let key = first; key < keys; key += each) store.apply([set(`${key}`, version, 0)]);
  };
  overwrite(1, 0, 1);
  if (askedBefore === 0) store.collectKeys(ALL, false, 1);
  overwrite(2, 0, 10);
  const { path } = store.stats().segments[0]!;
  const pass = store.compactor.begin(true);
  // Seals the segment, chooses it, and looks at the cells in two steps.
  for (let step = 1; step < 10; step += 1) {
    if (step === askedBefore) store.collectKeys(ALL, false, 1);
    pass.step();
    overwrite(2 + step, step, 10);
  }
  overwrite(20, 0, 10);
  while (pass.step());
  expect(pass.report.damages).toEqual([]);
  expect(store.stats().segments.map((other) => other.path)).not.toContain(path);
  const wanted = Array.from({ length: keys }, (_, key) => `${key}`).toSorted();
  const found = store.collectKeys(ALL, false, keys + 1).map((key) => new TextDecoder().decode(key));
  expect(found.join(' ') === wanted.join(' ')).toBe(true);
});
