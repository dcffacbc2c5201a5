/**
 * Reads ranges of keys and entries. What the ordered index has not followed yet is read before, in steps between
 * which other threads can write.
 */
import type { KeyRange } from '../index/ordered/key-tree/key-range.ts';
import type { StoreSession } from '../threads/store-session.ts';
import type { StoreParts } from '../store-parts.ts';
import type { CollectedEntries } from './collected-entries.ts';
import type { EntryQuery } from './entry-collector.ts';

/** Records of the log that the ordered index follows in one step: a few milliseconds, if all keys are new. */
const RECORDS_PER_STEP = 1024;

export class RangeReads {
  readonly #parts: Pick<StoreParts, 'index' | 'entries'>;
  readonly #session: StoreSession;

  constructor(parts: Pick<StoreParts, 'index' | 'entries'>, session: StoreSession) {
    this.#parts = parts;
    this.#session = session;
  }

  /**
   * Up to `limit` keys of the range, in byte order: those that exist, and those that were deleted behind place
   * `since` of the commit order; 0 for all that the store still has a record of. Throws as {@link entries}.
   */
  keys(range: KeyRange, reverse: boolean, limit: number, since: number): readonly Uint8Array[] {
    return this.#read(() =>
      this.#isComplete(limit) ? this.#parts.index.ordered.list(range, reverse, limit, since) : undefined,
    );
  }

  /**
   * A consistent view of the entries of up to `limit` keys, in byte order.
   * Throws `STORAGE_NOT_ORDERED`, `STORAGE_ORDER_FULL`, `STORAGE_CORRUPT`, `STORAGE_IO`, `STORAGE_BUSY`.
   */
  entries(range: KeyRange, reverse: boolean, limit: number, query: EntryQuery): CollectedEntries {
    const { entries } = this.#parts;
    return this.#read(() =>
      entries.hasKeys(range, reverse, limit, query) || this.#isComplete(limit)
        ? entries.collect(range, reverse, limit, query)
        : undefined,
    );
  }

  /**
   * Brings the ordered index closer to the end of the log, for a few milliseconds at most. Returns whether it is
   * complete, so that a range has nothing left to do; with `settles`, whether nothing is left that would make ranges
   * faster. Throws as {@link entries}.
   */
  advance(settles: boolean): boolean {
    const { ordered } = this.#parts.index;
    ordered.requireOrder();
    return this.#session.run(() => ordered.advance(RECORDS_PER_STEP) && (!settles || ordered.settle()));
  }

  /** Takes a step towards the end of the log, and returns whether `limit` keys can be listed now. */
  #isComplete(limit: number): boolean {
    return limit === 0 || this.#parts.index.ordered.advance(RECORDS_PER_STEP);
  }

  /** Repeats `step`, each time under the writer lock, until it has a result. */
  #read<Result>(step: () => Result | undefined): Result {
    this.#parts.index.ordered.requireOrder();
    for (;;) {
      const result = this.#session.run(step);
      if (result !== undefined) return result;
      this.#session.yield();
    }
  }
}
