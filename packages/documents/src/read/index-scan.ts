/**
 * Reads the documents of a range of an index: a request for some entries, and one for their documents. An entry that does not match
 * its document is stale, or has changed between the two. Where that matters, both are read again, as links.
 */
import { compareBytes, startsWith } from '@htkv/state';
import { equalBytes, joinBytes, keyText } from '@htkv/state/internal';
import type { Awaitable, KvStore, StoreTransaction } from '@htkv/store';
import {
  all,
  encodeTuple,
  isInside,
  lendTuple,
  nextAttempt,
  optionsOf,
  pooledCopy,
  ReadSlices,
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
  viewOf,
  type Copied,
} from '../base/copies.ts';
import { restAfterOffset, restOf, withPrefix } from '../base/cursor.ts';
import { readAll } from '../base/reads.ts';
import { SeenKeys } from '../base/seen-keys.ts';
import type { Terms } from '../catalog/definitions.ts';
import { ownTerms } from '../catalog/entry-changes.ts';
import { entryKeysOf, termBytesOf, type Index, type IndexLayout } from '../catalog/layout.ts';
import { OpenLoop } from '../catalog/open-loops.ts';
import { Decoded, type IndexBatch, type Results, type UniqueEntry } from './fetched.ts';
import { FILTERED_FIRST, FILTERED_MAX, Sieve } from './filter.ts';
import { fetchAtOnce, fetchLinks } from './linked-batches.ts';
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
const LIMIT_AT_ONCE = 1_024;

/** After the terms of an entry comes 0, and after those of longer ones a higher byte. */
export const END_OF_TERMS: Uint8Array = Uint8Array.of(0);
export const AFTER_TERMS: Uint8Array = Uint8Array.of(1);

const NO_PREFIX = new Uint8Array();

/** In place of a document that lacks the terms of its entry, or is absent. */
const MISMATCH = Symbol('mismatch');
/** In place of a document or term that the query has returned before. */
const REPEATED = Symbol('repeated');

type ListedEntry = [entryKey: Uint8Array, key: Uint8Array];

/** A batch has only arrays in a loop, and for an offset, terms, or documents that have to be told apart. */
export class IndexScan {
  readonly #source: QuerySource;
  readonly #query: Query;
  readonly #results: Results;
  #index: Index;
  #rest: CheckedRange;
  #left: number;
  /** How many entries the current or next read asks for. */
  #limit: number;
  /** How many entries of the current batch were used, and how many of those were results. */
  #used = 0;
  #found = 0;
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
  /** The last entry that was used, if {@link #rest} still contains it. */
  #passed: Copied | undefined;
  #loop: OpenLoop | undefined;
  #slices: ReadSlices | undefined;
  /** The range from where the scan began. */
  readonly #whole: CheckedRange;
  /** Counts the reads since the last result that were repeated after a mismatch. */
  #races = 0;
  /** Set by the first repetition. */
  #readsLinks = false;
  /** Whether it has skipped an entry whose term may have moved to a position that it has passed. */
  #mayHaveMissed = false;

  /** `index` may be outdated. `position` is where an earlier scan has ended. */
  constructor(source: QuerySource, index: Index, query: Query, results: Results, position?: Uint8Array) {
    const { form } = results;
    const limit = form === 'page' ? query.limit + 1 : query.limit;
    this.#source = source;
    this.#index = index;
    this.#query = query;
    this.#results = results;
    this.#rest = this.#whole = restOf(query, position);
    this.#left = this.#rest.isEmpty ? 0 : limit;
    this.#limit = limit <= LIMIT_AT_ONCE ? limit : form === 'terms' ? ENTRIES_FIRST : COLLECTED_FIRST;
    this.#continues = position !== undefined;
    this.#toSkip = this.#continues ? 0 : query.offset;
    if (query.filter !== undefined) {
      this.#sieve = new Sieve(query.filter, this.#toSkip, query.signal);
      this.#toSkip = 0;
      this.#limit += FILTERED_FIRST;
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
      const collected = this.#pause()?.then(() => this.#collect()) ?? this.#collect();
      if (collected !== undefined) return collected.then(() => this.all());
    }
    return this.#results;
  }

