/**
 * Proves what the version of the seqlock means: nothing became visible or was rolled back as long as it is
 * unchanged, and records from a given sequence on are pending while it is odd; for every thread over the same
 * memory.
 */
import { expect, test } from 'vitest';

import { ControlMemory, controlBytes } from '../../src/threads/shared-memory.ts';
import { BatchSeqlock } from '../../src/threads/batch-seqlock.ts';

function twoOverOneMemory(): [BatchSeqlock, BatchSeqlock] {
  const memory = new ArrayBuffer(controlBytes(1));
  return [new BatchSeqlock(new ControlMemory(memory, 1)), new BatchSeqlock(new ControlMemory(memory, 1))];
}

test('the version changes when a batch begins, and when it ends', () => {
  const [one, other] = twoOverOneMemory();
  const before = other.version;
  expect([before & 1, other.isAt(before), other.isPending]).toEqual([0, true, false]);
  one.begin(5);
  const during = other.version;
  expect([during & 1, other.isAt(before), other.isAt(during), other.isPending]).toEqual([
    1,
    false,
    true,
    true,
  ]);
  one.end();
  const after = other.version;
  expect([after & 1, other.isAt(before), other.isAt(during), other.isPending]).toEqual([
    0,
    false,
    false,
    false,
  ]);
});

test('all records from a given sequence on are pending', () => {
  const [one, other] = twoOverOneMemory();
  one.begin(2 ** 40);
  expect([2 ** 40 - 1, 2 ** 40, 2 ** 40 + 1].map((sequence) => other.hides(sequence))).toEqual([
    false,
    true,
    true,
  ]);
});

test('a repair ends the batch of another thread, and ending none changes nothing', () => {
  const [one, other] = twoOverOneMemory();
  one.begin(1);
  other.end();
  const { version: mark } = one;
  one.end();
  expect([one.isPending, one.version]).toEqual([false, mark]);
});

test('one batch is pending at a time', () => {
  const [one, other] = twoOverOneMemory();
  one.begin(1);
  expect(() => other.begin(2)).toThrow('one batch is pending');
});
