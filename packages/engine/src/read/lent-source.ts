/** The reads of a query that take no array for each key and value. */
import type { Awaitable } from '@htkv/store';
import type { CheckedRange, LentRanges, LentReads, Take, TakenRange } from '@htkv/store/internal';

import type { ReadMarks } from '../base/read-marks.ts';
import { takeRange } from './entry-range-reader.ts';
import type { EntrySource } from './entry-source.ts';
import { readInSlices } from './long-read.ts';

export class LentSource implements LentReads {
  readonly #source: EntrySource;
  readonly #engine: { readonly marks: ReadMarks | undefined };

  constructor(source: EntrySource, engine: { readonly marks: ReadMarks | undefined }) {
    this.#source = source;
    this.#engine = engine;
  }

  takeValues<Item>(
    count: number,
    keyAt: (index: number) => Uint8Array,
    take: Take<Item>,
  ): (Item | Uint8Array | undefined)[] {
    const source = this.#source.steady();
    const { keys } = source.context;
    const { marks } = this.#engine;
    source.requireOpen();
    // Read marks need the length of a value.
    if (marks === undefined && source.isCurrent) {
      const values = keys.many.takeValues(count, keyAt, source.hasExpired, take);
      // Another thread may have written meanwhile.
      if (source.isCurrent) return values as (Item | Uint8Array | undefined)[];
    }
    return Array.from({ length: count }, (_, index) => {
      const value = source.records.value(keyAt(index), source.hasExpired);
      if (value !== undefined) marks?.note(keys.view.lastHash, value.length);
      return value;
    });
  }

  takeRange<Key, Item>(
    range: CheckedRange,
    takeKey: Take<Key>,
    takeValue?: Take<Item>,
  ): TakenRange<Key, Item> {
    return takeRange(this.#source.steady(), range, takeKey, takeValue);
  }

  advanceOrder(range?: CheckedRange): boolean {
    return (range !== undefined && this.#source.hasHead(range)) || this.#source.advanceOrder();
  }

  readInSlices<Result>(
    begin: (ranges: LentRanges) => () => Result | undefined,
    signal?: AbortSignal,
  ): Awaitable<Result> {
    return readInSlices(this.#source, (source) => begin(new LentSource(source, this.#engine)), signal);
  }
}
