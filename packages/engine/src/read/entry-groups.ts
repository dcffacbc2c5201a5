/** One pass over a range, a group of entries at a time. It keeps only its last key. */
import type { CollectedEntries, EntryParts, KeyRange } from '@htkv/storage/internal';
import { rangeAfter, type CheckedRange, type SkippedRange } from '@htkv/store/internal';

import type { EntrySource } from './entry-source.ts';

/** Keys that are read as one group. */
export const KEYS_PER_GROUP = 256;
/** A group of long values has fewer keys, so that it takes little memory. */
const VALUE_BYTES_PER_GROUP = 1024 * 1024;
const KEYS_ONLY: EntryParts = { values: false };

export class EntryGroups {
  readonly #source: EntrySource;
  readonly #range: CheckedRange;
  readonly #query: EntryParts;
  readonly #omitted: number;
  /** The maximum number of keys in the next group. */
  #most: number;
  /** The last key of the group before; undefined before the first group. */
  #lastKey: Uint8Array | undefined;
  #hasEnded = false;

  /** The first group has up to `first` keys. Keys lack their first `omitted` bytes. */
  constructor(source: EntrySource, range: CheckedRange, wanted: EntryParts, omitted: number, first: number) {
    const { values, heads = false, text = false, textKeys = false, sharesBuffers = false, take } = wanted;
    const { hasExpired } = source;
    this.#source = source;
    this.#range = range;
    const valueBytesMax = VALUE_BYTES_PER_GROUP;
    this.#query = { values, heads, text, textKeys, sharesBuffers, take, hasExpired, valueBytesMax };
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
    this.#continueAfter(entries.lastKey);
    // A group beyond the limit follows one with expired entries, of which there may be many more.
    this.#most = Math.min(KEYS_PER_GROUP, Math.max(limit, 2 * most));
    return entries;
  }

  /** Passes up to `limit` entries without reading them, and returns their number; undefined if they have to be read. */
  *skip(limit: number): Generator<undefined, number | undefined, undefined> {
    const { reverse, signal } = this.#range;
    signal?.throwIfAborted();
    const skipped = yield* this.#source.skip(this.#rest, reverse, limit);
    if (skipped !== undefined) this.#continueAfter(skipped.lastKey);
    return skipped?.count;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** The key after which it continues. */
  get lastKey(): Uint8Array | undefined {
    return this.#lastKey;
  }

  end(): void {
    this.#hasEnded = true;
  }

  #continueAfter(key: Uint8Array | undefined): void {
    this.#lastKey = key;
    this.#hasEnded = key === undefined;
  }

  get #rest(): KeyRange {
    const keys = this.#lastKey === undefined ? this.#range.keys : rangeAfter(this.#range, this.#lastKey);
    return this.#omitted === 0 ? keys : { ...keys, omitted: this.#omitted };
  }
}

/** The steps that count the entries of a range up to its limit. Only the last has a result. */
export function countingSteps(source: EntrySource, range: CheckedRange): () => SkippedRange | undefined {
  const steps = countEntries(source, range);
  return () => steps.next().value;
}

function* countEntries(
  source: EntrySource,
  range: CheckedRange,
): Generator<undefined, SkippedRange, undefined> {
  const { limit } = range;
  const groups = new EntryGroups(source, range, KEYS_ONLY, 0, KEYS_PER_GROUP);
  let count = 0;
  for (let canSkip = !range.isEmpty; ; yield) {
    const skipped: number | undefined =
      canSkip && limit - count > KEYS_PER_GROUP ? yield* groups.skip(limit - count) : undefined;
    canSkip = skipped !== undefined;
    if (skipped !== undefined && (count += skipped) === limit) return { count, last: groups.lastKey };
    const entries = skipped === undefined ? groups.next() : undefined;
    for (let index = 0; entries !== undefined && index < entries.count; index += 1) {
      const expiresAt = entries.expiryAt(index);
      if (expiresAt !== undefined && source.hasExpired(expiresAt)) continue;
      if ((count += 1) === limit) return { count, last: entries.keyAt(index) };
    }
    if (groups.hasEnded) return { count, last: undefined };
  }
}
