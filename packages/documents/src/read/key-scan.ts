/** Reads the documents of a range of keys. */
import type { Awaitable, RangeOptions, RangeReader, StoreRange } from '@htkv/store';
import {
  backendOf,
  collectInSlices,
  isPromise,
  loopInOneStateSync,
  MappedRange,
  optionsOf,
  readDurably,
  ReadSlices,
  visitInSlices,
  whenReady,
  type CheckedRange,
  type LentRanges,
} from '@htkv/store/internal';

import { keptFrom, markCopies, releaseCopies, startOf, type Copied } from '../base/copies.ts';
import { limitWith, restAfterOffset, restOf, withPrefix } from '../base/cursor.ts';
import { readBeforeClose } from '../base/reads.ts';
import { Decoded, type Fetched, type Reader, type Results } from './fetched.ts';
import { FILTERED_FIRST, FILTERED_MAX, Sieve, sizeAfter, type Filter } from './filter.ts';
import { isTransaction, loopOneState, scanOneState, type KeySource } from './query-source.ts';

export interface Selection {
  readonly range: CheckedRange;
  readonly offset: number;
  readonly filter: Filter | undefined;
}

type Listed = Uint8Array | [key: Uint8Array, value: Uint8Array];

const SKIPPED_AT_ONCE = 65_536;
/** The size of a read of lent memory. */
const LENT_MAX = 256;

/** All results, in a copy of `form`. No promise if the store returns none. */
export function collectKeys(source: KeySource, selection: Selection, form: Results): Awaitable<Results> {
  const { root, backend } = source.layout;
  const scanOf = (reader: Reader): KeyScan => new KeyScan(source, reader, selection, form.fresh());
  const inOneState = (): Awaitable<Results> => scanOneState(source, (reader) => scanOf(reader).all());
  let found: Awaitable<Results>;
  if (!mayReadPresent(source, selection)) found = inOneState();
  else if (selection.filter === undefined)
    found = readDurably(backend, () => scanOf(root).all(), pendingKeys(source, selection));
  else if (backend.local() !== undefined) found = inOneState();
  else
    found = whenReady(
      scanOf(root).ifOneRead(() => scanOf(root)),
      (results) => results ?? inOneState(),
    );
  return readBeforeClose(root, found);
}

/** The results of a loop, which begins once `checked` has resolved. */
export function loopOverKeys<Item>(
  source: KeySource,
  selection: Selection,
  form: Results,
  checked: Promise<void> | undefined,
): AsyncGenerator<Item, void, undefined> {
  const { root, backend } = source.layout;
  const loop = (reader: Reader): AsyncGenerator<Item, void, undefined> =>
    new KeyScan(source, reader, selection, form.fresh()).iterate(checked);
  return mayReadPresent(source, selection) && backend.local() === undefined
    ? loop(root)
    : loopOneState(source, loop);
}

/** For an engine. */
export function loopOverKeysSync<Item>(
  source: KeySource,
  selection: Selection,
  form: Results,
): Generator<Item, void, undefined> {
  return loopInOneStateSync(source.layout.root, (state) =>
    new KeyScan(source, state, selection, form.fresh()).iterateSync<Item>(),
  );
}

export function keysIn(reader: Reader, range: RangeOptions): StoreRange<Uint8Array> {
  if ('keys' in reader) return reader.keys(range);
  return reader.readKeys?.(range) ?? new MappedRange(reader.entries(range), ([key]) => key);
}

/** The keys of a selection in the store, if {@link readDurably} is likely to ask for them. */
function pendingKeys({ layout }: KeySource, { range }: Selection): CheckedRange['keys'] | undefined {
  return layout.backend.unsynced()?.isPending === true
    ? withPrefix(layout.keys.bytes, range, range.limit).keys
    : undefined;
}

/** Whether one range of the store can have all results, and shows one state by itself. */
function mayReadPresent(source: KeySource, { offset }: Selection): boolean {
  return offset === 0 && source.layout.backend.hasStableReads && !isTransaction(source);
}

