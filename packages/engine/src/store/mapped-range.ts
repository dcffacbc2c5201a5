/** A range with each item converted as it is read. */
import { whenReady } from '../base/awaitable.ts';
import type { RangeReader } from '../range/range-reader.ts';
import type { KeyPrefix } from './key-prefix.ts';
import type { Awaitable, StoreRange } from './store-range.ts';

export class MappedRange<Source, Item> implements StoreRange<Item> {
  readonly #source: StoreRange<Source>;
  readonly #convert: (item: Source) => Item;

  constructor(source: StoreRange<Source>, convert: (item: Source) => Item) {
    this.#source = source;
    this.#convert = convert;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Item, void, undefined> {
    for await (const item of this.#source) yield this.#convert(item);
  }

  toArray(): Awaitable<Item[]> {
    return whenReady(this.#source.toArray(), (items) => items.map(this.#convert));
  }
}

/** As {@link MappedRange}, of a range that is read at once. */
export function mappedReader<Source, Item>(
  source: RangeReader<Source>,
  convert: (item: Source) => Item,
): RangeReader<Item> {
  return source.mapped?.(convert) ?? new MappedRangeReader(source, convert);
}

/** Pairs of a range, with the prefix taken off their keys. */
export function strippedReader<Rest>(
  range: RangeReader<[key: Uint8Array, rest: Rest]>,
  prefix: KeyPrefix,
): RangeReader<[key: Uint8Array, rest: Rest]> {
  return range.behind?.(prefix.bytes) ?? mappedReader(range, ([key, rest]) => [prefix.strip(key), rest]);
}

/** Keys of a range, with the prefix taken off. */
export function strippedKeys(keys: RangeReader<Uint8Array>, prefix: KeyPrefix): RangeReader<Uint8Array> {
  return keys.behind?.(prefix.bytes) ?? mappedReader(keys, (key) => prefix.strip(key));
}

class MappedRangeReader<Source, Item> implements RangeReader<Item> {
  readonly #source: RangeReader<Source>;
  readonly #convert: (item: Source) => Item;

  constructor(source: RangeReader<Source>, convert: (item: Source) => Item) {
    this.#source = source;
    this.#convert = convert;
  }

  *[Symbol.iterator](): Generator<Item, void, undefined> {
    for (const item of this.#source) yield this.#convert(item);
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Item, void, undefined> {
    for await (const item of this.#source) yield this.#convert(item);
  }

  toArray(): Item[] {
    return this.#source.toArray().map(this.#convert);
  }

  count(): number {
    return this.#source.count();
  }
}
