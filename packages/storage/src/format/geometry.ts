/**
 * The units of measurement of the log. Items are measured in units. No record crosses the end of a
 * page, so that a page in memory is the image of the same page in the file. A slot is one segment's share of
 * the 32-bit address space.
 */
import { assert } from '@htkv/base';

export const UNIT_LOG2 = 4;
/** Bytes in a unit. Every item of the log begins at a multiple of it. */
export const UNIT_BYTES: number = 1 << UNIT_LOG2;

export const SLOT_LOG2 = 26;
/** Address space per segment, and so its maximum length. */
export const SLOT_BYTES: number = 1 << SLOT_LOG2;
/** Records are aligned to a unit, or in a store for a longer log to up to 256 bytes; see `address.ts`. */
export const ALIGNMENT_LOG2_MAX = 8;
/** Slots of a store with that alignment. */
export const SLOT_COUNT_MAX: number = 1 << (32 - (SLOT_LOG2 - ALIGNMENT_LOG2_MAX));

export const PAGE_LOG2_MIN = 17;
export const PAGE_LOG2_MAX = 20;

assert(PAGE_LOG2_MAX <= 16 + UNIT_LOG2, 'the units of a record fit 16 bits');

/** Minimum number of pages that a store keeps in memory. */
export const PAGES_MIN = 8;

/**
 * Page size of a new store: 1 MiB, or less if segments are smaller or the memory does not hold
 * {@link PAGES_MIN} such pages, but always large enough for the longest key.
 */
export function pageLog2For(segmentBytesMax: number, memoryBudget: number): number {
  const fits = Math.min(
    Math.ceil(Math.log2(segmentBytesMax)),
    Math.floor(Math.log2(memoryBudget / PAGES_MIN)),
  );
  return Math.min(PAGE_LOG2_MAX, Math.max(PAGE_LOG2_MIN, fits));
}

/** Longer values get a file of their own: a quarter of a page. */
export function inlineValueBytesMax(pageLog2: number): number {
  return (1 << pageLog2) >>> 2;
}

const INSIDE_UNIT = UNIT_BYTES - 1;

/**
 * `bytes`, any safe integer, rounded up to whole units. Avoids a division, since every read and write calls
 * it.
 */
export function alignToUnit(bytes: number): number {
  return bytes + (~(bytes - 1) & INSIDE_UNIT);
}
