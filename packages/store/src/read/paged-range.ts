/** A range of a store that is read a page at a time. It owns the bounds, the limit, the signal and the pauses. */
import type { Awaitable } from '../base/awaitable.ts';
import { ReadSlices } from '../base/read-slices.ts';
import { NOT_JSON } from '../input/likely-mistakes.ts';
import { checkRange, optionsOf, type CheckedRange, type RangeOptions } from '../input/range.ts';
import type { StoreRange } from './ranges.ts';

export interface RangePage<Item> {
  readonly items: readonly Item[];
  /** The key after which the range continues; undefined at its end. The pager copies it. */
  readonly last: Uint8Array | undefined;
}

/** Reads the first items of `range`, at most its limit. */
export type ReadPage<Item> = (
  range: RangeOptions & { readonly limit: number },
  isFirst: boolean,
) => Awaitable<RangePage<Item>>;

/** Decides how long to wait between two pages. */
export type Pace = Pick<ReadSlices, 'afterStep'>;

type Keyed = Uint8Array | readonly [key: Uint8Array, ...unknown[]];

/** The pages of a range for work that handles many items at a time. The last may be empty. `list` reads its whole range. */
export function pagesOf<Item extends Keyed>(
  range: RangeOptions,
  pageItems: number,
  list: (range: RangeOptions) => Awaitable<readonly Item[]>,
  pace?: Pace,
): AsyncGenerator<readonly Item[], void, undefined> {
  return new PagedRange(checkRange(range), pageItems, async (rest) => {
    const items = await list(rest);
    const last: Keyed | undefined = items[rest.limit - 1];
    return { items, last: last === undefined || ArrayBuffer.isView(last) ? last : last[0] };
  }).pages(pace);
}

export class PagedRange<Item> implements StoreRange<Item> {
  readonly #range: CheckedRange;
  readonly #pageItems: number;
  readonly #read: ReadPage<Item>;

  constructor(range: CheckedRange, pageItems: number, read: ReadPage<Item>) {
    this.#range = range;
    this.#pageItems = pageItems;
    this.#read = read;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Item, void, undefined> {
    const { signal } = this.#range;
    const slices = new ReadSlices();
    for await (const items of this.pages(slices)) {
      for (const item of items) {
        signal?.throwIfAborted();
        yield item;
        if (slices.isOverAfterItem()) await slices.pause();
      }
    }
  }

  async toArray(): Promise<Item[]> {
    const all: Item[] = [];
    for await (const items of this.pages()) for (const item of items) all.push(item);
    return all;
  }

  /** The same range, already read; undefined if it takes a further page. */
  async ifOnePage(): Promise<PagedRange<Item> | undefined> {
    const range = this.#range;
    if (range.isEmpty || range.limit === 0) return this;
    range.signal?.throwIfAborted();
    const { items, last } = await this.#read(optionsOf(range, Math.min(range.limit, this.#pageItems)), true);
    if (last !== undefined && items.length < range.limit) return undefined;
    return new PagedRange(range, this.#pageItems, () => ({ items, last: undefined }));
  }

  toJSON(): object {
    return NOT_JSON.toJSON();
  }

  async *pages(pace: Pace = new ReadSlices()): AsyncGenerator<readonly Item[], void, undefined> {
    const range = this.#range;
    let after: Uint8Array | undefined;
    for (let left = range.isEmpty ? 0 : range.limit; left > 0;) {
      range.signal?.throwIfAborted();
      const { items, last } = await this.#read(
        optionsOf(range, Math.min(left, this.#pageItems), after),
        after === undefined,
      );
      // The caller may change the keys that it gets.
      after = last && Uint8Array.from(last);
      left = last === undefined ? 0 : left - items.length;
      yield items;
      if (left > 0) await pace.afterStep();
    }
  }
}
