/** A store with the keys and values of the program instead of bytes. */
import { errorCode, type ApplyOutcome, type Entry } from '@htkv/state';
import { ArgumentTypeError, copyBytes, withOwnBytes } from '@htkv/state/internal';

import { isPromise } from '../base/awaitable.ts';
import type { Commit, Position } from '../base/commit.ts';
import { unsupported } from '../base/failure.ts';
import { checkFunction, checkKnownOptions, kindOf } from '../base/known-options.ts';
import { encodingOf, type Encoding, type Encodings } from '../encoding/encoding.ts';
import { EntryCodec, type EncodedBounds, type EncodedRange } from '../encoding/entry-codec.ts';
import type { ConditionInput, SingleInput } from '../input/command-input.ts';
import { keyBytes, valueBytes } from '../input/key-bytes.ts';
import { definedBounds, checkDefinedBounds } from '../input/likely-mistakes.ts';
import type { EntryInput } from '../input/many-input.ts';
import { firstOf, withInherited } from '../input/range.ts';
import {
  checkSubmitOptions,
  type BatchOptions,
  type DeleteOptions,
  type DurabilityOption,
  type ExpiryOptions,
  type PutOptions,
} from '../input/write-options.ts';
import type { KvSnapshot } from '../read/kv-reader.ts';
import { checkStore, type KvStore, type SyncStore } from '../store/kv-store.ts';
import type { StoreTransaction, TransactionOptions } from '../transaction/kv-transaction.ts';
import type {
  ChangeStream,
  ExpireChange,
  ExpiryWatch,
  ExpiryWatchOptions,
  WatchOptions,
} from '../watch/change.ts';
import { MappedWatch } from '../watch/mapped-watch.ts';
import { watchNames } from '../watch/watch-options.ts';
import {
  eachOf,
  EncodedReader,
  type EncodedEntry,
  type KeyRangeOf,
  type KeyStart,
  type Read,
  type ReadRange,
} from './encoded-reader.ts';
import {
  encodedTransaction,
  joinTransaction,
  type AnyTransaction,
  type EncodedTransaction,
} from './encoded-transaction.ts';

const WATCH_NAMES = watchNames(['gt', 'gte', 'lt', 'lte', 'prefix', 'through', 'startsWith']);
const COMMAND_NAMES = ['type', 'key', 'value', 'ifVersion', 'ifPresent', 'ifAbsent', 'expiresAt'];

type EncodingName = keyof Encodings;
type Given<Name> = Name extends EncodingName ? Encodings[Name] : Name;
/** The type that an encoding accepts for writes. `Name` is an encoding or the name of one. */
export type InputOf<Name> = Given<Name> extends Encoding<infer In, infer _> ? In : never;
export type OutputOf<Name> = Given<Name> extends Encoding<infer _, infer Out> ? Out : never;

export type EncodingOption = EncodingName | Encoding<never, unknown>;

export interface EncodingOptions<KeyEncoding, ValueEncoding> {
  readonly key?: KeyEncoding | undefined;
  readonly value?: ValueEncoding | undefined;
}

/** An entry for `putMany`, with an optional expiry time. */
type EncodedInput<Key, Value> = readonly [key: Key, value: Value, expiry?: EntryInput[2]];

/** A set or delete of {@link EncodedStore.commit}. */
export type EncodedCommand<Key, Value> = { readonly key: Key } & (
  | ({ readonly type: 'set'; readonly value: Value } & Omit<PutOptions, 'durability' | 'ttl'>)
  | ({ readonly type: 'delete' } & Omit<DeleteOptions, 'durability'>)
);

export interface EncodedCommitOptions<Key> extends BatchOptions {
  /**
   * Expected versions of keys; `undefined` means that the key must not exist. If any differs, nothing is
   * applied.
   */
  readonly conditions?: readonly { readonly key: Key; readonly version: number | undefined }[] | undefined;
}

