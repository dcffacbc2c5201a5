/** Reads the documents of a range of an index: a request for some entries, and one for their documents. */
import { compareBytes, equalBytes, joinBytes, keyText, prefixEnd } from '@htkv/state';
import type { Awaitable, CheckedRange, KvStore, RangeOptions, StoreTransaction } from '@htkv/store';
import { isInside, realTime, whenReady } from '@htkv/store/internal';

import { restOf, type FoundDocument } from './cursor.ts';
import type { Index, KnownCatalog, IndexLayout } from './layout.ts';
import { readAll } from './reads.ts';

export interface QuerySource {
  readonly layout: IndexLayout;
  /** The store below the view, or a transaction of it. */
  readonly reader: KvStore | StoreTransaction;
  /** The catalog that holds for this reader, given the one that it has read. */
  readonly catalogFor: (value: Uint8Array | undefined) => KnownCatalog;
  /** Resolves when the index is complete, or it is worth looking again. */
  readonly whenComplete: (known: KnownCatalog, name: string) => Promise<void>;
}

/** A range of the keys of an index without its prefix. */
export interface Query extends CheckedRange {
  /** Whether a document comes only at the first of its terms in the range. */
  readonly distinct: boolean;
  /** Set if the range is that of exactly these terms, with the 0 after them. */
  readonly exactly?: Uint8Array;
}

/** Entries that are read at a time: fewer at first, since many ranges are left early, unless a limit says how many are wanted. */
const ENTRIES_FIRST = 16;
const ENTRIES_MAX = 256;
const LIMIT_AT_ONCE = 1_024;

export class IndexScan {
  readonly #source: QuerySource;
  readonly #query: Query;
  #index: Index;
  #rest: CheckedRange;
  #left: number;
  #entriesNext: number;
  /** Keys of the documents that were returned, if they must not come again. */
  readonly #returned: Set<string> | undefined;

  /** `index` may be outdated. `position` is where an earlier scan has ended. */
  constructor(source: QuerySource, index: Index, query: Query, position?: Uint8Array) {
    this.#source = source;
    this.#index = index;
    this.#query = query;
    this.#rest = restOf(query, position);
    this.#left = this.#rest.isEmpty ? 0 : query.limit;
    this.#entriesNext = query.limit <= LIMIT_AT_ONCE ? query.limit : ENTRIES_FIRST;
    this.#returned = query.distinct && index.hasSeveral ? new Set() : undefined;
  }

  get isDone(): boolean {
    return this.#left === 0;
  }

  async all(): Promise<FoundDocument[]> {
    const all: FoundDocument[] = [];
    while (!this.isDone) all.push(...(await this.next()));
    return all;
  }

  /** Some more documents, or none. The catalog is read with them, so an index that was replaced or lost is noticed. */
  async next(): Promise<FoundDocument[]> {
    const { layout, reader, catalogFor } = this.#source;
    const index = this.#index;
    const limit = this.#entriesNext;
    // A store that responds at once would keep the event loop from running.
    if (limit === ENTRIES_MAX) await realTime.nextTurn();
    const listed = this.#entries(limit);
    const entries = listed instanceof Promise ? await listed : listed;
    const keys = [layout.catalogKey];
    for (const [, key] of entries) keys.push(layout.documentKey(key));
    const read = readValues(reader, keys);
    const values = read instanceof Promise ? await read : read;
    if (catalogFor(values[0]).indexes.some((each) => isSame(each, index)))
      return this.#take(entries, values, limit);
    this.#index = await completeIndex(this.#source, index.name);
    return [];
  }

