/**
 * Reads ranges of keys and entries. What the ordered index has not followed yet is read before, in steps between
 * which other threads can write.
 */
import type { IndexContext } from '../index/index-context.ts';
import type { KeyRange } from '../index/ordered/key-tree/key-range.ts';
import type { StoreSession } from '../threads/store-session.ts';
import type { CollectedEntries } from './collected-entries.ts';
import { EntryCollector, RECORDS_PER_STEP, type EntryQuery } from './entry-collector.ts';
import { skipKeys, WrittenKeys, type SkipQuery, type SkipSteps } from './key-skipping.ts';
import { HEAD_LIMIT_MAX } from './range-heads.ts';

export class RangeReads {
  readonly #context: IndexContext;
  readonly #session: StoreSession;
  readonly #entries: EntryCollector;

  constructor(context: IndexContext) {
    this.#context = context;
    this.#session = context.session;
    this.#entries = new EntryCollector(context);
  }

  /**
   * Up to `limit` keys of the range, in byte order: those that exist, and those that were deleted after
   * sequence `since`; 0 for all that the store still has a record of. Throws what {@link entries} throws.
   */
  keys(range: KeyRange, reverse: boolean, limit: number, since: number): readonly Uint8Array[] {
    const { ordered } = this.#context.index;
    return this.#read(() =>
      limit === 0 || ordered.advance(RECORDS_PER_STEP)
        ? ordered.list(range, reverse, limit, since).toArray(range.omitted)
        : undefined,
    );
  }

  /**
   * A consistent view of the entries of up to `limit` keys, in byte order.
   * Throws `STORAGE_NOT_ORDERED`, `STORAGE_ORDER_FULL`, `STORAGE_CORRUPT`, `STORAGE_IO`, `STORAGE_BUSY`.
   */
  entries(range: KeyRange, reverse: boolean, limit: number, query: EntryQuery): CollectedEntries {
    return this.#read(() => this.#entries.collect(range, reverse, limit, query));
  }

  /** See {@link skipKeys}. Throws what {@link entries} throws. */
  *skip(range: KeyRange, query: SkipQuery): SkipSteps {
    const { ordered } = this.#context.index;
    const steps = skipKeys(this.#context, range, query);
    let step = this.#read(() => (ordered.advance(RECORDS_PER_STEP) ? steps.next() : undefined));
    for (; step.done !== true; step = this.#session.run(() => steps.next())) yield;
    return step.value;
  }

  /** Whether {@link entries} of the present state would not need the ordered index; see `range-heads.ts`. */
  hasHead(range: KeyRange, reverse: boolean, limit: number): boolean {
    if (limit > HEAD_LIMIT_MAX) return false;
    return this.#session.run(() => this.#entries.heads.known(range, reverse, limit) !== undefined);
  }

  /** For the counts of a snapshot that is taken next. */
  trackWrites(): WrittenKeys {
    return this.#session.run(() => new WrittenKeys(this.#context));
  }

  /**
   * Brings the ordered index closer to the end of the log, for a few milliseconds at most. Returns whether it
   * is complete, so that a range has nothing left to do; with `settles`, whether nothing is left that would
   * make ranges faster. Throws what {@link entries} throws.
   */
  advance(settles: boolean): boolean {
    const { ordered } = this.#context.index;
    ordered.requireOrder();
    // Every page asks before it reads, and would take the lock twice.
    if (!settles && !this.#session.isOpenToOthers && ordered.isCurrent) return true;
    return this.#session.run(() => ordered.advance(RECORDS_PER_STEP) && (!settles || ordered.settle()));
  }

  /** Repeats `step`, each time under the writer lock, until it has a result. */
  #read<Result>(step: () => Result | undefined): Result {
    this.#context.index.ordered.requireOrder();
    for (;;) {
      const result = this.#session.run(step);
      if (result !== undefined) return result;
      this.#session.yield();
    }
  }
}
