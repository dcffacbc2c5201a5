/** One pass over a range of an index: a read of some entries, and one of their documents. An entry that does not match its document is stale. */
import { compareBytes } from '@htkv/state';
import { equalBytes, joinBytes, keyText } from '@htkv/state/internal';
import type { Awaitable } from '@htkv/store';
import {
  backendOf,
  collectInSlices,
  isInside,
  isPromise,
  optionsOf,
  ReadSlices,
  stateLost,
  whenReady,
  type CheckedRange,
} from '@htkv/store/internal';

import { ConfirmedEntries } from '../base/confirmed-entries.ts';
import {
  endOf,
  keptFrom,
  markCopies,
  releaseCopies,
  sourceOf,
  startOf,
  type Copied,
} from '../base/copies.ts';
import { restAfterOffset, restOf, withPrefix } from '../base/cursor.ts';
import { readAll } from '../base/reads.ts';
import { SeenKeys } from '../base/seen-keys.ts';
import type { Terms } from '../catalog/definitions.ts';
import { entryKeysOf, termBytesOf, type Index } from '../catalog/layout.ts';
import { Decoded, type IndexBatch, type Reader, type Results } from './fetched.ts';
import { FILTERED_FIRST, FILTERED_MAX, Sieve, sizeAfter } from './filter.ts';
import { AFTER_TERMS, fetchLinks, hasTermsAt } from './index-entries.ts';
import {
  isCurrent,
  isSame,
  isTransaction,
  usableIndex,
  type Query,
  type QuerySource,
} from './query-source.ts';

/** Entries that are read at a time: fewer at first in a loop, since many are left early, unless a limit says how many are wanted. */
const ENTRIES_FIRST = 16;
const COLLECTED_FIRST = 128;
const ENTRIES_MAX = 256;
/** For a store that is read by requests. */
const REQUESTED_MAX = 512;
const LIMIT_AT_ONCE = 1_024;

/** In place of a document that lacks the terms of its entry, or is absent. */
const MISMATCH = Symbol('mismatch');
/** In place of a document or term that the query has returned before. */
const REPEATED = Symbol('repeated');

type ListedEntry = [entryKey: Uint8Array, key: Uint8Array];

/** What the scans of one query share. */
export interface IndexQuery {
  readonly source: QuerySource;
  readonly query: Query;
  /** Only the pattern of the results. */
  readonly form: Results;
  /** Where an earlier page has ended. */
  readonly position: Uint8Array | undefined;
  /** It may be outdated. A scan that finds that out replaces it. */
  index: Index;
  /** The entries that a filter is likely to need, once a request has had too few. */
  needed?: number | undefined;
}

/** A batch has only arrays for an offset, terms, or documents that have to be told apart. */
export class IndexScan {
  readonly #shared: IndexQuery;
  readonly #source: QuerySource;
  readonly #reader: Reader;
  readonly #query: Query;
  readonly #results: Results;
  #index: Index;
  /** Set once a held state is known to have the index. Any other reader may lose it between two batches. */
  #isChecked = false;
  #rest: CheckedRange;
  #left: number;
  /** How many entries the current or next read asks for. */
  #limit: number;
  /** Whether the current batch is for the offset, and so has no documents. */
  #isSkipping = false;
  /** Keys of the documents that were returned, if they must not come again. */
  #returned: SeenKeys | undefined;
  #confirmed: ConfirmedEntries | undefined;
  readonly #continues: boolean;
  readonly #sieve: Sieve | undefined;
  #toSkip: number;
  /** Whether the store may find the end of the offset by itself. */
  #mayJump: boolean;
  #lastTerms: Uint8Array | undefined;
  #slices: ReadSlices | undefined;
  #failure: { readonly error: unknown } | undefined;

