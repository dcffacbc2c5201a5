/**
 * Proves that the memory of a store is what it begins with and no more, with enough frames to work, and an
 * entry in the table for every page of the address space.
 */
import { expect, test } from 'vitest';

import { PAGE_LOG2_MIN, PAGES_MIN } from '../../src/format/geometry.ts';
import { planMemory, type StoreMemory } from '../../src/index/store-memory.ts';

const MEBIBYTE = 2 ** 20;

function plan(pageLog2: number, ringBytes: number, indexBytesMax: number, orderedBytesMax = 0): StoreMemory {
  const allocate = (bytes: number): ArrayBuffer => new ArrayBuffer(bytes);
  return planMemory({ allocate, indexBytesMax, orderedBytesMax }, pageLog2, ringBytes);
}

test('a small budget is stretched to the fewest frames, a larger one is used up', () => {
  expect(plan(17, 1, 10_240).ring.byteLength).toBe(PAGES_MIN * 2 ** 17);
  expect(plan(17, 20.5 * 2 ** 17, 10_240).ring.byteLength).toBe(20 * 2 ** 17);
});

test('the ring ends below 2 GiB whatever the budget, since its offsets are signed 32-bit numbers', () => {
  const ringBytes = (pageLog2: number, budget: number): number => {
    const asked: number[] = [];
    const allocate = (bytes: number): ArrayBuffer => {
      asked.push(bytes);
      return new ArrayBuffer(8);
    };
    planMemory({ allocate, indexBytesMax: 10_240, orderedBytesMax: 0 }, pageLog2, budget);
    return Math.max(...asked);
  };
  for (const pageLog2 of [17, 20]) {
    for (const budget of [2047 * MEBIBYTE, 2 ** 31, 3 * 2 ** 30, Number.MAX_SAFE_INTEGER]) {
      expect(ringBytes(pageLog2, budget)).toBe(2047 * MEBIBYTE);
    }
  }
});

test('each page of 64 GiB has its two entries in the table, beside those of the read cache', () => {
  expect(plan(20, 1, 10_240).pageTable.buffer.byteLength).toBe(8 * (2 ** 36 / 2 ** 20) + 132 * 1024);
  expect(plan(17, 1, 10_240).pageTable.buffer.byteLength).toBe(8 * (2 ** 36 / 2 ** 17) + 132 * 1024);
});

test('both indexes begin small, and with no more than they may take', () => {
  const bytes = (indexBytesMax: number, orderedBytesMax: number): number[] => {
    const memory = plan(17, 1, indexBytesMax, orderedBytesMax);
    const { first, second } = memory.indexTables;
    return [first.byteLength, second.byteLength, memory.ordered.buffer.byteLength];
  };
  expect(bytes(10_240, 0)).toEqual([8192, 8192, 0]);
  expect(bytes(2 ** 16, 1)).toEqual([16_384, 16_384, 4096]);
  expect(bytes(2 ** 30, 2 ** 29)).toEqual([65_536, 65_536, 4096]);
});

test('a system that gives too little is an error', () => {
  const allocate = (): never => {
    throw new RangeError('Array buffer allocation failed');
  };
  expect(() =>
    planMemory({ allocate, indexBytesMax: 2 ** 30, orderedBytesMax: 0 }, PAGE_LOG2_MIN, 1),
  ).toThrow(expect.objectContaining({ code: 'STORAGE_NO_MEMORY' }));
});
