/** The ranges that reads return, and ranges whose items are converted as they are read. */
import { whenReady, type Awaitable } from '../base/awaitable.ts';
import { JSON_WARNING } from '../input/likely-mistakes.ts';

/**
 * The items of a range, lazily and in key order. Each iteration starts from the beginning, only keeps its position, and
 * reads a group of items at a time.
 */
export interface StoreRange<Item> extends AsyncIterable<Item> {
  /** All items at once. To read a long range in parts, give a `limit`, and continue with `gt` the last key. */
  toArray(): Awaitable<Item[]>;
}

/**
 * An iterable of the items of a range, lazily and in key order, for `for` and for `for await`. Each iteration
 * starts from the beginning and only keeps its position. The asynchronous one lets the event loop run between
 * steps.
 */
export interface RangeReader<Item> extends Iterable<Item>, AsyncIterable<Item> {
  /** All items at once. */
  toArray(): Item[];
  /** The number of items. O(items). */
  count(): number;
  /** The same items with keys that lack `prefix`, with which all keys of the range begin. */
  behind?(prefix: Uint8Array): RangeReader<Item>;
  /**
   * The same range with each item converted as it is read, if the reader can do that without another pass. `keepsValues: false`
   * allows values to share buffers; {@link asText} is faster.
   */
  mapped?<Other>(convert: (item: Item) => Other, keepsValues?: boolean): RangeReader<Other>;
  /**
   * The entries of the same range with each value as UTF-8 text, if the reader can decode it without an array. With `textKeys`, a
   * key may come as text too; else it is bytes.
   */
  asText?<Other>(
    convert: (key: Uint8Array | string, value: string) => Other,
    textKeys?: boolean,
  ): RangeReader<Other>;
}

/** A range with each item converted as it is read. */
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

  toJSON(): object {
    return JSON_WARNING.toJSON();
  }
}

/** Converts each item of a synchronous range as it is read. */
export function mappedReader<Source, Item>(
  source: RangeReader<Source>,
  convert: (item: Source) => Item,
): RangeReader<Item> {
  return source.mapped?.(convert) ?? new MappedReader(source, convert);
}

class MappedReader<Source, Item> extends MappedRange<Source, Item> implements RangeReader<Item> {
  readonly #source: RangeReader<Source>;
  readonly #convert: (item: Source) => Item;

  constructor(source: RangeReader<Source>, convert: (item: Source) => Item) {
    super(source, convert);
    this.#source = source;
    this.#convert = convert;
  }

  *[Symbol.iterator](): Generator<Item, void, undefined> {
    for (const item of this.#source) yield this.#convert(item);
  }

  override toArray(): Item[] {
    return this.#source.toArray().map(this.#convert);
  }

  count(): number {
    return this.#source.count();
  }
}
