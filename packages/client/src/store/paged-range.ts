/** A range that is read page by page, each when the caller gets there. */
import { checkRange, type CheckedRange, type RangeOptions, type StoreRange } from '@htkv/store';
import { JSON_WARNING } from '@htkv/store/internal';

import type { Connection } from '../connection/connection.ts';
import { boundTexts, type JsonEntry } from '../wire/wire.ts';

const PAGE_ENTRIES = 1000;
/** Proxies refuse longer URLs. */
const URL_CHARACTERS_MAX = 6000;

interface Page {
  readonly entries: readonly JsonEntry[];
  readonly cursor?: string;
}

export class PagedRange<Item> implements StoreRange<Item> {
  readonly #connection: Connection;
  readonly #range: CheckedRange;
  readonly #convert: (entry: JsonEntry) => Item;
  readonly #query: URLSearchParams;

  /** Without `values`, the entries that are converted have none. Throws a `TypeError` or `RangeError`. */
  constructor(
    connection: Connection,
    range: RangeOptions,
    values: boolean,
    convert: (entry: JsonEntry) => Item,
  ) {
    this.#connection = connection;
    this.#range = checkRange(range);
    this.#convert = convert;
    this.#query = new URLSearchParams({ ...boundTexts(this.#range.keys), encoding: 'base64' });
    if (range.reverse === true) this.#query.set('reverse', 'true');
    if (!values) this.#query.set('values', 'false');
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Item, void, undefined> {
    const { limit, signal, isEmpty } = this.#range;
    let left = isEmpty ? 0 : limit;
    let cursor: string | undefined;
    while (left > 0) {
      signal?.throwIfAborted();
      const { entries, cursor: next } = await this.#page(Math.min(left, PAGE_ENTRIES), cursor);
      for (const entry of entries) {
        signal?.throwIfAborted();
        yield this.#convert(entry);
      }
      if (next === undefined) return;
      cursor = next;
      left -= entries.length;
    }
  }

  async toArray(): Promise<Item[]> {
    const items: Item[] = [];
    for await (const item of this) items.push(item);
    return items;
  }

  toJSON(): object {
    return JSON_WARNING.toJSON();
  }

  async #page(limit: number, cursor: string | undefined): Promise<Page> {
    const query = new URLSearchParams(this.#query);
    query.set('limit', String(limit));
    if (cursor !== undefined) query.set('cursor', cursor);
    const path = `entries?${query.toString()}`;
    const { signal } = this.#range;
    if (path.length <= URL_CHARACTERS_MAX)
      return (await this.#connection.ask(path, undefined, signal)) as Page;
    const body = {
      ...Object.fromEntries(query),
      limit,
      reverse: query.has('reverse'),
      values: !query.has('values'),
    };
    return (await this.#connection.ask('entries', body, signal)) as Page;
  }
}