/** One pass over a range. It takes further reads for an offset, and to make up for the documents that a filter leaves out. */
class KeyScan {
  readonly #source: KeySource;
  readonly #reader: Reader;
  readonly #prefix: Uint8Array;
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

  constructor(source: KeySource, reader: Reader, { range, offset, filter }: Selection, results: Results) {
    this.#source = source;
    this.#reader = reader;
    this.#prefix = source.layout.keys.bytes;
    this.#range = range;
    this.#results = results;
    this.#sieve = filter && new Sieve(filter, offset, range.signal);
    this.#isOfKeys = results.form === 'keys' && filter === undefined;
    this.#toSkip = filter === undefined ? offset : 0;
    this.#left = results.form === 'page' ? limitWith(range.limit, 1) : range.limit;
  }

  all(): Awaitable<Results> {
    return this.#mayJump ? this.#jump().then(() => this.#collect()) : this.#collect();
  }

  /** The results of a filter, if one read has them. A second scan asks for more, since a held state takes several requests. */
  async ifOneRead(
    second: (() => KeyScan) | undefined,
    size = this.#nextSize(FILTERED_MAX),
  ): Promise<Results | undefined> {
    const wanted = this.#left;
    if (this.#hasMore) await this.#takeAll(await this.#list(FILTERED_MAX, size).toArray());
    if (!this.#hasMore) return this.#results;
    const larger = sizeAfter(size, wanted, this.#left);
    return larger === undefined ? undefined : second?.().ifOneRead(undefined, larger);
  }

  async *iterate<Item>(checked: Promise<void> | undefined): AsyncGenerator<Item, void, undefined> {
    try {
      if (checked !== undefined) await checked;
      if (this.#mayJump) await this.#jump();
      while (this.#hasMore) {
        for await (const listed of this.#listRest()) {
          if (this.#takeListed(listed)) yield this.#results.items.pop() as Item;
          if (this.#left === 0) return;
        }
      }
    } catch (error) {
      throw this.#source.layout.errors.forCaller(error);
    }
  }

  *iterateSync<Item>(): Generator<Item, void, undefined> {
    try {
      while (this.#hasMore) {
        for (const listed of this.#listRest() as RangeReader<Listed>) {
          if (this.#takeListed(listed)) yield this.#results.items.pop() as Item;
          if (this.#left === 0) return;
        }
      }
    } catch (error) {
      throw this.#source.layout.errors.forCaller(error);
    }
  }

  /** Passes the offset without listing its keys, if the store can. */
  async #jump(): Promise<void> {
    const rest = await restAfterOffset(backendOf(this.#reader), this.#prefix, this.#range, this.#toSkip);
    if (rest === undefined) return;
    this.#range = rest;
    this.#toSkip = 0;
  }

  get #mayJump(): boolean {
    return this.#toSkip > 0 && !isTransaction(this.#source) && !this.#source.layout.isSynchronous;
  }

  #collect(): Awaitable<Results> {
    if (this.#sieve !== undefined) return this.#collectFiltered();
    const { direct } = this.#source;
    if (direct === undefined || this.#toSkip > 0 || this.#left <= LENT_MAX) return this.#collectRest();
    const selection = { range: this.#range, offset: 0, filter: undefined };
    const long = direct.readInSlices(
      this.#reader,
      withPrefix(this.#prefix, this.#range, this.#left),
      (ranges) => {
        const scan = new KeyScan(this.#source, this.#reader, selection, this.#results.fresh());
        return () => (scan.#takeLent(ranges) && scan.#hasMore ? undefined : scan.#results);
      },
    );
    return long ?? this.#collectRest();
  }

  #collectRest(): Awaitable<Results> {
    while (this.#hasMore) {
      if (this.#left <= LENT_MAX && this.#takeLent()) continue;
      const range = this.#list(Infinity);
      const listed = this.#source.layout.isSynchronous ? range.toArray() : collectInSlices(range);
      const taken = isPromise(listed) ? listed.then((all) => this.#takeAll(all)) : this.#takeNow(listed);
      if (taken !== undefined) return taken.then(() => this.#collectRest());
    }
    return this.#results;
  }

  /** The number of results says nothing about the size of the range, so each read is bounded. */
  async #collectFiltered(): Promise<Results> {
    const slices = new ReadSlices();
    while (this.#hasMore) {
      if (!this.#takeLent()) await this.#takeAll(await collectInSlices(this.#list(FILTERED_MAX)));
      if (this.#hasMore && slices.isOver) await slices.pause();
    }
    return this.#results;
  }

  get #hasMore(): boolean {
    return this.#left > 0 && this.#expected === 0;
  }

  /** The size of the next read. */
  #nextSize(most: number): number {
    const extra = this.#sieve === undefined ? 0 : FILTERED_FIRST + 3 * this.#leftOut;
    return Math.min(this.#toSkip, SKIPPED_AT_ONCE) || Math.min(most, limitWith(this.#left, extra));
  }

  /** The range of the next read. */
  #begin(size: number): CheckedRange {
    this.#expected = size;
    return withPrefix(this.#prefix, restOf(this.#range, this.#last), size);
  }

  #list(most: number, size: number = this.#nextSize(most)): StoreRange<Listed> {
    const range = optionsOf(this.#begin(size));
    return this.#toSkip > 0 || this.#isOfKeys ? keysIn(this.#reader, range) : this.#reader.entries(range);
  }

  /** After its offset, a loop reads one range, which fetches as it goes. */
  #listRest(): StoreRange<Listed> {
    return this.#list(Infinity, this.#sieve === undefined ? undefined : Infinity);
  }

  /** Makes the next read, if the store lends its memory. `given` is that of a long read. */
  #takeLent(given?: LentRanges): boolean {
    const { direct } = this.#source;
    if (direct === undefined || this.#toSkip > 0) return false;
    const prefix = this.#prefix;
    const range = this.#begin(this.#nextSize(LENT_MAX));
    const ranges = given ?? direct.lenderOf(this.#reader, range);
    if (ranges === undefined) return false;
    const mark = markCopies();
    try {
      // The entry after a page is read with its value, as from any store.
      const wanted = this.#isOfKeys ? undefined : this.#sieve === undefined ? this.#results.wanted : Infinity;
      const { keys, values } = direct.keyRange(ranges, range, wanted);
      for (let at = 0; at < keys.length; at += 1) this.#take(keys[at]!, values[at]);
      if (this.#hasMore) this.#last = keptFrom(keys.at(-1)!, startOf(keys.at(-1)!) + prefix.length);
      return true;
    } finally {
      releaseCopies(mark);
    }
  }

  /** An engine's results come without a promise. */
  #takeNow(all: readonly Listed[]): Promise<void> | undefined {
    if (!this.#source.layout.isSynchronous) return this.#takeAll(all);
    for (const listed of all) this.#takeListed(listed);
    return undefined;
  }

  #takeAll(all: readonly Listed[]): Promise<void> | undefined {
    return visitInSlices(all, (listed) => void this.#takeListed(listed));
  }

  #takeListed(listed: Listed): boolean {
    // A key stands for the value that was not read.
    const [key, value] = Array.isArray(listed) ? listed : [listed, listed];
    if (this.#expected === 1) this.#last = key.subarray(this.#prefix.length);
    return this.#take(key, value);
  }

  /** Returns whether the entry has become a result. */
  #take(key: Copied, value: Fetched | undefined): boolean {
    const prefixBytes = this.#prefix.length;
    const keyStart = startOf(key) + prefixBytes;
    const results = this.#results;
    this.#expected -= 1;
    if (this.#toSkip > 0) {
      this.#toSkip -= 1;
      return false;
    }
    if (this.#left === 0) return false;
    let document: unknown;
    if (value instanceof Decoded) ({ document } = value);
    else if (results.wanted > 0 || this.#sieve !== undefined)
      document = results.decode(value!, key, keyStart);
    if (this.#sieve?.takes(document) === false) {
      this.#leftOut += 1;
      return false;
    }
    results.add(document, key, keyStart, key, prefixBytes);
    this.#left -= 1;
    return true;
  }
}
