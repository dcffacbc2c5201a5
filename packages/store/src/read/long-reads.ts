/**
 * Reads of a whole range for the layers whose calls are asynchronous. The calls of an engine are synchronous, so these ask its
 * range for the form that lets the event loop run. See `docs/internals/long-work.md`.
 */
import type { Awaitable } from '../base/awaitable.ts';
import type { RangeOptions } from '../input/range.ts';
import type { StoreRange } from './ranges.ts';

/** The entries of a range up to its limit. */
export interface SkippedRange {
  readonly count: number;
  /** The key after which the range continues; undefined if nothing follows. A range of an engine has that of the whole store. */
  readonly last: Uint8Array | undefined;
}

/** A range of an engine. Both calls see the state of the call, and return a promise only if they are long. */
export interface SlicedRange<Item> {
  collectInSlices(): Awaitable<Item[]>;
  skipInSlices(): Awaitable<SkippedRange>;
}

interface CountedStore {
  keys(range?: RangeOptions): StoreRange<Uint8Array>;
  count(range?: RangeOptions): Awaitable<number>;
}

export function collectInSlices<Item>(range: StoreRange<Item>): Awaitable<Item[]> {
  return (range as Partial<SlicedRange<Item>>).collectInSlices?.() ?? range.toArray();
}

/** Undefined unless the keys are those of an engine. */
export function skipInSlices(store: CountedStore, range?: RangeOptions): Awaitable<SkippedRange> | undefined {
  return (store.keys(range) as Partial<SlicedRange<Uint8Array>>).skipInSlices?.();
}

export async function countInSlices(store: CountedStore, range?: RangeOptions): Promise<number> {
  const skipped = skipInSlices(store, range);
  return skipped === undefined ? store.count(range) : (await skipped).count;
}
