/** A store with the keys and values of the program instead of bytes. */
import { ArgumentTypeError, type ApplyOutcome, type Entry } from '@htkv/state';

import type { ExpiryOptions } from '../input/atomic-options.ts';
import { checkKnownOptions, kindOf } from '../input/known-options.ts';
import { checkIterable, type EntryInput } from '../input/many-input.ts';
import type { DeleteOptions, DurabilityOption, PutOptions } from '../input/write-options.ts';
import { RANGE_NAMES, type RangeOptions } from '../range/range.ts';
import type { RangeReader } from '../range/range-reader.ts';
import { checkFunction } from '../snapshot/read-with.ts';
import { checkStore } from './check-store.ts';
import type { KvStore } from './kv-store.ts';
import { MappedRange, mappedReader, whenThere } from './mapped-range.ts';
import type { Awaitable, StoreRange } from './store-range.ts';
import type { StoreTransaction } from './store-transaction.ts';
import type { SyncStore } from './sync-store.ts';
import type { TransactionOptions, TransactionPutOptions } from '../transaction/kv-transaction.ts';
import { encodingOf, type Encoding, type Encodings } from '../encoding/encoding.ts';

type EncodingName = keyof Encodings;
type Given<Name> = Name extends EncodingName ? Encodings[Name] : Name;
/** What is written, and what is read, with an encoding or the name of one. */
export type InputOf<Name> = Given<Name> extends Encoding<infer In, infer _> ? In : never;
export type OutputOf<Name> = Given<Name> extends Encoding<infer _, infer Out> ? Out : never;

export type EncodingOption = EncodingName | Encoding<never, unknown>;

/** A result as the store below gives it: at once, or later. */
type Read<Store, Result> = Store extends SyncStore ? Result : Awaitable<Result>;
type ReadRange<Store, Item> = Store extends SyncStore ? RangeReader<Item> : StoreRange<Item>;

export interface EncodingOptions<KeyEncoding, ValueEncoding> {
  readonly key?: KeyEncoding | undefined;
  readonly value?: ValueEncoding | undefined;
}

/** A range with bounds of the program's own keys. */
export interface EncodedRange<Key> extends Pick<RangeOptions, 'reverse' | 'limit' | 'signal'> {
  readonly gt?: Key | undefined;
  readonly gte?: Key | undefined;
  readonly lt?: Key | undefined;
  readonly lte?: Key | undefined;
  /** Keys whose bytes begin with those of this one: for a tuple, the tuples that begin with its parts. */
  readonly prefix?: Key | undefined;
}

/** An entry to put, which may have an expiry time of its own. */
type EncodedInput<Key, Value> = readonly [key: Key, value: Value, expiry?: EntryInput[2]];

/** An entry with its value as the program has it. */
export interface EncodedEntry<Value> extends Omit<Entry, 'value'> {
  readonly value: Value;
}

/**
 * `store` with keys and values of the program, in one of the built-in encodings or one of its own. Both are bytes unless given.
 *
 * ```ts
 * const users = encoded(prefixed(engine, 'user/'), { key: 'text', value: json<User>() });
 * ```
 */
export function encoded<
  Store extends KvStore | SyncStore,
  const KeyEncoding extends EncodingOption = 'bytes',
  const ValueEncoding extends EncodingOption = 'bytes',
>(
  store: Store,
  options: EncodingOptions<KeyEncoding, ValueEncoding>,
): EncodedStore<
  Store,
  InputOf<KeyEncoding>,
  OutputOf<KeyEncoding>,
  InputOf<ValueEncoding>,
  OutputOf<ValueEncoding>
> {
  checkStore(store);
  checkKnownOptions(options, ['key', 'value'], 'the encodings');
  return new EncodedStore(store, encodingOf(options.key, 'key'), encodingOf(options.value, 'value')) as never;
}

export class EncodedStore<Store extends KvStore | SyncStore, Key, KeyRead, Value, ValueRead> {
  /** The store below, for everything that this class does not have. */
  readonly store: Store;
  readonly #store: KvStore;
  readonly #key: Encoding<Key, KeyRead>;
  readonly #value: Encoding<Value, ValueRead>;

  constructor(store: Store, key: Encoding<Key, KeyRead>, value: Encoding<Value, ValueRead>) {
    this.store = store;
    this.#store = store;
    this.#key = key;
    this.#value = value;
  }

