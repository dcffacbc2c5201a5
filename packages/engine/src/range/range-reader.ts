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
