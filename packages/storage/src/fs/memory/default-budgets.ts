/**
 * The defaults of `memoryBudget` and `orderMemoryBudget`, from one sum: the process's memory limit, less what the program,
 * Node and the hash index need, is divided between the pages of the log and the ordered index. They are upper bounds for
 * one store; the account decides what each really gets.
 */
import { PROGRAM_SHARE, processMemory } from './memory-account.ts';

const MEBIBYTE = 1024 * 1024;
export const ORDER_BUDGET_MIN: number = 16 * MEBIBYTE;
/** The ordered index takes up to so many times its budget: the rest is for changes until it is saved. */
export const ORDER_SPACE = 2;
const BUDGET_MAX = 256 * MEBIBYTE;

/**
 * The share of memory for the hash index: six million keys for each 512 MiB, while their table grows or is
 * recovered.
 */
const INDEX_SHARE = 3 / 16;
/** The memory for Node, the commit thread, and buffers that wait for the garbage collector. */
const RUNTIME_BYTES = 160 * MEBIBYTE;
/**
 * The pages get at least enough to hold the largest batch, unless that exceeds `PAGES_SHARE_MAX` of all
 * memory.
 */
const BATCH_BYTES = 66 * MEBIBYTE;
const PAGES_SHARE_MAX = 1 / 4;
/**
 * The share of address space for one budget. It is small, because Node reserves some hundred MiB for the
 * commit thread.
 */
const SHARE_OF_ADDRESS_SPACE = 1 / 8;

/** Whole mebibytes. */
export interface MemoryBudgets {
  readonly memoryBudget: number;
  readonly orderMemoryBudget: number;
}

/** The budgets for a process that may use `memory` bytes, and `addressSpace` more bytes of address space. */
export function budgetsFor(memory: number, addressSpace: number): MemoryBudgets {
  const left = memory * (1 - PROGRAM_SHARE - INDEX_SHARE) - RUNTIME_BYTES;
  const most = Math.min(BUDGET_MAX, addressSpace * SHARE_OF_ADDRESS_SPACE);
  const pages = Math.min(most, memory * PAGES_SHARE_MAX, Math.max(BATCH_BYTES, left / 2));
  const order = Math.min(most, (left - pages) / ORDER_SPACE);
  return {
    memoryBudget: Math.max(MEBIBYTE, wholeMebibytes(pages)),
    orderMemoryBudget: Math.max(ORDER_BUDGET_MIN, wholeMebibytes(order)),
  };
}

export function defaultBudgets(): MemoryBudgets {
  const { meter } = processMemory;
  return budgetsFor(meter.memoryLimit(), meter.addressSpaceLeft());
}

function wholeMebibytes(bytes: number): number {
  return Math.floor(bytes / MEBIBYTE) * MEBIBYTE;
}
