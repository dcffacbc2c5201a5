/**
 * Proves that the default budgets together leave the program enough memory in a small container and under
 * `ulimit -v`, by what the system says of its limits.
 */
import { AT_MEMORY } from '@htkv/development/durability';
import { DEFAULT_CONFIG } from '@htkv/engine';
import { budgetsFor } from '@htkv/storage/internal';
import { expect, test, vi } from 'vitest';

import { budgetForLog } from '../../src/config/memory-budget.ts';
import { SimulatedMachine } from '../simulated-machine.ts';

const MEBIBYTE = 1024 * 1024;

/** The budgets for pages and for the ordered index; all in mebibytes. */
function budgets(memory: number, addressSpace = Infinity): [pages: number, order: number] {
  const { memoryBudget, orderMemoryBudget } = budgetsFor(memory * MEBIBYTE, addressSpace * MEBIBYTE);
  return [memoryBudget / MEBIBYTE, orderMemoryBudget / MEBIBYTE];
}

test('both grow with the memory, to 256 MiB where there is plenty', () => {
  expect([64, 256, 512, 1024, 2048, 24_000].map((memory) => budgets(memory))).toEqual([
    [16, 16],
    [64, 16],
    [66, 31],
    [208, 104],
    [256, 256],
    [256, 256],
  ]);
});

test('from 512 MiB on, both budgets leave half of the memory, and the pages hold the largest batch', () => {
  for (let memory = 512; memory <= 4096; memory += 8) {
    const [pages, order] = budgets(memory);
    expect(pages + 2 * order, `${memory} MiB`).toBeLessThanOrEqual(memory / 2);
    expect(pages, `${memory} MiB`).toBeGreaterThanOrEqual(64 + 2);
  }
});

test('little address space makes them smaller, and nothing makes them less than an option may be', () => {
  expect(budgets(24_000, 480)).toEqual([60, 60]);
  expect(budgets(0, 0)).toEqual([1, 16]);
});

test('the limit of the container is the one that counts', () => {
  const limit = vi.spyOn(process, 'constrainedMemory').mockReturnValue(512 * MEBIBYTE);
  const { memoryBudget, orderMemoryBudget } = DEFAULT_CONFIG;
  limit.mockRestore();
  expect([memoryBudget, orderMemoryBudget]).toEqual([66 * MEBIBYTE, 31 * MEBIBYTE]);
});

test('the statistics name a budget that holds the log, until the engine has it', () => {
  const machine = new SimulatedMachine();
  const small = machine.open({ memoryBudget: MEBIBYTE });
  expect(small.stats().memoryBudgetWanted).toBeUndefined();
  for (let key = 0; key < 300; key += 1) small.putSync(`${key}`, new Uint8Array(10_000), AT_MEMORY);
  small.commitSync([], { durability: 'disk' });
  const { memoryBudgetWanted } = small.stats();
  small.closeSync();
  const large = machine.open({ memoryBudget: memoryBudgetWanted });
  expect([memoryBudgetWanted, large.stats().memoryBudgetWanted]).toEqual([4 * MEBIBYTE, undefined]);
  expect([budgetForLog(2 ** 40, MEBIBYTE, MEBIBYTE), budgetForLog(2 ** 40, 2 ** 31, 2 ** 31)]).toEqual([
    2047 * MEBIBYTE,
    undefined,
  ]);
});