export interface EncodedUpdateOptions<Value> extends ExpiryOptions {
  /** The value passed to the callback if the key does not exist. The result is then inserted. */
  readonly initial?: Value | undefined;
}

export interface EncodedWatchOptions<Key>
  extends EncodedBounds<KeyStart<Key>>, Pick<WatchOptions<Position>, 'since' | 'signal' | 'persistent'> {
  readonly key?: Key | undefined;
}

/** A change with a decoded key and value. */
export type EncodedChange<Key, Value> = {
  readonly key: Key;
  readonly sequence: Position;
  readonly version: number;
  readonly timestamp: number;
} & (
  | { readonly type: 'set'; readonly value: Value; readonly expiresAt?: number }
  | { readonly type: 'delete' }
);

/** An event from a watch with the `expiry` option. */
export type EncodedExpiryChange<Key, Value> =
  | EncodedChange<Key, Value>
  | (Omit<ExpireChange<Position>, 'key'> & { readonly key: Key });

/** A read-only, point-in-time view with decoded keys and values. */
export type EncodedSnapshot<Key, KeyRead, ValueRead> = EncodedReader<
  SyncStore,
  Key,
  KeyRead,
  unknown,
  ValueRead
> &
  Pick<KvSnapshot, 'sequence' | typeof Symbol.dispose>;

