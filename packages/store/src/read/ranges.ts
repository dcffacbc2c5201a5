/** The ranges that reads return, and ranges whose items are converted as they are read. */
import { isPromise, type Awaitable } from '../base/awaitable.ts';
import { visitInSlices } from '../base/read-slices.ts';
import { NOT_JSON } from '../input/likely-mistakes.ts';

/**
 * A lazy iterable over a range, in key order. Each iteration starts from the beginning, reads items in
 * batches, and holds only its position in between.
 */
export interface StoreRange<Item> extends AsyncIterable<Item> {
  /**
   * Collects all items into an array. To page through a long range, set `limit`, and pass the last key as
   * `gt` in the next call.
   */
  toArray(): Awaitable<Item[]>;
}

/**
 * A lazy iterable over a range, in key order, for both `for` and `for await`. Each iteration starts from the
 * beginning and holds only its position. Asynchronous iteration yields to the event loop between steps.
 */
export interface RangeReader<Item> extends Iterable<Item>, AsyncIterable<Item> {
  /** Collects all items into an array. */
  toArray(): Item[];
  /** The number of items. O(items). */
  count(): number;
  /**
   * Returns the same range with `prefix` removed from each key. Every key in the range must start with it.
   */
  behind?(prefix: Uint8Array): RangeReader<Item>;
  /**
   * The same range with each item converted as it is read, if the reader can do that without another pass. `keepsValues: false`
   * allows values to share buffers; {@link asText} is faster.
   */
  mapped?<Other>(convert: (item: Item) => Other, keepsValues?: boolean): RangeReader<Other>;
  /**
   * Returns the same range with values decoded as UTF-8 strings, if the reader can do so without an
   * intermediate array. With `textKeys`, keys may be strings too; otherwise they are bytes.
   */
  asText?<Other>(
    convert: (key: Uint8Array | string, value: string) => Other,
    textKeys?: boolean,
  ): RangeReader<Other>;
}

/** A range whose loops read a held state. */
export interface HoldingRange<Item> extends StoreRange<Item> {
  /** See {@link unheld}. */
  unheld(): StoreRange<Item>;
}

/** The same range for long work, which reads each part from the state of its time. So it keeps no space, and outlasts a restart. */
export function unheld<Range extends AsyncIterable<unknown>>(range: Range): Range {
  return ((range as Partial<HoldingRange<unknown>>).unheld?.() ?? range) as Range;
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
    const listed = this.#source.toArray();
    if (!isPromise(listed)) return listed.map(this.#convert);
    return listed.then((all) => {
      const items: Item[] = [];
      return visitInSlices(all, (item) => void items.push(this.#convert(item)))?.then(() => items) ?? items;
    });
  }

  /** @internal */
  unheld(): StoreRange<Item> {
    return new MappedRange(unheld(this.#source), this.#convert);
  }

  toJSON(): object {
    return NOT_JSON.toJSON();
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
