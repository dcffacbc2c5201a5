/** The queries of a collection in the order of its keys, on the store or in a transaction. */
import {
  boundsOf,
  checkRange,
  encodings,
  type Awaitable,
  type CheckedRange,
  type KvStore,
  type RangeOptions,
  type RangeReader,
  type StoreRange,
  type StoreTransaction,
} from '@htkv/store';
import { checkRangeNames, isInside, JSON_WARNING, MappedRange, whenReady } from '@htkv/store/internal';

import {
  checkOffset,
  limitWith,
  pageOf,
  restOf,
  splitPage,
  type CursorOptions,
  type DocumentPage,
} from '../indexes/cursor.ts';
import type { QueryResults } from '../indexes/document-index.ts';
import { isMigrationFailure } from '../indexes/failed-migrations.ts';
import type { IndexLayout } from '../indexes/layout.ts';
import { OpenLoop } from '../indexes/open-loops.ts';
import { TextPrefixes } from '../indexes/text-prefixes.ts';
import { KEY_NAMES } from './keys.ts';

type Reader = Pick<KvStore, 'entries' | 'keys' | 'count'>;
type Listed = Uint8Array | [key: Uint8Array, value: Uint8Array];

interface Selection {
  readonly range: CheckedRange;
  readonly offset: number;
}

interface KeyQuery<Item> extends Selection {
  readonly reads: 'keys' | 'entries';
  readonly toItem: (key: Uint8Array, value: Uint8Array) => Item;
}

const NAMES = [...KEY_NAMES, 'offset'];
const SKIPPED_AT_ONCE = 65_536;
const NONE = Symbol('no result');

export class KeyQueries {
  /** The documents as bytes. */
  readonly reader: Reader;
  readonly #layout: IndexLayout;
  #prefixes = new TextPrefixes();

  constructor(layout: IndexLayout, reader: Reader = layout.documents) {
    this.#layout = layout;
    this.reader = reader;
  }

  /** `transaction` has the keys of the documents. */
  in(transaction: StoreTransaction): KeyQueries {
    const queries = new KeyQueries(this.#layout, {
      entries: (range) => transaction.entries(range),
      keys: (range) => new MappedRange(transaction.entries(range), ([key]) => key),
      async count(range) {
        let count = 0;
        for await (const _ of transaction.entries(range)) count += 1;
        return count;
      },
    });
    queries.#prefixes = this.#prefixes;
    return queries;
  }

  entries(range?: object): QueryResults<[key: unknown, document: unknown]> {
    const { codec } = this.#layout;
    return this.#results(range, 'entries', (key, value) => [
      codec.decodeKey(key),
      codec.decodeValue(value, key),
    ]);
  }

  keys(range?: object): QueryResults<unknown> {
    return this.#results(range, 'keys', (key) => this.#layout.codec.decodeKey(key));
  }

  values(range?: object): QueryResults<unknown> {
    return this.#results(range, 'entries', (key, value) => this.#layout.codec.decodeValue(value, key));
  }

  async count(range?: object): Promise<number> {
    return this.#count(this.#check(range));
  }

  async page(options?: CursorOptions): Promise<DocumentPage<unknown, unknown>> {
    const { codec } = this.#layout;
    const { range: given, position } = splitPage(options);
    const { range, offset } = this.#check(given);
    let count = 0;
    const scan = new KeyScan(this.#layout, this.reader, {
      range: { ...restOf(range, position), limit: limitWith(range.limit, 1) },
      offset: position === undefined ? offset : 0,
      reads: 'entries',
      toItem(key, value) {
        const document = count < range.limit ? codec.decodeValue(value, key) : undefined;
        count += 1;
        return { entryKey: key, prefixBytes: 0, key, document };
      },
    });
    return pageOf(await scan.all(), range.limit, (key) => codec.decodeKey(key));
  }

  /** Warns of a string as the prefix of compound keys. Never rejects. */
  checkPrefix(range: object | undefined): Promise<void> {
    const { codec, documents } = this.#layout;
    return this.#prefixes.check(range, 'the keys', async (prefix) => {
      const [key] = await documents.keys(codec.range({ prefix, reverse: true, limit: 1 })).toArray();
      return key && encodings.tuple.decode(key);
    });
  }

  #check(given: object = {}): Selection {
    checkRangeNames(given, NAMES);
    const { offset, ...bounds } = given as { readonly offset?: unknown };
    const query = { range: checkRange(this.#layout.codec.range(bounds)), offset: checkOffset(offset) };
    void this.checkPrefix(given);
    return query;
  }

  #count({ range, offset }: Selection): Awaitable<number> {
    const counted = this.reader.count(optionsOf(range, limitWith(range.limit, offset)));
    return whenReady(counted, (count) => Math.max(0, count - offset));
  }

  #results<Item>(
    range: object | undefined,
    reads: KeyQuery<Item>['reads'],
    toItem: KeyQuery<Item>['toItem'],
  ): QueryResults<Item> {
    const [layout, query] = [this.#layout, { ...this.#check(range), reads, toItem }];
    const scan = (): KeyScan<Item> => new KeyScan(layout, this.reader, query);
    const results = {
      ...JSON_WARNING,
      [Symbol.asyncIterator]: () => scan().iterate(),
      toArray: () => alsoAsPromise(scan().all()),
    };
    if (this.reader !== layout.documents || !layout.isSynchronous) return results;
    // JavaScript programs use the ranges of an engine without `await`.
    return Object.assign(results, {
      [Symbol.iterator]: () => scan().iterateSync(),
      count: () => this.#count(query),
    });
  }
}