/**
 * Wraps `store` so that keys and values are converted by built-in or custom encodings. Both default to bytes.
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
  const codec = new EntryCodec(encodingOf(options.key, 'key'), encodingOf(options.value, 'value'));
  return new EncodedStore(store, codec) as never;
}

export class EncodedStore<
  Store extends KvStore | SyncStore,
  Key,
  KeyRead,
  Value,
  ValueRead,
> extends EncodedReader<Store, Key, KeyRead, Value, ValueRead> {
  /** The underlying byte store. */
  readonly store: Store;
  readonly #store: KvStore;

  /** `writer` has the same keys as `store`, and takes the writes. */
  constructor(store: Store, codec: EntryCodec<Key, KeyRead, Value, ValueRead>, writer: KvStore = store) {
    super(store, store.supports.synchronous, codec);
    this.store = store;
    this.#store = writer;
  }

  hasMany(keys: Iterable<Key>): Read<Store, boolean[]> {
    return this.store.hasMany(eachOf(keys, 'keys', (key) => this.codec.key(key))) as never;
  }

  /** Entries with version, timestamp and expiry time. */
  fullEntries(range?: KeyRangeOf<Key>): ReadRange<Store, [key: KeyRead, entry: EncodedEntry<ValueRead>]> {
    const { codec } = this;
    return this.mapped(this.store.fullEntries(codec.range(range as EncodedRange<Key>)), ([key, entry]) => [
      codec.decodeKey(key),
      { ...entry, value: codec.decodeValue(entry.value, key) },
    ]);
  }

  /**
   * Takes a point-in-time snapshot; dispose of it after use. Throws `ENGINE_UNSUPPORTED` unless the
   * underlying store is an engine or is sharded over engines.
   */
  snapshot(): EncodedSnapshot<Key, KeyRead, ValueRead> {
    const snapshot = (this.store as Store & { snapshot?(): KvSnapshot }).snapshot?.();
    if (snapshot === undefined) throw unsupported('snapshots; use a transaction');
    return Object.assign(
      new EncodedReader<SyncStore, Key, KeyRead, unknown, ValueRead>(snapshot, true, this.codec),
      {
        sequence: snapshot.sequence,
        [Symbol.dispose]: () => snapshot[Symbol.dispose](),
      },
    );
  }

  /** A watch that also reports entries that expire. */
  watch(
    options: EncodedWatchOptions<Key> & Pick<ExpiryWatchOptions, 'expiry'>,
  ): ChangeStream<EncodedExpiryChange<KeyRead, ValueRead>, Position>;
  /** A change that cannot be decoded ends the watch with `ENGINE_NOT_DECODABLE`; `position` is then after it. */
  watch(options?: EncodedWatchOptions<Key>): ChangeStream<EncodedChange<KeyRead, ValueRead>, Position>;
  watch(
    options: EncodedWatchOptions<Key> = {},
  ): ChangeStream<EncodedExpiryChange<KeyRead, ValueRead>, Position> {
    checkKnownOptions(options, WATCH_NAMES, 'options');
    const { codec } = this;
    const { key, ...others } = withInherited(options, WATCH_NAMES);
    const filter = {
      ...codec.bounds(others as EncodedBounds<Key>),
      key: key === undefined ? undefined : codec.key(key),
    };
    const watch: ExpiryWatch<Position> = this.store.watch(filter);
    return new MappedWatch(watch, (change) =>
      change.type === 'set'
        ? { ...change, key: codec.decodeKey(change.key), value: codec.decodeValue(change.value, change.key) }
        : { ...change, key: codec.decodeKey(change.key) },
    );
  }

  /** Applies sets and deletes as one atomic unit, and returns their outcomes and versions. */
  async commit(
    commands: readonly EncodedCommand<Key, Value>[],
    options: EncodedCommitOptions<Key> = {},
  ): Promise<Commit> {
    checkKnownOptions(options, ['durability', 'atomic', 'conditions'], 'options');
    const { codec } = this;
    const encode = (command: EncodedCommand<Key, Value>): SingleInput => {
      checkKnownOptions(command, COMMAND_NAMES, 'each command');
      if (command.type !== 'set') return { ...command, key: codec.key(command.key) };
      // An encoding may reuse its buffer for the next value.
      const value = copyBytes(valueBytes(codec.valueToWrite(command.value)));
      return { ...command, key: codec.keyToWrite(command.key), value };
    };
    const conditions = eachOf(options.conditions ?? [], 'conditions', (condition): ConditionInput => {
      checkKnownOptions(condition, ['key', 'version'], 'each condition');
      return { key: codec.key(condition.key), version: condition.version };
    });
    return this.#store.commit([...eachOf(commands, 'commands', encode)], {
      ...options,
      conditions: [...conditions],
    });
  }

  async put(key: Key, value: Value, options?: PutOptions): Promise<ApplyOutcome> {
    return this.#store.put(this.codec.keyToWrite(key), this.codec.valueToWrite(value), options);
  }

  async putMany(
    entries: Iterable<EncodedInput<Key, Value>>,
    options?: ExpiryOptions,
  ): Promise<readonly ApplyOutcome[]> {
    const encode = (entry: EncodedInput<Key, Value>): EntryInput => {
      if (!Array.isArray(entry) || entry.length < 2) {
        throw new ArgumentTypeError(`each entry must be a [key, value] pair, received ${kindOf(entry)}`);
      }
      return [this.codec.keyToWrite(entry[0]), this.codec.valueToWrite(entry[1]), entry[2]];
    };
    return this.#store.putMany(eachOf(entries, 'entries', encode), options);
  }

  async delete(key: Key, options?: DeleteOptions): Promise<ApplyOutcome> {
    return this.#store.delete(this.codec.key(key), options);
  }

  /**
   * Atomically replaces a value with the result of `change`, which may be called more than once. Rejects with
   * `ENGINE_KEY_ABSENT` if the key does not exist and `initial` is not set.
   */
  async update(
    key: Key,
    change: (value: ValueRead) => Value,
    options?: EncodedUpdateOptions<Value>,
  ): Promise<ValueRead> {
    checkFunction(change, 'the update callback');
    const { codec } = this;
    // The result is decoded after the write, when an encoding may have reused its buffer.
    const update = ({ value }: Entry) => withOwnBytes(codec.valueToWrite(change(codec.decodeExactly(value))));
    if (!Object.hasOwn(options ?? {}, 'initial'))
      return codec.decodeValue(await this.#store.update(codec.key(key), update, options));
    const { initial, ...expiry } = options!;
    const bytes = copyBytes(keyBytes(codec.keyToWrite(key)));
    const start = initial === undefined ? undefined : copyBytes(valueBytes(codec.valueToWrite(initial)));
    for (;;) {
      try {
        return codec.decodeValue(await this.#store.update(bytes, update, expiry));
      } catch (error) {
        if (start === undefined || errorCode(error) !== 'ENGINE_KEY_ABSENT') throw error;
      }
      // A copy, so that a change which modifies its argument starts from the same value at each attempt.
      const value = valueBytes(update({ value: copyBytes(start) } as Entry));
      if ((await this.#store.put(bytes, value, { ...expiry, ifAbsent: true })) === 'applied')
        return codec.decodeValue(value);
    }
  }

  /**
   * Deletes a key and resolves with its value. Only one of several concurrent callers receives it. A value
   * that cannot be decoded is not deleted.
   */
  async consume(key: Key, options?: DurabilityOption): Promise<ValueRead | undefined> {
    if (options !== undefined) checkSubmitOptions(options);
    const durability = options?.durability;
    // A copy, since an encoding may reuse its buffer.
    const bytes = copyBytes(keyBytes(this.codec.key(key)));
    for (;;) {
      const found = this.#store.getEntry(bytes);
      // On an engine the key is gone when this call returns, as with its own `consume`.
      const entry = isPromise(found) ? await found : found;
      if (entry === undefined) return undefined;
      const value = this.codec.decodeExactly(entry.value);
      if ((await this.#store.delete(bytes, { durability, ifVersion: entry.version })) !== 'conflict')
        return value;
    }
  }

  /**
   * Deletes and returns the first entry of a range (the last with `reverse`), or `undefined` if the range is
   * empty. Each entry goes to only one caller. An entry that cannot be decoded is not deleted, and the error
   * carries its `key`.
   */
  async consumeFirst(
    range?: KeyRangeOf<Key>,
    options?: DurabilityOption,
  ): Promise<[key: KeyRead, value: ValueRead] | undefined> {
    if (options !== undefined) checkSubmitOptions(options);
    const durability = options?.durability;
    const entries = this.#store.fullEntries(firstOf(this.codec.range(range as EncodedRange<Key>)));
    for (;;) {
      const found = entries.toArray();
      const first = (isPromise(found) ? await found : found)[0];
      if (first === undefined) return undefined;
      const [key, { value, version }] = first;
      const item: [KeyRead, ValueRead] = [
        this.codec.decodeKeyExactly(copyBytes(key)),
        this.codec.decodeExactly(value, key),
      ];
      const outcome = await this.#store.delete(key, { durability, ifVersion: version });
      if (outcome !== 'conflict') return item;
    }
  }

  async clear(range?: KeyRangeOf<Key>, options?: DurabilityOption): Promise<number> {
    checkDefinedBounds(range);
    return this.#store.clear(definedBounds(this.codec.range(range as EncodedRange<Key>)), options);
  }

  async transaction<Result>(
    body: (transaction: EncodedTransaction<Key, Value, ValueRead, KeyRead>) => Result | Promise<Result>,
    options?: TransactionOptions,
  ): Promise<Result> {
    checkFunction(body, 'the transaction callback');
    const run = (inner: StoreTransaction): Result | Promise<Result> =>
      body(encodedTransaction(inner, this.codec));
    return this.store.transaction(run, options);
  }

  /**
   * Joins a running transaction, so that it can span several views. The transaction can come from the
   * underlying store or from any prefixed or encoded view of it. Throws a `TypeError` if it belongs to a
   * different store.
   */
  in(transaction: AnyTransaction): EncodedTransaction<Key, Value, ValueRead, KeyRead> {
    return encodedTransaction(joinTransaction(this.store, transaction), this.codec);
  }
}
