/** Proves what compaction picks, what it may forget, and when writers wait for it. */
import { expect, test } from 'vitest';

import {
  bytesOverBound,
  chooseOldest,
  chooseVictim,
  termsOf,
  type Pressure,
} from '../../src/compaction/compaction-policy.ts';
import { fateOf, horizonAt } from '../../src/compaction/retention.ts';
import type { SegmentGarbage } from '../../src/compaction/segment-inspection.ts';

const OPTIONS = { garbageRatio: 0.5, tombstoneGraceMs: 0 };
const AT_EASE: Pressure = { isDeviceFull: false, isShortOfSlots: false, logBytes: 1e6, freeCells: 1e6 };
const TERMS = termsOf(OPTIONS, false, AT_EASE);

function segment(liveBytes: number, garbageBytes: number, tombstones = 0): SegmentGarbage {
  return { liveBytes, garbageBytes, tombstones, tombstoneBytes: 64 * tombstones };
}

test('the segment with the largest share of garbage is the next one', () => {
  const segments = [segment(500, 500), segment(200, 800), segment(300, 700)];
  expect(chooseVictim(segments, TERMS)).toBe(segments[1]);
});

test('what has less garbage than asked for is left alone, whatever tombstones it has', () => {
  expect(chooseVictim([segment(501, 499), segment(0, 0, 20)], TERMS)).toBeUndefined();
});

test('a segment without records is all garbage', () => {
  expect(chooseVictim([segment(0, 0)], { ...TERMS, ratio: 0.9 })).toBeDefined();
});

test('lasting data is moved once the tombstones after it pay for that, with their bytes and 192 more', () => {
  const lasting = segment(2560, 0);
  expect(chooseOldest([lasting, segment(0, 0, 9)], TERMS)).toHaveLength(0);
  expect(chooseOldest([lasting, segment(0, 0, 10)], TERMS)).toHaveLength(2);
  expect(chooseOldest([lasting, segment(0, 0, 10), lasting, segment(0, 0, 9)], TERMS)).toHaveLength(2);
});

test('garbage that is freed in any case moves no lasting data', () => {
  expect(chooseOldest([segment(2560, 0), segment(0, 1e6, 1)], TERMS)).toHaveLength(0);
});

test('tombstones that hold as many cells as the index has free move the whole log', () => {
  const log = [segment(1e6, 0), segment(0, 0, 10)];
  expect(chooseOldest(log, termsOf(OPTIONS, false, { ...AT_EASE, freeCells: 11 }))).toHaveLength(0);
  expect(chooseOldest(log, termsOf(OPTIONS, false, { ...AT_EASE, freeCells: 10 }))).toHaveLength(2);
});

test('the log may be twice what is live, its history and two segments more, besides the one that fills up', () => {
  expect(bytesOverBound(2200, 1000, 100, 0)).toBe(0);
  expect(bytesOverBound(2251, 1000, 100, 50)).toBe(1);
});

test.for([
  { now: 1499, tombstone: 'keep', entry: 'keep' },
  { now: 1500, tombstone: 'drop', entry: 'drop' },
  { now: 9000, snapshot: { sequence: 7, takenAt: 999 }, tombstone: 'keep', entry: 'keep' },
  { now: 9000, snapshot: { sequence: 7, takenAt: 1000 }, tombstone: 'keep', entry: 'replace' },
  { now: 9000, snapshot: { sequence: 7, takenAt: 1500 }, tombstone: 'drop', entry: 'drop' },
  { now: 9000, snapshot: { sequence: 6, takenAt: 1500 }, tombstone: 'keep', entry: 'replace' },
])('write 7, which ended at 1000 with a grace of 500: %j', ({ now, snapshot, tombstone, entry }) => {
  const fates = [true, false].map((isTombstone) =>
    fateOf({ isTombstone, endsAt: 1000, sequence: 7 }, horizonAt(now, 500, snapshot)),
  );
  expect(fates).toEqual([tombstone, entry]);
});