  #entries(limit: number): Awaitable<[Uint8Array, Uint8Array][]> {
    const { reader } = this.#source;
    const [index, { exactly }] = [this.#index, this.#query];
    if (exactly === undefined || !index.unique || this.#rest !== this.#query)
      return reader.entries({ ...rangeIn(index, this.#rest), limit }).toArray();
    const entryKey = joinBytes(index.prefix, exactly);
    return whenReady(reader.get(entryKey), (key) => (key === undefined ? [] : [[entryKey, key]]));
  }

  /** Each document is checked against its entry, since it may have changed between the two reads. */
  #take(
    entries: [Uint8Array, Uint8Array][],
    values: (Uint8Array | undefined)[],
    limit: number,
  ): FoundDocument[] {
    const found: FoundDocument[] = [];
    let count = 0;
    for (; count < entries.length && found.length < this.#left; count += 1) {
      const [entryKey, key] = entries[count]!;
      const value = values[count + 1];
      if (value === undefined || this.#returned?.has(keyText(key)) === true) continue;
      try {
        const document = this.#source.layout.codec.decodeValue(value, key);
        if (!this.#matches(entryKey, document, key)) continue;
        this.#returned?.add(keyText(key));
        found.push({ entryKey, prefixBytes: this.#index.prefix.length, key, document });
      } catch (error) {
        // The documents before it come first, and the next call fails.
        if (found.length === 0) throw error;
        break;
      }
    }
    this.#left = count === entries.length && count < limit ? 0 : this.#left - found.length;
    if (this.#left === 0) return found;
    this.#rest = restOf(this.#rest, entries[count - 1]![0].slice(this.#index.prefix.length));
    this.#entriesNext = Math.min(
      ENTRIES_MAX,
      found.length < count ? 2 * limit : Math.min(this.#left, 4 * limit),
    );
    return found;
  }

  #matches(entryKey: Uint8Array, document: unknown, key: Uint8Array): boolean {
    const { length } = this.#index.prefix;
    const keys = this.#source.layout.entryKeys(this.#index, document, key);
    if (!keys.some((each) => equalBytes(each, entryKey))) return false;
    if (this.#returned === undefined) return true;
    // An earlier page may have had it.
    const order = this.#query.reverse ? -1 : 1;
    return !keys.some(
      (each) => compareBytes(each, entryKey) * order < 0 && isInside(each.subarray(length), this.#query.keys),
    );
  }
}

/** Waits until it is complete. */
export async function completeIndex(source: QuerySource, name: string): Promise<Index> {
  const { layout, reader, catalogFor, whenComplete } = source;
  for (;;) {
    const known = catalogFor(await reader.get(layout.catalogKey));
    const index = known.indexes.find((each) => each.name === name);
    if (index?.isComplete === true) return index;
    await whenComplete(known, name);
  }
}

/** The number of entries, or with `distinct` of their documents. Reads no document. */
export async function countEntries(source: QuerySource, name: string, query: Query): Promise<number> {
  for (let index = await completeIndex(source, name); ;) {
    const count = query.isEmpty ? 0 : await countIn(source.reader, index, query);
    const counted = index;
    index = await completeIndex(source, name);
    if (isSame(index, counted)) return count;
  }
}

async function countIn(reader: QuerySource['reader'], index: Index, query: Query): Promise<number> {
  const { limit } = query;
  const range = rangeIn(index, query);
  const isDistinct = query.distinct && index.hasSeveral;
  if (!isDistinct && 'count' in reader) return reader.count({ ...range, limit });
  const keys = new Set<string>();
  let count = 0;
  for await (const [, key] of limit === 0 ? [] : reader.entries(range)) {
    count = isDistinct ? keys.add(keyText(key)).size : count + 1;
    if (count === limit) break;
  }
  return count;
}

function isSame(one: Index, other: Index): boolean {
  return one.isComplete && one.id === other.id && one.name === other.name;
}

function rangeIn({ prefix }: Index, { keys, reverse, signal }: CheckedRange): RangeOptions {
  const { lower, upper } = keys;
  const [from, to] = [lower && joinBytes(prefix, lower), upper && joinBytes(prefix, upper)];
  return {
    gt: keys.lowerInclusive ? undefined : from,
    gte: keys.lowerInclusive ? (from ?? prefix) : undefined,
    lt: to === undefined ? prefixEnd(prefix) : keys.upperInclusive ? undefined : to,
    lte: keys.upperInclusive ? to : undefined,
    reverse,
    signal,
  };
}

function readValues(
  reader: QuerySource['reader'],
  keys: Uint8Array[],
): Awaitable<(Uint8Array | undefined)[]> {
  if ('getMany' in reader) return reader.getMany(keys);
  return whenReady(readAll(reader, keys), (entries) => entries.map((entry) => entry?.value));
}
