/** One iteration over a range, a group of entries at a time. It keeps only its last key. */
import type { CollectedEntries, EntryParts, KeyRange } from '@htkv/storage';

import type { EntrySource } from './entry-source.ts';
import { rangeBehind, type CheckedRange } from './range.ts';

/** Keys that are read as one group. */
export const KEYS_PER_GROUP = 256;

export class EntryGroups {
  readonly #source: EntrySource;
  readonly #range: CheckedRange;
  readonly #query: EntryParts;
  readonly #omitted: number;
  /** Keys of the next group. */
  #most: number;
  /** The last key of the group before; undefined before the first group. */
  #lastKey: Uint8Array | undefined;
  #hasEnded = false;

  /** The first group has up to `first` keys. Keys lack their first `omitted` bytes. */
  constructor(source: EntrySource, range: CheckedRange, wanted: EntryParts, omitted: number, first: number) {
    const { values, heads = false, text = false, textKeys = false } = wanted;
    this.#source = source;
    this.#range = range;
    this.#query = { values, heads, text, textKeys, hasExpired: source.hasExpired };
    this.#omitted = omitted;
    // An empty range reads nothing, but throws if the store has no ordered index.
    this.#most = range.isEmpty ? 0 : Math.min(first, range.limit);
  }

  /** The next group, which may be empty; undefined at the end, and after a call that has thrown. */
  next(): CollectedEntries | undefined {
    if (this.#hasEnded) return undefined;
    this.#hasEnded = true;
    const { reverse, limit, signal } = this.#range;
    const most = this.#most;
    if (most > 0) signal?.throwIfAborted();
    const entries = this.#source.collect(this.#rest, reverse, most, this.#query);
    this.#lastKey = entries.lastKey;
    this.#hasEnded = entries.lastKey === undefined;
    // A group beyond the limit follows one with expired entries, of which there may be many more.
    this.#most = Math.min(KEYS_PER_GROUP, Math.max(limit, 2 * most));
    return entries;
  }

  end(): void {
    this.#hasEnded = true;
  }

  get #rest(): KeyRange {
    const keys = this.#lastKey === undefined ? this.#range.keys : rangeBehind(this.#range, this.#lastKey);
    return this.#omitted === 0 ? keys : { ...keys, omitted: this.#omitted };
  }
}