/** One pass over a range. It takes further reads for an offset, and to make up for the documents that it leaves out. */
class KeyScan<Item> {
  readonly #layout: IndexLayout;
  readonly #reader: Reader;
  readonly #query: KeyQuery<Item>;
  #toSkip: number;
  #left: number;
  #leftOut = 0;
  /** What the last read has asked for and not yet returned. */
  #expected = 0;
  #last: Uint8Array | undefined;
  #loop: OpenLoop | undefined;

  constructor(layout: IndexLayout, reader: Reader, query: KeyQuery<Item>) {
    this.#layout = layout;
    this.#reader = reader;
    this.#query = query;
    this.#toSkip = query.offset;
    this.#left = query.range.limit;
  }

  /** No promise if the store returns none. */
  all(): Awaitable<Item[]> {
    const reads = this.#reads(false);
    const collect = (items: Item[]): Awaitable<Item[]> => {
      const read = reads.next();
      if (read.done === true) return items;
      return whenReady(read.value.toArray(), (all) => {
        for (const listed of all) {
          const item = this.#take(listed);
          if (item !== NONE) items.push(item);
        }
        return collect(items);
      });
    };
    return collect([]);
  }

  async *iterate(): AsyncGenerator<Item, void, undefined> {
    for (const read of this.#reads(true)) {
      for await (const listed of read) {
        const item = this.#take(listed);
        if (item !== NONE) yield item;
      }
    }
  }

  *iterateSync(): Generator<Item, void, undefined> {
    for (const read of this.#reads(true)) {
      for (const listed of read as RangeReader<Listed>) {
        const item = this.#take(listed);
        if (item !== NONE) yield item;
      }
    }
  }

  *#reads(isLoop: boolean): Generator<StoreRange<Listed>, void, undefined> {
    const [layout, { range, reads }] = [this.#layout, this.#query];
    // A range of a transaction does not show later writes.
    if (isLoop && this.#reader === layout.documents) {
      const remaining = (keys: readonly Uint8Array[]): Uint8Array[] =>
        keys.filter((key) => isInside(key, restOf(range, this.#last).keys));
      this.#loop = new OpenLoop({ layout, reader: layout.root, index: undefined, repeats: false, remaining });
    }
    try {
      while (this.#left > 0 && this.#expected === 0) {
        this.#expected = Math.min(this.#toSkip, SKIPPED_AT_ONCE) || limitWith(this.#left, this.#leftOut);
        yield this.#reader[this.#toSkip > 0 ? 'keys' : reads](
          optionsOf(restOf(range, this.#last), this.#expected),
        );
      }
    } finally {
      this.#loop?.close();
    }
  }

  #take(listed: Listed): Item | typeof NONE {
    const [key, value] = Array.isArray(listed) ? listed : [listed, listed];
    this.#last = key;
    this.#expected -= 1;
    if (this.#toSkip > 0) {
      this.#toSkip -= 1;
      return NONE;
    }
    try {
      if (this.#left > 0 && this.#loop?.take(key, key) !== false) {
        const item = this.#query.toItem(key, value);
        this.#left -= 1;
        return item;
      }
    } catch (error) {
      if (!isMigrationFailure(error)) throw error;
      this.#layout.skipWarnings.report(key, error);
    }
    this.#leftOut += 1;
    return NONE;
  }
}

function optionsOf({ keys, reverse, signal, isEmpty }: CheckedRange, limit: number): RangeOptions {
  return { ...boundsOf(keys), reverse, signal, limit: isEmpty ? 0 : limit };
}

/** An engine's array stays usable without `await`, and gets the methods of a promise as hidden properties. */
function alsoAsPromise<Item>(items: Awaitable<Item[]>): Promise<Item[]> {
  if (!Array.isArray(items)) return items;
  for (const name of ['then', 'catch', 'finally'] as const) {
    const value = (...handlers: never[]): unknown =>
      Reflect.apply(Promise.prototype[name], Promise.resolve([...items]), handlers);
    Object.defineProperty(items, name, { value });
  }
  return items as never;
}