  get(key: Key): Read<Store, ValueRead | undefined> {
    return whenThere(this.#store.get(this.#key.encode(key)), (value) => this.#decoded(value)) as never;
  }

  getEntry(key: Key): Read<Store, EncodedEntry<ValueRead> | undefined> {
    const found = this.#store.getEntry(this.#key.encode(key));
    return whenThere(
      found,
      (entry) => entry && { ...entry, value: this.#value.decode(entry.value) },
    ) as never;
  }

  getMany(keys: Iterable<Key>): Read<Store, (ValueRead | undefined)[]> {
    const found = this.#store.getMany(eachOf(keys, 'keys', (key) => this.#key.encode(key)));
    return whenThere(found, (values) => values.map((value) => this.#decoded(value))) as never;
  }

  has(key: Key): Read<Store, boolean> {
    return this.#store.has(this.#key.encode(key)) as never;
  }

  entries(range?: EncodedRange<Key>): ReadRange<Store, [key: KeyRead, value: ValueRead]> {
    return this.#mapped(this.#store.entries(this.#range(range)), ([key, value]) => [
      this.#key.decode(key),
      this.#value.decode(value),
    ]);
  }

  keys(range?: EncodedRange<Key>): ReadRange<Store, KeyRead> {
    return this.#mapped(this.#store.keys(this.#range(range)), (key) => this.#key.decode(key));
  }

  values(range?: EncodedRange<Key>): ReadRange<Store, ValueRead> {
    return this.#mapped(this.#store.values(this.#range(range)), (value) => this.#value.decode(value));
  }

  count(range?: EncodedRange<Key>): Read<Store, number> {
    return this.#store.count(this.#range(range)) as never;
  }

  async put(key: Key, value: Value, options?: PutOptions): Promise<ApplyOutcome> {
    return this.#store.put(this.#key.encode(key), this.#value.encode(value), options);
  }

  async putMany(
    entries: Iterable<EncodedInput<Key, Value>>,
    options?: ExpiryOptions,
  ): Promise<readonly ApplyOutcome[]> {
    const encode = (entry: EncodedInput<Key, Value>): EntryInput => {
      if (!Array.isArray(entry) || entry.length < 2) {
        throw new ArgumentTypeError(
          `expected each entry to be an array of key and value, got ${kindOf(entry)}`,
        );
      }
      return [this.#key.encode(entry[0]), this.#value.encode(entry[1]), entry[2]];
    };
    return this.#store.putMany(eachOf(entries, 'entries', encode), options);
  }

  async delete(key: Key, options?: DeleteOptions): Promise<ApplyOutcome> {
    return this.#store.delete(this.#key.encode(key), options);
  }

  /** Replaces the value of a present key by what `change` makes of it, atomically; `change` may be called more than once. */
  async update(key: Key, change: (value: ValueRead) => Value, options?: ExpiryOptions): Promise<ValueRead> {
    checkFunction(change, 'the change');
    const update = ({ value }: Entry) => this.#value.encode(change(this.#value.decode(value)));
    return this.#value.decode(await this.#store.update(this.#key.encode(key), update, options));
  }

  /** Deletes a key and returns the value that it had: of several concurrent callers, one gets it. */
  async consume(key: Key, options?: DurabilityOption): Promise<ValueRead | undefined> {
    return this.#decoded((await this.#store.consume(this.#key.encode(key), options))?.value);
  }

  async clear(range?: EncodedRange<Key>, options?: DurabilityOption): Promise<number> {
    return this.#store.clear(this.#range(range), options);
  }

  async transaction<Result>(
    body: (transaction: EncodedTransaction<Key, Value, ValueRead>) => Result | Promise<Result>,
    options?: TransactionOptions,
  ): Promise<Result> {
    checkFunction(body, 'the transaction');
    const run = (inner: StoreTransaction): Result | Promise<Result> => body(this.#transaction(inner));
    return this.#store.transaction(run, options);
  }

  #transaction(inner: StoreTransaction): EncodedTransaction<Key, Value, ValueRead> {
    return {
      get: async (key) => this.#decoded(await inner.get(this.#key.encode(key))),
      put: (key, value, options) => inner.put(this.#key.encode(key), this.#value.encode(value), options),
      delete: (key) => inner.delete(this.#key.encode(key)),
    };
  }

  #decoded(value: Uint8Array | undefined): ValueRead | undefined {
    return value === undefined ? undefined : this.#value.decode(value);
  }

  #range(range: EncodedRange<Key> = {}): RangeOptions {
    checkKnownOptions(range, RANGE_NAMES, 'the range');
    const bounds: Record<string, unknown> = { ...range };
    for (const name of ['gt', 'gte', 'lt', 'lte', 'prefix'] as const) {
      const key = range[name];
      if (key !== undefined) bounds[name] = this.#key.encode(key);
    }
    return bounds;
  }

  #mapped<Source, Item>(range: StoreRange<Source>, convert: (item: Source) => Item): ReadRange<Store, Item> {
    const mapped = this.#store.supports.synchronous
      ? mappedReader(range as RangeReader<Source>, convert)
      : new MappedRange(range, convert);
    return mapped as never;
  }
}

/** Converts each item when the store takes it, which copies it if an iterable or an encoding may reuse its buffer. */
function* eachOf<Item, Result>(
  items: Iterable<Item>,
  name: string,
  convert: (item: Item) => Result,
): Generator<Result, void, undefined> {
  checkIterable(items, name);
  for (const item of items) yield convert(item);
}

/** A transaction with the keys and values of the program. */
export interface EncodedTransaction<Key, Value, ValueRead> {
  get(key: Key): Promise<ValueRead | undefined>;
  put(key: Key, value: Value, options?: TransactionPutOptions): void;
  delete(key: Key): void;
}
