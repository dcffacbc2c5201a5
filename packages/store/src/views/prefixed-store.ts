/**
 * The keys of a store that begin with a prefix, as a store of its own whose keys do not have it. It copies nothing and has no
 * state: each call is one of the store below, and so is each call of its transactions and watches.
 */
import type { ApplyOutcome, Entry } from '@htkv/state';

import { whenReady, type Awaitable } from '../base/awaitable.ts';
import type { Commit, Position } from '../base/commit.ts';
import { checkFunction } from '../base/known-options.ts';
import type { BatchInput, CommandInput, SingleInput } from '../input/command-input.ts';
import type { CommitOptions } from '../input/commit-input.ts';
import { decodeText, type BytesLike } from '../input/key-bytes.ts';
import { definedBounds, checkDefinedBounds } from '../input/likely-mistakes.ts';
import { allKeyBytes, type EntryInput } from '../input/many-input.ts';
import type { RangeOptions } from '../input/range.ts';
import type {
  BatchOptions,
  DeleteOptions,
  DurabilityOption,
  ExpiryOptions,
  PutOptions,
  ValueChange,
} from '../input/write-options.ts';
import { MappedRange, type StoreRange } from '../read/ranges.ts';
import type { KvStore, StoreSupport, StoreWatch } from '../store/kv-store.ts';
import type {
  KvTransaction,
  StoreTransaction,
  TransactionOptions,
  TransactionPutOptions,
} from '../transaction/kv-transaction.ts';
import type { TransactionHooks } from '../transaction/transaction-hooks.ts';
import type { TransactionEntry } from '../transaction/own-writes.ts';
import type { ExpiryWatch, ExpiryWatchOptions, WatchOptions } from '../watch/change.ts';
import { MappedWatch } from '../watch/mapped-watch.ts';
import type { KeyPrefix } from './key-prefix.ts';

/** A prefixed view, also of another copy of this package. The system keys of one name are one too, over all system keys of the store. */
export type PrefixedView = KvStore & Pick<PrefixedStore, 'whole' | 'part'>;

export function isPrefixedView(store: object): store is PrefixedView {
  return (['whole', 'part'] satisfies (keyof PrefixedView)[]).every((name) => name in store);
}

export class PrefixedStore implements KvStore {
  readonly #store: KvStore;
  readonly #keys: KeyPrefix;

  constructor(store: KvStore, keys: KeyPrefix) {
    this.#store = store;
    this.#keys = keys;
  }

  get supports(): StoreSupport {
    return this.#store.supports;
  }

