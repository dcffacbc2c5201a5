/** Reads the documents of a range of keys. */
import type { Awaitable, KvStore, RangeReader, StoreRange } from '@htkv/store';
import {
  catchDamage,
  isInside,
  isPromise,
  isUnreadableKey,
  optionsOf,
  ReadSlices,
  visitInSlices,
  type CheckedRange,
  type LentRanges,
  type PrefixedTransaction,
} from '@htkv/store/internal';

import { keptFrom, markCopies, releaseCopies, startOf, type Copied } from '../base/copies.ts';
import { limitWith, restAfterOffset, restOf, withPrefix } from '../base/cursor.ts';
import { readBeforeClose } from '../base/reads.ts';
import type { IndexLayout } from '../catalog/layout.ts';
import { OpenLoop } from '../catalog/open-loops.ts';
import type { DirectReads } from './direct-reads.ts';
import { Decoded, type Fetched, type Results } from './fetched.ts';
import { FILTERED_FIRST, FILTERED_MAX, Sieve, type Filter } from './filter.ts';

export interface KeyReader extends Pick<KvStore, 'entries' | 'keys' | 'count'> {
  /** Set if these are the ranges of a transaction. */
  readonly joined?: PrefixedTransaction;
}

export interface KeySource {
  readonly layout: IndexLayout;
  /** The documents as bytes. */
  readonly reader: KeyReader;
  /** What to try first. A transaction has none. */
  readonly direct: DirectReads | undefined;
}

export interface Selection {
  readonly range: CheckedRange;
  readonly offset: number;
  readonly filter: Filter | undefined;
}

type Listed = Uint8Array | [key: Uint8Array, value: Uint8Array];

const SKIPPED_AT_ONCE = 65_536;
/** The size of the read that replaces an outdated one. It is small, because the loop may outdate it too. */
const REREAD_AT_ONCE = 16;
/** The size of a read of lent memory. */
const LENT_MAX = 256;
/** The size of a loop's read of keys. */
const BATCH_MAX = 1_000;
/** A loop looks a local key up again once the clock has advanced, so it reads fewer. */
const LOCAL_KEYS_MAX = 256;
/** Keys come without their expiry times, so a loop uses those of another process only for so long, and then reads entries. */
const KEYS_TRUSTED_MS = 5;
/** A larger value costs more than a request, so after one the loop lists its keys again instead. */
const UNUSED_VALUE_BYTES_MAX = 16 * 1024;

/** One pass over a range. It takes further reads for an offset, to make up for the documents that it leaves out, and after writes. */
export class KeyScan<Item> {
  readonly #source: KeySource;
  #range: CheckedRange;
  readonly #results: Results;
  readonly #sieve: Sieve | undefined;
  /** Whether it needs no values. */
  readonly #isOfKeys: boolean;
  #toSkip: number;
  #left: number;
  #leftOut = 0;
  /** What the last read has asked for and not yet returned. */
  #expected = 0;
  #last: Uint8Array | undefined;
  #isOutdated = false;
  #loop: OpenLoop | undefined;
  /** When the first key of a loop's read arrived. */
  #listedAt: number | undefined;
  /** How many more entries a loop over keys reads for their expiry times. */
  #entriesLeft = 0;
  #hasLargeValues = false;

  constructor(source: KeySource, { range, offset, filter }: Selection, results: Results) {
    this.#source = source;
    this.#range = range;
    this.#results = results;
    this.#sieve = filter && new Sieve(filter, offset, range.signal);
    this.#isOfKeys = results.form === 'keys' && filter === undefined;
    this.#toSkip = filter === undefined ? offset : 0;
    this.#left = results.form === 'page' ? limitWith(range.limit, 1) : range.limit;
  }

