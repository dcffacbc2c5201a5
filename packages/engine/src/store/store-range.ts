/** The ranges of any store. */
import type { Awaitable } from '../base/awaitable.ts';

export type { Awaitable };

/**
 * The items of a range, lazily and in key order. Each iteration starts from the beginning, only keeps its position, and
 * reads a group of items at a time.
 */
export interface StoreRange<Item> extends AsyncIterable<Item> {
  /** All items at once. To read a long range in parts, give a `limit`, and go on with `gt` the last key. */
  toArray(): Awaitable<Item[]>;
}
