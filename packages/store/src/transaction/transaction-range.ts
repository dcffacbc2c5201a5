/**
 * The entries of a range in a transaction, lazily: those of its snapshot merged with its own writes. The part
 * that an iteration has passed counts as read.
 */
import { ReadSlices } from '../base/read-slices.ts';
import { NOT_JSON } from '../input/likely-mistakes.ts';
import { optionsOf, type CheckedRange } from '../input/range.ts';
import type { KvSnapshot } from '../read/kv-reader.ts';
import { MergedWrites, type Item, type OwnWrites } from './own-writes.ts';
import type { RangeRead, ReadSet } from './read-set.ts';

/** The parts of a transaction that an iteration uses. */
export interface RangeContext {
  readonly view: KvSnapshot;
  readonly writes: OwnWrites;
  readonly reads: ReadSet;
  /** Throws `ENGINE_TRANSACTION_ENDED`. */
  requireOpen(): void;
}

export class TransactionRange implements Iterable<Item>, AsyncIterable<Item> {
  readonly #context: RangeContext;
  readonly #range: CheckedRange;

  constructor(context: RangeContext, range: CheckedRange) {
    this.#context = context;
    this.#range = range;
  }

  *[Symbol.iterator](): Generator<Item, void, undefined> {
    const { limit, isEmpty } = this.#range;
    if (isEmpty || limit === 0) return;
    let left = limit;
    for (const item of this.#merged()) {
      yield item;
      left -= 1;
      if (left <= 0) return;
    }
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Item, void, undefined> {
    const slices = new ReadSlices();
    for (const item of this) {
      yield item;
      if (slices.isOverAfterItem()) await slices.pause();
    }
  }

  toArray(): Item[] {
    return [...this];
  }

  toJSON(): object {
    return NOT_JSON.toJSON();
  }

  *#merged(): Generator<Item, void, undefined> {
    const { view, writes, reads } = this.#context;
    const { keys, reverse } = this.#range;
    const own = new MergedWrites(writes, this.#range, view.timestamp);
    const read: RangeRead = { keys, reverse, reached: undefined, isWhole: false };
    reads.addRange(read);
    for (const item of view.entries(optionsOf(this.#range, Number.POSITIVE_INFINITY))) {
      this.#context.requireOpen();
      read.reached = item[0].slice();
      if (own.isOver) yield item;
      else yield* own.upTo(item);
      this.#context.requireOpen();
    }
    read.isWhole = true;
    for (const item of own.rest()) {
      yield item;
      this.#context.requireOpen();
    }
  }
}
