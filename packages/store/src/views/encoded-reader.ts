/** Reads with the keys and values of the program instead of bytes: of a store, of a snapshot, and in a transaction. */
import type { Entry } from '@htkv/state';

import { isPromise, whenReady, type Awaitable } from '../base/awaitable.ts';
import type { EncodedRange, EntryCodec } from '../encoding/entry-codec.ts';
import type { BytesLike } from '../input/key-bytes.ts';
import { checkIterable } from '../input/many-input.ts';
import type { KvReader } from '../read/kv-reader.ts';
import { MappedRange, mappedReader, type RangeReader, type StoreRange } from '../read/ranges.ts';
import type { KvStore, SyncStore } from '../store/kv-store.ts';

/** A result as the underlying store returns it: synchronously, or possibly as a promise. */
export type Read<Store, Result> = Store extends SyncStore ? Result : Awaitable<Result>;
export type ReadRange<Store, Item> = Store extends SyncStore ? RangeReader<Item> : StoreRange<Item>;

/** A key, or the first parts of a tuple. */
export type KeyStart<Key> = Key | (Key extends readonly unknown[] ? Partial<Key> : never);
export type KeyRangeOf<Key> = EncodedRange<KeyStart<Key>>;

/** An entry with a decoded value. */
export interface EncodedEntry<Value> extends Omit<Entry, 'value'> {
  readonly value: Value;
}

type Reads = Pick<KvStore, 'get' | 'getEntry' | 'getMany' | 'has' | 'entries' | 'keys' | 'count'>;

export class EncodedReader<Store, Key, KeyRead, Value, ValueRead> {
  /** Internal: for packages of exactly this version, with no compatibility promise. */
  readonly codec: EntryCodec<Key, KeyRead, Value, ValueRead>;
  readonly #store: Reads;
  readonly #isSync: boolean;

  constructor(store: Reads, isSync: boolean, codec: EntryCodec<Key, KeyRead, Value, ValueRead>) {
    this.#store = store;
    this.#isSync = isSync;
    this.codec = codec;
  }

  get(key: Key): Read<Store, ValueRead | undefined> {
    return this.#get(key) as never;
  }

  getEntry(key: Key): Read<Store, EncodedEntry<ValueRead> | undefined> {
    const found = this.#store.getEntry(this.codec.key(key));
    return whenReady(
      found,
      (entry) => entry && { ...entry, value: this.codec.decodeValue(entry.value) },
    ) as never;
  }

  getMany(keys: Iterable<Key>): Read<Store, (ValueRead | undefined)[]> {
    const store = this.#store;
    if (this.#readsText(store)) return [...eachOf(keys, 'keys', (key) => this.#get(key))] as never;
    const found = store.getMany(eachOf(keys, 'keys', (key) => this.codec.key(key)));
    return whenReady(found, (values) => values.map((value) => this.#decoded(value))) as never;
  }

  has(key: Key): Read<Store, boolean> {
    return this.#store.has(this.codec.key(key)) as never;
  }

  entries(range?: KeyRangeOf<Key>): ReadRange<Store, [key: KeyRead, value: ValueRead]> {
    const codec = this.codec;
    return this.#entries(range, (key, value) => [codec.decodeKey(key), codec.decodeValue(value, key)]);
  }

  keys(range?: KeyRangeOf<Key>): ReadRange<Store, KeyRead> {
    return this.mapped(this.#store.keys(this.codec.range(range as EncodedRange<Key>)), (key) =>
      this.codec.decodeKey(key),
    );
  }

  values(range?: KeyRangeOf<Key>): ReadRange<Store, ValueRead> {
    return this.#entries(range, (key, value) => this.codec.decodeValue(value, key));
  }

  count(range?: KeyRangeOf<Key>): Read<Store, number> {
    return this.#store.count(this.codec.range(range as EncodedRange<Key>)) as never;
  }

  #get(key: Key): Awaitable<ValueRead | undefined> {
    const source = this.#store;
    const bytes = this.codec.key(key);
    const found = this.#readsText(source) ? source.getString(bytes) : source.get(bytes);
    return isPromise(found) ? found.then((value) => this.#decoded(value)) : this.#decoded(found);
  }

  /** Whether values are made of text, and `source` reads text. */
  #readsText<Source extends object>(source: Source): source is Source & Pick<KvReader, 'getString'> {
    return this.codec.parseValue !== undefined && this.#isSync && 'getString' in source;
  }

  #entries<Item>(
    range: KeyRangeOf<Key> | undefined,
    toItem: (key: BytesLike, value: BytesLike) => Item,
  ): ReadRange<Store, Item> {
    const entries = this.#store.entries(this.codec.range(range as EncodedRange<Key>));
    const { parseKey, parseValue } = this.codec;
    const texts = parseValue && (entries as RangeReader<unknown>).asText?.(toItem, parseKey !== undefined);
    return (texts as never) ?? this.mapped(entries, ([key, value]) => toItem(key, value));
  }

  #decoded(value: BytesLike | undefined): ValueRead | undefined {
    return value === undefined ? undefined : this.codec.decodeValue(value);
  }

  protected mapped<Source, Item>(
    range: StoreRange<Source>,
    convert: (item: Source) => Item,
  ): ReadRange<Store, Item> {
    const mapped = this.#isSync
      ? mappedReader(range as RangeReader<Source>, convert)
      : new MappedRange(range, convert);
    return mapped as never;
  }
}

/** Converts each item when the store takes it, which copies it if an iterable or an encoding may reuse its buffer. */
export function* eachOf<Item, Result>(
  items: Iterable<Item>,
  name: string,
  convert: (item: Item) => Result,
): Generator<Result, void, undefined> {
  checkIterable(items, name);
  for (const item of items) yield convert(item);
}
