/** A range that is read page by page, each when the caller gets there. */
import { checkRange, type CheckedRange, type RangeOptions, type StoreRange } from '@htkv/store';
import { isInside, JSON_WARNING, rangeAfter } from '@htkv/store/internal';

import type { AnswerCheck, Connection } from '../connection/connection.ts';
import { boundTexts, fromBase64, isEntry, type JsonEntry } from '../wire/wire.ts';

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
    let previous: Page | undefined;
    while (left > 0) {
      signal?.throwIfAborted();
      previous = await this.#page(Math.min(left, PAGE_ENTRIES), previous);
      const { entries, cursor } = previous;
      for (const entry of entries) {
        signal?.throwIfAborted();
        yield this.#convert(entry);
      }
      if (cursor === undefined) return;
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

  async #page(limit: number, previous: Page | undefined): Promise<Page> {
    const query = new URLSearchParams(this.#query);
    query.set('limit', String(limit));
    if (previous?.cursor !== undefined) query.set('cursor', previous.cursor);
    const path = `entries?${query.toString()}`;
    const { signal } = this.#range;
    const isPage: AnswerCheck = ({ entries, cursor = '' }) =>
      Array.isArray(entries) &&
      entries.length <= limit &&
      entries.every((entry) => isEntry(entry, !query.has('values'))) &&
      typeof cursor === 'string';
    if (path.length <= URL_CHARACTERS_MAX)
      return (await this.#connection.ask(path, isPage, undefined, signal)) as Page;
    const body = {
      ...Object.fromEntries(query),
      limit,
      reverse: query.has('reverse'),
      values: !query.has('values'),
    };
    const isAnswer: AnswerCheck = (page) =>
      isPage(page) && this.#continues(page as unknown as Page, previous);
    return (await this.#connection.ask('entries', isAnswer, body, signal)) as Page;
  }

  /** A redirect can turn the `POST` into a `GET` without bounds, whose answer is the first page of the whole store. */
  #continues({ entries }: Page, previous: Page | undefined): boolean {
    let last = previous?.entries.at(-1);
    return entries.every((entry) => {
      const rest = last === undefined ? this.#range.keys : rangeAfter(this.#range, fromBase64(last.key));
      last = entry;
      return entry.encoding === 'base64' && isInside(fromBase64(entry.key), rest);
    });
  }
}