  /** No promise if the store returns none. */
  all(): Awaitable<Results> {
    const all = this.#mayJump ? this.#jump().then(() => this.#collect()) : this.#collect();
    return readBeforeClose(this.#source.layout.root, all);
  }

  /** It begins once `checked` has resolved. */
  iterate(checked?: Promise<void>): AsyncGenerator<Item, void, undefined> {
    const { joined } = this.#source.reader;
    return joined === undefined ? this.#iterateStore(checked) : this.#iterateTransaction(joined, checked);
  }

  /** An engine's range itself leaves out what has expired. */
  *iterateSync(): Generator<Item, void, undefined> {
    for (const most of this.#reads()) {
      for (const listed of this.#list(most) as RangeReader<Listed>) {
        if (this.#mustReread(keyOf(listed))) break;
        if (this.#takeListed(listed)) yield this.#results.items.pop() as Item;
      }
    }
  }

  /** Passes the offset without listing its keys, if the store can. */
  async #jump(): Promise<void> {
    const { layout } = this.#source;
    const rest = await restAfterOffset(layout.backend, layout.keys.bytes, this.#range, this.#toSkip);
    if (rest === undefined) return;
    this.#range = rest;
    this.#toSkip = 0;
  }

  get #mayJump(): boolean {
    const { layout, direct } = this.#source;
    return this.#toSkip > 0 && direct !== undefined && !layout.isSynchronous;
  }

  #collect(): Awaitable<Results> {
    if (this.#sieve !== undefined) return this.#collectFiltered();
    const { layout, direct } = this.#source;
    if (direct === undefined || this.#toSkip > 0 || this.#left <= LENT_MAX) return this.#collectRest();
    const selection = { range: this.#range, offset: 0, filter: undefined };
    const long = direct.readInSlices(withPrefix(layout.keys.bytes, this.#range, this.#left), (ranges) => {
      const scan = new KeyScan(this.#source, selection, this.#results.fresh());
      return () => (scan.#takeLent(ranges) && scan.#hasMore ? undefined : scan.#results);
    });
    return long ?? this.#collectRest();
  }

  #collectRest(): Awaitable<Results> {
    while (this.#hasMore) {
      if (this.#takeLent()) continue;
      const listed = this.#list(Infinity).toArray();
      if (isPromise(listed)) return listed.then((all) => this.#takeAll(all)).then(() => this.#collectRest());
      for (const each of listed) this.#takeListed(each);
    }
    return this.#results;
  }

  /** The number of results says nothing about the size of the range, so each read is bounded. */
  async #collectFiltered(): Promise<Results> {
    const slices = new ReadSlices();
    while (this.#hasMore) {
      if (!this.#takeLent()) await this.#takeAll(await this.#list(FILTERED_MAX).toArray());
      if (this.#hasMore && slices.isOver) await slices.pause();
    }
    return this.#results;
  }

  get #hasMore(): boolean {
    return this.#left > 0 && this.#expected === 0;
  }

  async *#iterateStore(checked: Promise<void> | undefined): AsyncGenerator<Item, void, undefined> {
    if (checked !== undefined) await checked.catch(this.#source.layout.errors.rethrow);
    if (this.#mayJump) await this.#jump();
    const { documents } = this.#source.layout;
    const [{ items }, isOfKeys] = [this.#results, this.#isOfKeys];
    const slices = ReadSlices.ofLongWork();
    for (const most of this.#reads()) {
      if (this.#toSkip > 0) await this.#takeAll(await this.#list(most).toArray());
      else if (isOfKeys && (this.#entriesLeft <= 0 || this.#hasLargeValues)) {
        for (const key of await this.#listKeys(most, slices)) {
          if (this.#mustReread(key) || (this.#isOutdated = this.#mayHaveExpired(key))) break;
          if (this.#takeListed(key)) yield items.pop() as Item;
          if (slices.isOverAfterBody()) await slices.pause();
        }
      } else {
        const range = this.#begin(isOfKeys ? Math.min(most, BATCH_MAX) : most);
        try {
          for await (const [key, entry] of documents.fullEntries(optionsOf(range, this.#expected))) {
            if (this.#mustReread(key, entry.expiresAt) || (this.#isOutdated = this.#hasLargeValues)) break;
            this.#hasLargeValues = isOfKeys && entry.value.length > UNUSED_VALUE_BYTES_MAX;
            this.#last = key;
            this.#entriesLeft -= 1;
            if (this.#take(key, 0, entry.value)) yield items.pop() as Item;
            if (this.#left === 0 && this.#sieve !== undefined) return;
            if (slices.isOverAfterBody()) await slices.pause();
          }
        } catch (error) {
          // A key whose value is damaged is listed all the same.
          if (!isOfKeys || !isUnreadableKey(error)) throw error;
          this.#entriesLeft = 0;
          this.#isOutdated = true;
        }
      }
    }
  }

  /** A range of a transaction does not show later writes, but `get` does, without a request. */
  async *#iterateTransaction(
    joined: PrefixedTransaction,
    checked: Promise<void> | undefined,
  ): AsyncGenerator<Item, void, undefined> {
    if (checked !== undefined) await checked.catch(this.#source.layout.errors.rethrow);
    for (const most of this.#reads()) {
      for await (const listed of this.#list(most)) {
        const key = keyOf(listed);
        const value = this.#loop!.hasChanged(key) ? await joined.get(key) : valueOf(listed);
        this.#last = key;
        if (value === undefined) {
          this.#expected -= 1;
          this.#leftOut += 1;
        } else if (this.#take(key, 0, value)) yield this.#results.items.pop() as Item;
        if (this.#left === 0 && this.#sieve !== undefined) return;
      }
    }
  }

  /** The greatest size of each read of a loop. */
  *#reads(): Generator<number, void, undefined> {
    const [{ layout }, { joined }, range] = [this.#source, this.#source.reader, this.#range];
    const remaining = (keys: readonly Uint8Array[]): Uint8Array[] =>
      keys.filter((key) => isInside(key, restOf(range, this.#last).keys));
    const [reader, { reverse, signal }] = [joined?.whole ?? layout.root, range];
    this.#loop = new OpenLoop({
      layout,
      reader,
      index: undefined,
      reverse,
      signal,
      repeats: false,
      remaining,
    });
    try {
      for (let most = Infinity; this.#left > 0; most = this.#isOutdated ? REREAD_AT_ONCE : 4 * most) {
        this.#isOutdated = false;
        this.#loop.beginRead(withPrefix(layout.keys.bytes, restOf(range, this.#last), most).keys);
        yield most;
        this.#isOutdated ||= joined === undefined && this.#loop.mayLackResults;
        if (this.#expected > 0 && !this.#isOutdated) return;
      }
    } finally {
      this.#loop.close();
    }
  }

  #mustReread(key: Uint8Array, expiresAt?: number): boolean {
    return (this.#isOutdated = this.#loop!.isOutdated(key, key, expiresAt));
  }

  /** A read of a loop over keys. */
  async #listKeys(most: number, slices: ReadSlices): Promise<Uint8Array[]> {
    const { backend, isSynchronous } = this.#source.layout;
    const isLocal = isSynchronous || backend.local() !== undefined;
    const localMax = this.#last === undefined ? REREAD_AT_ONCE : LOCAL_KEYS_MAX;
    // A store that responds at once would keep the event loop from running.
    if (isLocal && Math.min(most, localMax) === LOCAL_KEYS_MAX) await slices.afterStep();
    this.#listedAt = undefined;
    return this.#list(Math.min(most, isLocal ? localMax : BATCH_MAX)).toArray() as Awaitable<Uint8Array[]>;
  }

  #mayHaveExpired(key: Uint8Array): boolean {
    const { layout } = this.#source;
    const now = this.#loop!.now();
    const age = now - (this.#listedAt ??= now);
    if (age <= 0) return false;
    const local = layout.isSynchronous ? layout.root : layout.backend.local();
    if (local === undefined) {
      if (age > KEYS_TRUSTED_MS) this.#entriesLeft = BATCH_MAX;
      return age > KEYS_TRUSTED_MS;
    }
    const isPresent = catchDamage(
      () => local.has(layout.documentKey(key)),
      () => true,
    );
    return isPresent === false;
  }

  /** The range of the next read, which asks for {@link #expected} entries. */
  #begin(most: number): CheckedRange {
    const extra = this.#sieve === undefined ? this.#leftOut : FILTERED_FIRST + 3 * this.#leftOut;
    this.#expected = Math.min(this.#toSkip, SKIPPED_AT_ONCE) || Math.min(most, limitWith(this.#left, extra));
    return restOf(this.#range, this.#last);
  }

  #list(most: number): StoreRange<Listed> {
    const reads = this.#toSkip > 0 || this.#isOfKeys ? 'keys' : 'entries';
    return this.#source.reader[reads](optionsOf(this.#begin(most), this.#expected));
  }

  /** Makes the next read, if the store lends its memory. */
  #takeLent(ranges?: LentRanges): boolean {
    const { layout, direct } = this.#source;
    if (direct === undefined || this.#toSkip > 0) return false;
    const prefix = layout.keys.bytes;
    const range = withPrefix(prefix, this.#begin(LENT_MAX), this.#expected);
    const mark = markCopies();
    try {
      // The entry after a page is read with its value, as from any store.
      const lent = direct.keyRange(
        range,
        this.#isOfKeys ? undefined : this.#sieve === undefined ? this.#results.wanted : Infinity,
        ranges,
      );
      if (lent === undefined) return false;
      const { keys, values } = lent;
      for (let at = 0; at < keys.length; at += 1) this.#take(keys[at]!, prefix.length, values[at]);
      if (this.#left > 0 && this.#expected === 0)
        this.#last = keptFrom(keys.at(-1)!, startOf(keys.at(-1)!) + prefix.length);
      return true;
    } finally {
      releaseCopies(mark);
    }
  }

  #takeAll(all: readonly Listed[]): Promise<void> | undefined {
    return visitInSlices(all, (listed) => void this.#takeListed(listed));
  }

  #takeListed(listed: Listed): boolean {
    this.#last = keyOf(listed);
    return this.#take(this.#last, 0, valueOf(listed));
  }

  /** Returns whether the entry has become a result. A loop's keys are arrays. */
  #take(key: Copied, prefixBytes: number, value: Fetched | undefined): boolean {
    const keyStart = (typeof key === 'number' ? key : 0) + prefixBytes;
    const results = this.#results;
    this.#expected -= 1;
    if (this.#toSkip > 0) {
      this.#toSkip -= 1;
      return false;
    }
    if (this.#left > 0 && this.#loop?.take(key as Uint8Array, key as Uint8Array) !== false) {
      let document: unknown;
      try {
        if (value instanceof Decoded) ({ document } = value);
        else if (results.wanted > 0 || this.#sieve !== undefined)
          document = results.decode(value!, key, keyStart);
        if (this.#sieve?.takes(document) !== false) {
          results.add(document, key, keyStart, key, prefixBytes);
          this.#left -= 1;
          this.#loop?.noteResult();
          return true;
        }
      } catch (error) {
        throw this.#source.layout.errors.forCaller(error);
      }
    }
    this.#leftOut += 1;
    return false;
  }
}

function keyOf(listed: Listed): Uint8Array {
  return Array.isArray(listed) ? listed[0] : listed;
}

/** A key stands for the value that was not read. */
function valueOf(listed: Listed): Uint8Array {
  return Array.isArray(listed) ? listed[1] : listed;
}