  /** For a caller that may write between the results. Each function adds one to them, until it returns false. */
  async *batches(): AsyncGenerator<() => boolean, void, undefined> {
    const { layout, whole: reader } = this.#source;
    const { distinct, reverse, limit, signal } = this.#query;
    const repeats = this.#results.form === 'terms' || (this.#index.hasSeveral && !distinct);
    const remaining = (keys: readonly Uint8Array[]): Uint8Array[] => {
      const { prefix } = this.#index;
      const rest = restOf(this.#rest, (this.#passed as Uint8Array | undefined)?.subarray(prefix.length));
      return this.#within(keys, rest).filter((key) => startsWith(key, prefix));
    };
    const index = this.#index.name;
    const returned = { has: (key: Uint8Array): boolean => this.#returned?.has(key) === true };
    if (limit > LIMIT_AT_ONCE) this.#limit = ENTRIES_FIRST;
    this.#loop = new OpenLoop({ layout, reader, index, reverse, signal, repeats, returned, remaining });
    try {
      while (this.#left > 0) {
        const pause = this.#pause();
        if (pause !== undefined) await pause;
        const { keys } = withPrefix(this.#index.prefix, this.#rest, this.#limit);
        if (this.#loop.beginRead(keys)) this.#confirmed &&= new ConfirmedEntries();
        const batch = await this.#read();
        if (batch === undefined) continue;
        this.#loop.endRead(batch.keys as Uint8Array[]);
        yield () => this.#next(batch);
      }
    } finally {
      this.#loop.close();
    }
  }

  /** A store that responds at once would keep the event loop from running. */
  #pause(): Promise<void> | undefined {
    if (this.#used === 0) return undefined;
    return (this.#slices ??=
      this.#limit < ENTRIES_MAX ? new ReadSlices() : ReadSlices.ofLongWork()).afterStep();
  }

  /** Adds the results of one read. */
  #collect(): Promise<void> | undefined {
    const mark = markCopies();
    try {
      const batch = this.#read();
      if (batch instanceof Promise) return batch.then((arrays) => void (arrays && this.#next(arrays)));
      if (batch !== undefined) this.#next(batch);
      return undefined;
    } finally {
      releaseCopies(mark);
    }
  }

  /** The catalog is read with each batch, so an index that was replaced or lost is noticed. Then there is no batch. */
  #read(): Awaitable<IndexBatch | undefined> {
    if (this.#mayJump) return this.#jump();
    const source = this.#source;
    const index = this.#index;
    this.#isSkipping = this.#toSkip > 0;
    if (this.#isSkipping) this.#limit = Math.min(this.#toSkip + ENTRIES_FIRST, LIMIT_AT_ONCE);
    this.#used = this.#found = 0;
    const range = withPrefix(index.prefix, this.#rest, this.#limit);
    const readsDocuments = !this.#isSkipping && this.#results.form !== 'terms';
    const canBorrow = readsDocuments && (this.#loop ?? this.#returned ?? this.#confirmed) === undefined;
    const linked =
      this.#readsLinks && readsDocuments
        ? fetchLinks(source.layout, optionsOf(range, range.limit))
        : undefined;
    const lent = canBorrow && linked === undefined ? source.direct?.indexRange(index, range) : undefined;
    return whenReady(
      linked ?? lent ?? this.#fetch(range, readsDocuments),
      (batch): Awaitable<IndexBatch | undefined> => {
        if (isCurrent(index, source.catalogFor(batch.catalog))) return batch;
        return usableIndex(source, index.name, this.#query).then((current) => void (this.#index = current));
      },
    );
  }

  /** Passes the offset, unless the store cannot or the index is replaced meanwhile. */
  async #jump(): Promise<undefined> {
    const [source, index] = [this.#source, this.#index];
    const passed = this.#returned && (await source.direct?.passDistinct(index, this.#rest, this.#toSkip));
    const rest =
      this.#returned === undefined
        ? await restAfterOffset(source.layout.backend, index.prefix, this.#rest, this.#toSkip)
        : passed?.rest;
    this.#mayJump = false;
    if (rest === undefined) return;
    this.#index = await usableIndex(source, index.name, this.#query);
    if (!isSame(index, this.#index)) return;
    this.#rest = rest;
    this.#returned = passed?.seen;
    this.#toSkip = 0;
    if (rest.isEmpty) this.#left = 0;
  }

  #fetch(range: CheckedRange, readsDocuments: boolean): Awaitable<IndexBatch> {
    // Links would bring a document once for each of its terms.
    if (!readsDocuments || this.#index.hasSeveral || !prefersLinks(this.#source))
      return this.#fetchInSteps(range, readsDocuments);
    return fetchAtOnce(this.#source.layout, optionsOf(range, range.limit)).then(
      (batch) => batch ?? this.#fetchInSteps(range, true),
    );
  }

  #fetchInSteps(range: CheckedRange, readsDocuments: boolean): Awaitable<IndexBatch> {
    const { whole, layout } = this.#source;
    const options = optionsOf(range, range.limit);
    const withDocuments = (
      listed: ListedEntry[],
      expiries?: IndexBatch['expiries'],
    ): Awaitable<IndexBatch> => {
      const keys = [layout.catalogKey];
      const places = readsDocuments ? this.#addDocumentKeys(listed, keys) : [];
      return whenReady(readValues(whole, keys), (values) => ({
        catalog: values[0],
        entries: listed.map(([entryKey]) => entryKey),
        keys: listed.map(([, key]) => key),
        keyStarts: listed.map(() => 0),
        values: places.map((place) => (place === undefined ? undefined : values[place])),
        expiries,
      }));
    };
    if (this.#loop === undefined || whole !== layout.root)
      return whenReady(whole.entries(options).toArray(), withDocuments);
    // An entry expires with its document.
    return whenReady(layout.root.fullEntries(options).toArray(), (entries) =>
      withDocuments(
        entries.map(([entryKey, { value }]) => [entryKey, value]),
        entries.map(([, { expiresAt }]) => expiresAt),
      ),
    );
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

  /** Adds the results of the batch; in a loop, only the next. Returns false at its end, or if the rest of it is outdated; then call it no more. */
  #next(batch: IndexBatch): boolean {
    const loop = this.#loop;
    const { entries } = batch;
    let isOutdated = false;
    while (this.#used < entries.length && (this.#isSkipping ? this.#toSkip : this.#left) > 0) {
      const at = this.#used;
      const entry = entries[at] as Uint8Array;
      const key = batch.keys[at] as Uint8Array;
      isOutdated = loop?.isOutdated(key, entry, batch.expiries?.[at]) === true;
      if (isOutdated) break;
      const document = this.#documentAt(batch, at);
      if (document === MISMATCH && batch.areConfirmed?.[at] !== true && !isTransaction(this.#source)) {
        // Another document may have taken the same entry.
        if (this.#index.unique) return this.#readAgain();
        this.#mayHaveMissed = true;
      }
      this.#passed = entry;
      this.#used += 1;
      if (document === REPEATED || document === MISMATCH || loop?.take(key, entry) === false) continue;
      this.#returned?.add(key);
      if (this.#results.form === 'terms') this.#lastTerms = document as Uint8Array;
      if (this.#isSkipping) {
        this.#toSkip -= 1;
        continue;
      }
      this.#races = 0;
      if (this.#sieve?.takes(document) === false) continue;
      this.#found += 1;
      this.#left -= 1;
      loop?.noteResult();
      this.#results.add(document, key, batch.keyStarts[at]!, entry, this.#index.prefix.length);
      if (loop !== undefined) return true;
    }
    const isLast = this.#used === entries.length && this.#used < this.#limit;
    const seemsEmpty = this.#results.count === 0 && this.#sieve?.isUsed !== true;
    if (isLast && this.#mayHaveMissed && seemsEmpty) return this.#startOver();
    if (isLast && loop?.mayLackResults !== true) this.#left = 0;
    if (this.#left > 0) this.#advance(this.#passed!, isOutdated);
    return false;
  }

  /** Ends the batch before an entry that has to be read again. */
  #readAgain(): false {
    if (this.#used > 0) this.#advance(this.#passed!, false);
    this.#noteRace();
    return false;
  }

  /** The range may never have been empty. A scan that has an offset cannot tell, and ends. */
  #startOver(): false {
    this.#rest = this.#whole;
    this.#passed = undefined;
    this.#mayHaveMissed = false;
    if (this.#query.offset > 0 && !this.#continues) this.#left = 0;
    else this.#noteRace();
    return false;
  }

  /** Throws `ENGINE_CONFLICT` if races keep the scan from advancing. */
  #noteRace(): void {
    this.#readsLinks = true;
    this.#races = nextAttempt(this.#races);
  }

  /** Prepares the next read. */
  #advance(entry: Copied, isOutdated: boolean): void {
    const [terms, limit, found] = [this.#lastTerms, this.#limit, this.#found];
    this.#passed = undefined;
    this.#rest = restOf(this.#rest, keptFrom(entry, startOf(entry) + this.#index.prefix.length));
    if (terms !== undefined)
      this.#rest = restOf(this.#rest, this.#query.reverse ? terms : joinBytes(terms, AFTER_TERMS));
    if (this.#rest.isEmpty) this.#left = 0;
    if (this.#isSkipping) {
      this.#limit = this.#left <= LIMIT_AT_ONCE ? this.#left : ENTRIES_FIRST;
      return;
    }
    if (this.#sieve !== undefined && !isOutdated) {
      const isLocal = this.#source.layout.backend.local() !== undefined;
      this.#limit = Math.min(4 * limit, isLocal ? ENTRIES_MAX : FILTERED_MAX);
      return;
    }
    const wanted = found < this.#used ? 2 * limit : Math.min(this.#left, 4 * limit);
    this.#limit = Math.min(
      isOutdated ? ENTRIES_FIRST : ENTRIES_MAX,
      terms === undefined ? wanted : ENTRIES_FIRST * (found + 1),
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

/** The document that has these terms in a unique index, which may be outdated. */
export function findUnique(source: QuerySource, index: Index, terms: Terms): Awaitable<unknown> {
  const mark = markCopies();
  try {
    const lent = source.direct?.uniqueEntry(index, terms);
    if (lent !== undefined) return uniqueDocument(source, index, terms, lent);
  } finally {
    releaseCopies(mark);
  }
  const [entryKey, own] = [pooledCopy(lendTuple(index.prefix, terms, true)), ownTerms(terms)];
  return whenReady(fetchUnique(source, entryKey), (found) => uniqueDocument(source, index, own, found));
}

function fetchUnique(source: QuerySource, entryKey: Uint8Array): Awaitable<UniqueEntry> {
  const { layout } = source;
  const inSteps = (): Awaitable<UniqueEntry> =>
    whenReady(source.value(entryKey), (key) =>
      whenReady(
        all([source.value(layout.catalogKey), key && source.value(layout.documentKey(key))]),
        ([catalog, value]) => ({ catalog, key, value }),
      ),
    );
  if (!prefersLinks(source)) return inSteps();
  return fetchAtOnce(layout, { gte: entryKey, lte: entryKey, limit: 1 }).then((batch) =>
    batch === undefined ? inSteps() : { catalog: batch.catalog, key: batch.keys[0], value: batch.values[0] },
  );
}

/** The document is checked against its entry. */
function uniqueDocument(
  source: QuerySource,
  index: Index,
  terms: Terms,
  found: UniqueEntry,
): Awaitable<unknown> {
  if (!isCurrent(index, source.catalogFor(found.catalog))) {
    const own = ownTerms(terms);
    return usableIndex(source, index.name).then((current) => findUnique(source, current, own));
  }
  if (found.key === undefined) return undefined;
  const document = documentWith(source.layout, index, terms, found);
  if (document !== MISMATCH) return document;
  return isTransaction(source) ? undefined : findLinked(source, index, ownTerms(terms));
}

/** {@link findUnique} after a mismatch. Rejects with `ENGINE_CONFLICT` if the store reads in steps, and the entry keeps changing. */
async function findLinked(source: QuerySource, index: Index, terms: Terms): Promise<unknown> {
  for (let attempt = 1, current = index; ; attempt = nextAttempt(attempt)) {
    const entryKey = pooledCopy(lendTuple(current.prefix, terms, true));
    const { catalog, keys, values, areConfirmed } = await fetchLinks(source.layout, {
      gte: entryKey,
      lte: entryKey,
      limit: 1,
    });
    if (!isCurrent(current, source.catalogFor(catalog))) current = await usableIndex(source, index.name);
    else if (keys.length === 0) return undefined;
    else {
      const document = documentWith(source.layout, current, terms, {
        catalog,
        key: keys[0],
        value: values[0],
      });
      if (document !== MISMATCH) return document;
      if (areConfirmed![0]!) return undefined;
    }
  }
}

/** The document of an entry, or {@link MISMATCH}. */
function documentWith(layout: IndexLayout, index: Index, terms: Terms, { key, value }: UniqueEntry): unknown {
  if (value === undefined) return MISMATCH;
  const document =
    value instanceof Decoded
      ? value.document
      : layout.decodeShared(viewOf(value), keptFrom(key!, startOf(key!)));
  const stored = index.partsOf(document);
  const [first] = stored;
  if (stored.length === 1 && first!.length === terms.length && first!.every((part, at) => part === terms[at]))
    return document;
  // Equal dates and bytes are not identical.
  const bytes = joinBytes(encodeTuple(terms), END_OF_TERMS);
  return hasTermsAt(index, stored, bytes, 0, bytes.length) ? document : MISMATCH;
}

/** Whether entries and their documents may take one round trip as links, and two otherwise. */
function prefersLinks(source: QuerySource): boolean {
  return !isTransaction(source) && source.layout.backend.joinsLinks;
}

/** Whether a part of `bytes` has one of these terms, and the zero after them. Throws if any are invalid. */
function hasTermsAt(
  index: Index,
  stored: readonly Terms[],
  bytes: Uint8Array,
  start: number,
  end: number,
): boolean {
  let isFound = false;
  for (const terms of stored) {
    const own = index.lend(NO_PREFIX, terms);
    let at = 0;
    if (own.length === end - start) while (at < own.length && own[at] === bytes[start + at]) at += 1;
    isFound ||= at === own.length;
  }
  return isFound;
}

function readValues(
  reader: KvStore | StoreTransaction,
  keys: Uint8Array[],
): Awaitable<(Uint8Array | undefined)[]> {
  if ('getMany' in reader) return reader.getMany(keys);
  return whenReady(readAll(reader, keys), (entries) => entries.map((entry) => entry?.value));
}
