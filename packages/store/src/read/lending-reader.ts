/** How the library's own layers read keys and values in place, without an array for each. */
import type { CheckedRange } from '../input/range.ts';

/**
 * Makes something of the `length` bytes from word `from` on, which are followed by zeros up to a whole word. They are the engine's
 * own memory, and do not change during the call. It must not throw or call the engine, and its result may be dropped.
 */
export type Take<Item> = (words: Int32Array, from: number, length: number) => Item;

/** An engine that lends its memory, so that keys and values need no arrays. A value that it cannot lend comes as an array. */
export interface LendingReader {
  takeValue<Item>(key: Uint8Array, take: Take<Item>): Item | Uint8Array | undefined;
  /** The result of `keyAt` has to be valid only until its next call. */
  takeValues<Item>(
    count: number,
    keyAt: (index: number) => Uint8Array,
    take: Take<Item>,
  ): (Item | Uint8Array | undefined)[];
  /** Without `takeValue`, there are only keys. */
  takeRange<Key, Item>(
    range: CheckedRange,
    takeKey: Take<Key>,
    takeValue?: Take<Item>,
  ): TakenRange<Key, Item>;
}

export interface TakenRange<Key, Item> {
  readonly keys: Key[];
  readonly values: (Item | Uint8Array)[];
}

/** The files of an engine in another process. It returns `unknown` for a key that only that engine can read. */
export interface FileReader {
  takeValue<Item>(key: Uint8Array, take: Take<Item>): Item | Uint8Array | undefined | 'unknown';
}