  constructor(shared: IndexQuery, reader: Reader, isLoop = false) {
    const { source, query, index, position } = shared;
    const { form } = (this.#results = shared.form.fresh());
    const limit = form === 'page' ? query.limit + 1 : query.limit;
    this.#shared = shared;
    this.#source = source;
    this.#reader = reader;
    this.#index = index;
    this.#query = query;
    this.#rest = restOf(query, position);
    this.#left = this.#rest.isEmpty ? 0 : limit;
    this.#limit =
      limit <= LIMIT_AT_ONCE ? limit : form === 'terms' || isLoop ? ENTRIES_FIRST : COLLECTED_FIRST;
    this.#continues = position !== undefined;
    this.#toSkip = this.#continues ? 0 : query.offset;
    if (query.filter !== undefined) {
      this.#sieve = new Sieve(query.filter, this.#toSkip, query.signal);
      this.#toSkip = 0;
      this.#limit = Math.max(this.#limit + FILTERED_FIRST, shared.needed ?? 0);
    }
    this.#mayJump = this.#toSkip > COLLECTED_FIRST && form !== 'terms' && !isTransaction(source);
    if (!index.hasSeveral || form === 'terms') return;
    if (query.distinct) this.#returned = new SeenKeys();
    else if (query.filter === undefined && (form === 'keys' || form === 'count'))
      this.#confirmed = new ConfirmedEntries();
  }

  /** No promise if the store returns none, and the range is short. */
  all(): Awaitable<Results> {
    while (this.#left > 0) {
      const waiting = this.#collect()?.then(() => this.#pause()) ?? this.#pause();
      if (waiting !== undefined) return waiting.then(() => this.all());
    }
    if (this.#failure !== undefined) throw this.#failure.error;
    return this.#results;
  }

  async *iterate<Item>(): AsyncGenerator<Item, void, undefined> {
    const slices = new ReadSlices();
    for (;;) {
      for (const item of this.#results.items.splice(0)) {
        this.#query.signal?.throwIfAborted();
        yield item as Item;
        if (slices.isOverAfterBody()) await slices.pause();
      }
      if (this.#left === 0) break;
      await this.#keepFailure(() => this.#collect());
      await this.#pause();
    }
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  /** The results from one lent batch of the present state; undefined unless that has them all. */
  ifOneBatch(): Results | undefined {
    if (this.#left === 0) return this.#results;
    if (this.#left > this.#limit || this.#toSkip > 0 || this.#sieve !== undefined) return undefined;
    const mark = markCopies();
    try {
      return this.#ifComplete(this.#borrow(this.#nextRange()));
    } finally {
      releaseCopies(mark);
    }
  }

  /** Makes one request, for `most` entries unless the limit says how many. Returns whether it has all results, or a failure. */
  async takeOneReply(most: number): Promise<boolean> {
    if (this.#left === 0) return true;
    // Links bring a document once for each of its terms in the range.
    const mayRepeat = this.#index.hasSeveral && this.#query.term === undefined;
    if (mayRepeat || this.#toSkip > 0 || !this.#readsDocuments) return false;
    this.#limit = this.#left > LIMIT_AT_ONCE ? most : Math.min(this.#limit, LIMIT_AT_ONCE);
    const [asked, wanted] = [this.#limit, this.#left];
    const batch = await fetchLinks(this.#source.layout, optionsOf(this.#nextRange()));
    await this.#keepFailure(() => this.#ifComplete(batch));
    if (this.#sieve !== undefined && batch !== undefined)
      this.#shared.needed = sizeAfter(asked, wanted, this.#left) ?? this.#shared.needed;
    return this.#left === 0;
  }

  #ifComplete(batch: IndexBatch | undefined): Results | undefined {
    if (batch === undefined || !isCurrent(this.#index, this.#source.catalogFor(batch.catalog)))
      return undefined;
    if (batch.entries.length === this.#limit && this.#left > this.#limit) return undefined;
    this.#take(batch);
    return this.#left === 0 ? this.#results : undefined;
  }

  /** A store that responds at once would keep the event loop from running. */
  #pause(): Promise<void> | undefined {
    if (this.#left === 0) return undefined;
    return (this.#slices ??=
      this.#limit < ENTRIES_MAX ? new ReadSlices() : ReadSlices.ofLongWork()).afterStep();
  }

  /** A failure ends the scan, and is thrown after the results before it. */
  async #keepFailure(step: () => unknown): Promise<void> {
    try {
      await step();
    } catch (error) {
      this.#failure = { error };
      this.#left = 0;
    }
  }

  /** Adds the results of one read. */
  #collect(): Promise<void> | undefined {
    if (this.#mayJump) return this.#jump();
    const mark = markCopies();
    try {
      const range = this.#nextRange();
      const batch = this.#borrow(range) ?? this.#fetch(range);
      return isPromise(batch)
        ? batch.then((arrays) => this.#takeIfCurrent(arrays))
        : this.#takeIfCurrent(batch);
    } finally {
      releaseCopies(mark);
    }
  }

  #nextRange(): CheckedRange {
    this.#isSkipping = this.#toSkip > 0;
    if (this.#isSkipping) this.#limit = Math.min(this.#toSkip + ENTRIES_FIRST, LIMIT_AT_ONCE);
    return withPrefix(this.#index.prefix, this.#rest, this.#limit);
  }

  get #readsDocuments(): boolean {
    return !this.#isSkipping && this.#results.form !== 'terms';
  }

  get #isHeld(): boolean {
    return this.#reader !== this.#source.layout.root && !isTransaction(this.#source);
  }

  #borrow(range: CheckedRange): IndexBatch | undefined {
    if (!this.#readsDocuments || (this.#returned ?? this.#confirmed) !== undefined) return undefined;
    return this.#source.direct?.indexRange(this.#reader, this.#index, range, !this.#isChecked);
  }

  #takeIfCurrent(batch: IndexBatch): Promise<void> | undefined {
    if (!this.#isChecked && !isCurrent(this.#index, this.#source.catalogFor(batch.catalog)))
      return usableIndex(this.#source, this.#index.name, this.#query).then((index) =>
        this.#replaceIndex(index),
      );
    this.#isChecked = this.#isHeld;
    this.#take(batch);
    return undefined;
  }

  /** A held state may lack the new index, so the query starts again. */
  #replaceIndex(index: Index): void {
    this.#index = this.#shared.index = index;
    if (this.#isHeld) throw stateLost();
  }

  /** Passes the offset, unless the store cannot or the index is replaced meanwhile. */
  async #jump(): Promise<void> {
    const [source, reader, index] = [this.#source, this.#reader, this.#index];
    const passed =
      this.#returned && (await source.direct?.passDistinct(reader, index, this.#rest, this.#toSkip));
    const rest =
      this.#returned === undefined
        ? await restAfterOffset(backendOf(reader), index.prefix, this.#rest, this.#toSkip)
        : passed?.rest;
    this.#mayJump = false;
    if (rest === undefined) return;
    const current = await usableIndex(source, index.name, this.#query);
    if (!isSame(index, current)) return this.#replaceIndex(current);
    this.#rest = rest;
    this.#returned = passed?.seen;
    this.#toSkip = 0;
    if (rest.isEmpty) this.#left = 0;
  }

  #fetch(range: CheckedRange): Awaitable<IndexBatch> {
    const reader = this.#reader;
    return whenReady(collectInSlices(reader.entries(optionsOf(range))), (listed) => {
      const keys = this.#isChecked ? [] : [this.#source.layout.catalogKey];
      const places = this.#readsDocuments ? this.#addDocumentKeys(listed, keys) : [];
      return whenReady(readValues(reader, keys), (values) => ({
        catalog: this.#isChecked ? undefined : values[0],
        entries: listed.map(([entryKey]) => entryKey),
        keys: listed.map(([, key]) => key),
        keyStarts: listed.map(() => 0),
        values: places.map((place) => (place === undefined ? undefined : values[place])),
      }));
    });
  }

  /** Adds the documents that have to be read to `keys`, each once, and returns the place of each entry's document. */
  #addDocumentKeys(entries: ListedEntry[], keys: Uint8Array[]): (number | undefined)[] {
    const add = (key: Uint8Array): number => keys.push(this.#source.layout.documentKey(key)) - 1;
    if ((this.#returned ?? this.#confirmed) === undefined) return entries.map(([, key]) => add(key));
    const places = new Map<string, number>();
    return entries.map(([entryKey, key]) => {
      if (this.#returned?.has(key) === true || this.#confirmed?.has(entryKey, key) === true) return undefined;
      const name = keyText(key);
      if (!places.has(name)) places.set(name, add(key));
      return places.get(name);
    });
  }

  /** Adds the results of the batch, and prepares the next read. */
  #take(batch: IndexBatch): void {
    const { entries } = batch;
    let [used, found] = [0, 0];
    for (; used < entries.length && (this.#isSkipping ? this.#toSkip : this.#left) > 0; used += 1) {
      const key = batch.keys[used] as Uint8Array;
      const document = this.#documentAt(batch, used);
      if (document === REPEATED || document === MISMATCH) continue;
      this.#returned?.add(key);
      if (this.#results.form === 'terms') this.#lastTerms = document as Uint8Array;
      if (this.#isSkipping) this.#toSkip -= 1;
      else if (this.#sieve?.takes(document) !== false) {
        found += 1;
        this.#left -= 1;
        this.#results.add(document, key, batch.keyStarts[used]!, entries[used]!, this.#index.prefix.length);
      }
    }
    if (used === entries.length && used < this.#limit) this.#left = 0;
    if (this.#left === 0) return;
    this.#passTo(entries[used - 1]!);
    this.#limit = this.#nextLimit(used, found);
  }

  #passTo(entry: Copied): void {
    const terms = this.#lastTerms;
    this.#rest = restOf(this.#rest, keptFrom(entry, startOf(entry) + this.#index.prefix.length));
    if (terms !== undefined)
      this.#rest = restOf(this.#rest, this.#query.reverse ? terms : joinBytes(terms, AFTER_TERMS));
    if (this.#rest.isEmpty) this.#left = 0;
  }

  /** `found` of the `used` entries of the last batch were results. */
  #nextLimit(used: number, found: number): number {
    const { backend } = this.#source.layout;
    if (this.#isSkipping) return this.#left <= LIMIT_AT_ONCE ? this.#left : ENTRIES_FIRST;
    if (this.#sieve !== undefined)
      return Math.min(4 * this.#limit, backend.local() === undefined ? FILTERED_MAX : ENTRIES_MAX);
    const wanted = found < used ? 2 * this.#limit : Math.min(this.#left, 4 * this.#limit);
    return Math.min(
      backend.joinsLinks ? REQUESTED_MAX : ENTRIES_MAX,
      this.#lastTerms === undefined ? wanted : ENTRIES_FIRST * (found + 1),
    );
  }

  /** {@link REPEATED} or {@link MISMATCH} unless the entry is a result. */
  #documentAt({ entries, keys, keyStarts, values }: IndexBatch, at: number): unknown {
    const index = this.#index;
    const entry = entries[at] as Uint8Array;
    const key = keys[at] as Uint8Array;
    if (this.#returned?.has(key) === true) return REPEATED;
    if (this.#results.form === 'terms') {
      const terms = termBytesOf(index, entry, key);
      return this.#lastTerms !== undefined && equalBytes(terms, this.#lastTerms) ? REPEATED : terms;
    }
    if (this.#isSkipping || this.#confirmed?.take(entry, key) === true) return undefined;
    const value = values[at];
    if (value === undefined) return MISMATCH;
    const keyStart = keyStarts[at]!;
    const document = value instanceof Decoded ? value.document : this.#results.decode(value, key, keyStart);
    const terms = index.partsOf(document);
    const end = key === entry ? keyStart : endOf(entry) - (index.unique ? 0 : key.length);
    if (!hasTermsAt(index, terms, sourceOf(entry), startOf(entry) + index.prefix.length, end))
      return MISMATCH;
    return terms.length === 1 || this.#isFirstOf(terms, entry, key) ? document : REPEATED;
  }

  /** For a document with several terms: false if a distinct query has had it on an earlier page. Confirms its later entries. */
  #isFirstOf(terms: readonly Terms[], entryKey: Uint8Array, key: Uint8Array): boolean {
    const returned = this.#continues ? this.#returned : undefined;
    if ((returned ?? this.#confirmed) === undefined) return true;
    const keys = this.#within(entryKeysOf(this.#index, terms, key), this.#query);
    const order = this.#query.reverse ? -1 : 1;
    this.#confirmed?.add(
      keys.filter((each) => compareBytes(each, entryKey) * order > 0),
      key,
    );
    if (returned === undefined || !keys.some((each) => compareBytes(each, entryKey) * order < 0)) return true;
    returned.add(key);
    return false;
  }

  #within(entryKeys: readonly Uint8Array[], { keys }: CheckedRange): Uint8Array[] {
    return entryKeys.filter((each) => isInside(each.subarray(this.#index.prefix.length), keys));
  }
}

function readValues(reader: Reader, keys: Uint8Array[]): Awaitable<(Uint8Array | undefined)[]> {
  if (keys.length === 0) return [];
  if ('getMany' in reader) return reader.getMany(keys);
  return whenReady(readAll(reader, keys), (entries) => entries.map((entry) => entry?.value));
}
