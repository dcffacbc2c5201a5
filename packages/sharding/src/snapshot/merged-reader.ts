/** Sorted ranges as one, lazily. */
import type { RangeOptions, RangeReader } from '@htkv/engine';
import { compareBytes } from '@htkv/state';
import { NOT_JSON, ReadSlices } from '@htkv/store/internal';

export class MergedReader<Item> implements RangeReader<Item> {
  readonly #sources: readonly Iterable<Item>[];
  readonly #keyOf: (item: Item) => Uint8Array;
  readonly #range: RangeOptions;

  /** `range` is that of each source. */
  constructor(
    sources: readonly Iterable<Item>[],
    keyOf: (item: Item) => Uint8Array,
    range: RangeOptions = {},
  ) {
    this.#sources = sources;
    this.#keyOf = keyOf;
    this.#range = { limit: range.limit, reverse: range.reverse };
  }

  *[Symbol.iterator](): Generator<Item, void, undefined> {
    const heads: { readonly rest: Iterator<Item>; item: Item }[] = [];
    try {
      for (const source of this.#sources) {
        const rest = source[Symbol.iterator]();
        const { value, done } = rest.next();
        if (done !== true) heads.push({ rest, item: value });
      }
      const { limit = Number.POSITIVE_INFINITY } = this.#range;
      for (let left = limit; left > 0 && heads.length > 0; left -= 1) {
        const head = heads.reduce((first, next) => (this.#isBefore(next.item, first.item) ? next : first));
        yield head.item;
        const { value, done } = head.rest.next();
        if (done === true) heads.splice(heads.indexOf(head), 1);
        else head.item = value;
      }
    } finally {
      for (const { rest } of heads) rest.return?.();
    }
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Item, void, undefined> {
    const slices = ReadSlices.ofLongWork();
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

  count(): number {
    let count = 0;
    for (const _ of this) count += 1;
    return count;
  }

  #isBefore(left: Item, right: Item): boolean {
    const order = compareBytes(this.#keyOf(left), this.#keyOf(right));
    return this.#range.reverse === true ? order > 0 : order < 0;
  }
}