  /** The underlying store, and this view's prefix in it. */
  get whole(): { readonly store: KvStore; readonly keys: KeyPrefix } {
    return { store: this.#store, keys: this.#keys };
  }

  /** Returns a nested view of the keys that start with `prefix`. */
  part(prefix: BytesLike): KvStore {
    return new PrefixedStore(this.#store, this.#keys.with(prefix));
  }

  /** Returns the view's own system keys, which are stored under a separate name and the view's prefix. */
  system(name: string): KvStore {
    const all = this.#store.system(this.#keys.systemName(name));
    return isPrefixedView(all) ? all.part(this.#keys.bytes) : new PrefixedStore(all, this.#keys);
  }

  get(key: BytesLike): Awaitable<Uint8Array | undefined> {
    return this.#store.get(this.#keys.add(key));
  }

  getEntry(key: BytesLike): Awaitable<Entry | undefined> {
    return this.#store.getEntry(this.#keys.add(key));
  }

  getMany(keys: Iterable<BytesLike>): Awaitable<(Uint8Array | undefined)[]> {
    return this.#store.getMany(allKeyBytes(keys).map((key) => this.#keys.add(key)));
  }

  has(key: BytesLike): Awaitable<boolean> {
    return this.#store.has(this.#keys.add(key));
  }

  hasMany(keys: Iterable<BytesLike>): Awaitable<boolean[]> {
    return this.#store.hasMany(allKeyBytes(keys).map((key) => this.#keys.add(key)));
  }

  entries(range?: RangeOptions): StoreRange<[key: Uint8Array, value: Uint8Array]> {
    return this.#stripped(this.#store.entries(this.#keys.range(range)));
  }

  keys(range?: RangeOptions): StoreRange<Uint8Array> {
    return new MappedRange(this.#store.keys(this.#keys.range(range)), (key) => this.#keys.strip(key));
  }

  values(range?: RangeOptions): StoreRange<Uint8Array> {
    return this.#store.values(this.#keys.range(range));
  }

  versions(range?: RangeOptions): StoreRange<[key: Uint8Array, version: number]> {
    return this.#stripped(this.#store.versions(this.#keys.range(range)));
  }

  fullEntries(range?: RangeOptions): StoreRange<[key: Uint8Array, entry: Entry]> {
    return this.#stripped(this.#store.fullEntries(this.#keys.range(range)));
  }

  count(range?: RangeOptions): Awaitable<number> {
    return this.#store.count(this.#keys.range(range));
  }

  async commit(commands: readonly SingleInput[], options: CommitOptions = {}): Promise<Commit> {
    return this.#store.commit(this.#keys.commands(commands), this.#keys.commitOptions(options));
  }

  async put(key: BytesLike, value: BytesLike, options?: PutOptions): Promise<ApplyOutcome> {
    const whole = this.#keys.add(key);
    return this.#store.put(whole, value, options);
  }

  async delete(key: BytesLike, options?: DeleteOptions): Promise<ApplyOutcome> {
    return this.#store.delete(this.#keys.add(key), options);
  }

  async putMany(entries: Iterable<EntryInput>, options?: ExpiryOptions): Promise<readonly ApplyOutcome[]> {
    return this.#store.putMany(this.#keys.entries(entries), options);
  }

  submit(command: SingleInput, options?: DurabilityOption): Promise<ApplyOutcome>;
  submit(command: BatchInput, options?: DurabilityOption): Promise<readonly ApplyOutcome[]>;
  submit(command: CommandInput, options?: DurabilityOption): Promise<ApplyOutcome | readonly ApplyOutcome[]>;
  async submit(
    command: CommandInput,
    options?: DurabilityOption,
  ): Promise<ApplyOutcome | readonly ApplyOutcome[]> {
    return this.#store.submit(this.#keys.command(command), options);
  }

  async submitBatch(
    commands: readonly SingleInput[],
    options?: BatchOptions,
  ): Promise<readonly ApplyOutcome[]> {
    return this.#store.submitBatch(this.#keys.commands(commands), options);
  }

  async increment(key: BytesLike, by?: number, options?: DurabilityOption): Promise<number> {
    return this.#store.increment(this.#keys.add(key), by, options);
  }

  async update(key: BytesLike, change: ValueChange, options?: ExpiryOptions): Promise<Uint8Array> {
    return this.#store.update(this.#keys.add(key), change, options);
  }

  async consume(key: BytesLike, options?: DurabilityOption): Promise<Entry | undefined> {
    return this.#store.consume(this.#keys.add(key), options);
  }

  async clear(range?: RangeOptions, options?: DurabilityOption): Promise<number> {
    checkDefinedBounds(range);
    return this.#store.clear(definedBounds(this.#keys.range(range)), options);
  }

  async transaction<Result>(
    body: (transaction: StoreTransaction) => Result | Promise<Result>,
    options?: TransactionOptions,
  ): Promise<Result> {
    checkFunction(body, 'the transaction callback');
    return this.#store.transaction((inner) => body(new PrefixedTransaction(inner, this.#keys)), options);
  }

  watch(options: ExpiryWatchOptions<Position>): ExpiryWatch<Position>;
  watch(options?: WatchOptions<Position>): StoreWatch;
  watch(options: WatchOptions<Position> = {}): ExpiryWatch<Position> {
    const watch = this.#store.watch(this.#keys.filter(options));
    return new MappedWatch(watch, (change) => ({ ...change, key: this.#keys.strip(change.key) }));
  }

  /** Does nothing: the store stays open. */
  async close(): Promise<void> {}

  async [Symbol.asyncDispose](): Promise<void> {}

  #stripped<Rest>(
    range: StoreRange<[key: Uint8Array, rest: Rest]>,
  ): StoreRange<[key: Uint8Array, rest: Rest]> {
    return new MappedRange(range, ([key, rest]) => [this.#keys.strip(key), rest]);
  }
}

export class PrefixedTransaction implements StoreTransaction {
  readonly #transaction: StoreTransaction;
  readonly #keys: KeyPrefix;

  constructor(transaction: StoreTransaction, keys: KeyPrefix) {
    this.#transaction = transaction;
    this.#keys = keys;
  }

  /** The transaction of the store below. */
  get whole(): StoreTransaction {
    return this.#transaction;
  }

  get attempt(): number {
    return this.#transaction.attempt;
  }

  get(key: BytesLike): Awaitable<Uint8Array | undefined> {
    return this.#transaction.get(this.#keys.add(key));
  }

  getString(key: BytesLike): Awaitable<string | undefined> {
    const transaction = this.#transaction;
    if ('getString' in transaction) return (transaction as KvTransaction).getString(this.#keys.add(key));
    return whenReady(this.get(key), (value) => value && decodeText(value));
  }

  has(key: BytesLike): Awaitable<boolean> {
    return this.#transaction.has(this.#keys.add(key));
  }

  getEntry(key: BytesLike): Awaitable<TransactionEntry | undefined> {
    return this.#transaction.getEntry(this.#keys.add(key));
  }

  entries(range?: RangeOptions): StoreRange<[key: Uint8Array, value: Uint8Array]> {
    const entries = this.#transaction.entries(this.#keys.range(range));
    return new MappedRange(entries, ([key, value]) => [this.#keys.strip(key), value]);
  }

  /** See `TransactionHooks`. */
  readKeys(range?: RangeOptions): StoreRange<Uint8Array> {
    const keys = (this.#transaction as TransactionHooks).readKeys?.(this.#keys.range(range));
    if (keys === undefined) return new MappedRange(this.entries(range), ([key]) => key);
    return new MappedRange(keys, (key) => this.#keys.strip(key));
  }

  put(key: BytesLike, value: BytesLike, options?: TransactionPutOptions): void {
    this.#transaction.put(this.#keys.add(key), value, this.#named(options));
  }

  delete(key: BytesLike, options?: Pick<TransactionPutOptions, 'system'>): void {
    this.#transaction.delete(this.#keys.add(key), this.#named(options));
  }

  #named<Options extends TransactionPutOptions>(options: Options | undefined): Options | undefined {
    if (options?.system === undefined) return options;
    return { ...options, system: this.#keys.systemName(options.system) };
  }
}
