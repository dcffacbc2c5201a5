/** A store with the keys and values of the program instead of bytes. */
import { ArgumentTypeError, copyBytes, type ApplyOutcome, type Entry } from '@htkv/state';

import { isPromise, whenReady, type Awaitable } from '../base/awaitable.ts';
import { checkFunction, checkKnownOptions, kindOf } from '../base/known-options.ts';
import { encodingOf, type Encoding, type Encodings } from '../encoding/encoding.ts';
import { EntryCodec } from '../encoding/entry-codec.ts';
import { keyBytes, type BytesLike } from '../input/key-bytes.ts';
import { checkIterable, type EntryInput } from '../input/many-input.ts';
import { checkRangeNames, firstOf, type RangeOptions } from '../input/range.ts';
import {
  checkSubmitOptions,
  type DeleteOptions,
  type DurabilityOption,
  type ExpiryOptions,
  type PutOptions,
} from '../input/write-options.ts';
import { MappedRange, mappedReader, type RangeReader, type StoreRange } from '../read/ranges.ts';
import { checkStore, type KvStore, type SyncStore } from '../store/kv-store.ts';
import type {
  StoreTransaction,
  TransactionOptions,
  TransactionPutOptions,
} from '../transaction/kv-transaction.ts';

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
  readonly #isSync: boolean;
  readonly #codec: EntryCodec<Key, KeyRead, Value, ValueRead>;

  constructor(store: Store, key: Encoding<Key, KeyRead>, value: Encoding<Value, ValueRead>) {
    this.store = store;
    this.#store = store;
    this.#isSync = store.supports.synchronous;
    this.#codec = new EntryCodec(key, value);
  }

  get(key: Key): Read<Store, ValueRead | undefined> {
    return this.#get(this.#store, key) as never;
  }

  getEntry(key: Key): Read<Store, EncodedEntry<ValueRead> | undefined> {
    const found = this.#store.getEntry(this.#codec.key(key));
    return whenReady(
      found,
      (entry) => entry && { ...entry, value: this.#codec.decodeValue(entry.value) },
    ) as never;
  }

  getMany(keys: Iterable<Key>): Read<Store, (ValueRead | undefined)[]> {
    const store = this.#store;
    if (this.#readsText(store)) return [...eachOf(keys, 'keys', (key) => this.#get(store, key))] as never;
    const found = store.getMany(eachOf(keys, 'keys', (key) => this.#codec.key(key)));
    return whenReady(found, (values) => values.map((value) => this.#decoded(value))) as never;
  }

  has(key: Key): Read<Store, boolean> {
    return this.#store.has(this.#codec.key(key)) as never;
  }

  entries(range?: EncodedRange<Key>): ReadRange<Store, [key: KeyRead, value: ValueRead]> {
    const codec = this.#codec;
    return this.#entries(range, (key, value) => [codec.decodeKey(key), codec.decodeValue(value, key)]);
  }

  keys(range?: EncodedRange<Key>): ReadRange<Store, KeyRead> {
    return this.#mapped(this.#store.keys(this.#range(range)), (key) => this.#codec.decodeKey(key));
  }

  values(range?: EncodedRange<Key>): ReadRange<Store, ValueRead> {
    return this.#entries(range, (key, value) => this.#codec.decodeValue(value, key));
  }

  count(range?: EncodedRange<Key>): Read<Store, number> {
    return this.#store.count(this.#range(range)) as never;
  }

  async put(key: Key, value: Value, options?: PutOptions): Promise<ApplyOutcome> {
    return this.#store.put(this.#codec.keyToWrite(key), this.#codec.valueToWrite(value), options);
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
      return [this.#codec.keyToWrite(entry[0]), this.#codec.valueToWrite(entry[1]), entry[2]];
    };
    return this.#store.putMany(eachOf(entries, 'entries', encode), options);
  }

  async delete(key: Key, options?: DeleteOptions): Promise<ApplyOutcome> {
    return this.#store.delete(this.#codec.key(key), options);
  }

  /** Replaces the value of a present key by what `change` makes of it, atomically; `change` may be called more than once. */
  async update(key: Key, change: (value: ValueRead) => Value, options?: ExpiryOptions): Promise<ValueRead> {
    checkFunction(change, 'the change');
    const update = ({ value }: Entry) => this.#codec.valueToWrite(change(this.#codec.decodeExactly(value)));
    return this.#codec.decodeValue(await this.#store.update(this.#codec.key(key), update, options));
  }

  /** Deletes a key and returns the value that it had: of several concurrent callers, one gets it. A value that cannot be decoded stays. */
  async consume(key: Key, options?: DurabilityOption): Promise<ValueRead | undefined> {
    if (options !== undefined) checkSubmitOptions(options);
    // A copy, since an encoding may reuse its buffer.
    const bytes = copyBytes(keyBytes(this.#codec.key(key)));
    for (;;) {
      const found = this.#store.getEntry(bytes);
      // On an engine the key is gone when this call returns, as with its own `consume`.
      const entry = isPromise(found) ? await found : found;
      if (entry === undefined) return undefined;
      const value = this.#codec.decodeExactly(entry.value);
      if ((await this.#store.delete(bytes, { ...options, ifVersion: entry.version })) !== 'conflict')
        return value;
    }
  }

  /**
   * Deletes the first entry of a range, or with `reverse` the last, and returns it; undefined if the range is empty. Of several
   * concurrent callers, one gets each entry. One that cannot be decoded stays, and the error has its `key`.
   */
  async consumeFirst(
    range?: EncodedRange<Key>,
    options?: DurabilityOption,
  ): Promise<[key: KeyRead, value: ValueRead] | undefined> {
    if (options !== undefined) checkSubmitOptions(options);
    const entries = this.#store.fullEntries(firstOf(this.#range(range)));
    for (;;) {
      const found = entries.toArray();
      const first = (isPromise(found) ? await found : found)[0];
      if (first === undefined) return undefined;
      const [key, { value, version }] = first;
      const item: [KeyRead, ValueRead] = [
        this.#codec.decodeKeyExactly(copyBytes(key)),
        this.#codec.decodeExactly(value, key),
      ];
      const outcome = await this.#store.delete(key, { durability: options?.durability, ifVersion: version });
      if (outcome !== 'conflict') return item;
    }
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
      get: async (key) => this.#get(inner, key),
      put: (key, value, options) =>
        inner.put(this.#codec.keyToWrite(key), this.#codec.valueToWrite(value), options),
      delete: (key) => inner.delete(this.#codec.key(key)),
    };
  }

  #get(source: Pick<KvStore, 'get'>, key: Key): Awaitable<ValueRead | undefined> {
    const bytes = this.#codec.key(key);
    const found = this.#readsText(source) ? source.getString(bytes) : source.get(bytes);
    return isPromise(found) ? found.then((value) => this.#decoded(value)) : this.#decoded(found);
  }

  /** Whether values are made of text, and `source` reads text. */
  #readsText<Source extends object>(source: Source): source is Source & Pick<SyncStore, 'getString'> {
    return this.#codec.parseValue !== undefined && this.#isSync && 'getString' in source;
  }

  #entries<Item>(
    range: EncodedRange<Key> | undefined,
    toItem: (key: BytesLike, value: BytesLike) => Item,
  ): ReadRange<Store, Item> {
    const entries = this.#store.entries(this.#range(range));
    const { parseKey, parseValue } = this.#codec;
    const texts = parseValue && (entries as RangeReader<unknown>).asText?.(toItem, parseKey !== undefined);
    return (texts as never) ?? this.#mapped(entries, ([key, value]) => toItem(key, value));
  }

  #decoded(value: BytesLike | undefined): ValueRead | undefined {
    return value === undefined ? undefined : this.#codec.decodeValue(value);
  }

  #range(range: EncodedRange<Key> = {}): RangeOptions {
    checkRangeNames(range);
    const codec = this.#codec;
    const { gt, gte, lt, lte, prefix } = range;
    const bounds: { -readonly [Name in keyof RangeOptions]: RangeOptions[Name] } = { ...(range as object) };
    if (gt !== undefined) bounds.gt = codec.key(gt);
    if (gte !== undefined) bounds.gte = codec.key(gte);
    if (lt !== undefined) bounds.lt = codec.key(lt);
    if (lte !== undefined) bounds.lte = codec.key(lte);
    if (prefix !== undefined) bounds.prefix = codec.prefix(prefix);
    return bounds;
  }

  #mapped<Source, Item>(range: StoreRange<Source>, convert: (item: Source) => Item): ReadRange<Store, Item> {
    const mapped = this.#isSync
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
