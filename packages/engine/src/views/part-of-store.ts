/**
 * The keys of a store that begin with a prefix, as a store of its own whose keys do not have it. It copies nothing and has no
 * state: each call is one of the store below.
 */
import type { ApplyOutcome, Entry } from '@htkv/state';

import type { Commit, Position } from '../base/commit.ts';
import type { ExpiryOptions, ValueChange } from '../input/atomic-options.ts';
import type { BatchInput, CommandInput, SingleInput } from '../input/command-input.ts';
import type { CommitOptions } from '../input/commit-options.ts';
import type { BytesLike } from '../input/key-bytes.ts';
import { allKeyBytes, type EntryInput } from '../input/many-input.ts';
import type { BatchOptions, DeleteOptions, DurabilityOption, PutOptions } from '../input/write-options.ts';
import type { RangeOptions } from '../range/range.ts';
import { checkFunction } from '../read/read-with.ts';
import type { KeyPrefix } from '../store/key-prefix.ts';
import type { KvStore, StoreSupport, StoreWatch } from '../store/kv-store.ts';
import { MappedRange } from '../store/mapped-range.ts';
import type { Awaitable, StoreRange } from '../store/store-range.ts';
import type { StoreTransaction } from '../store/store-transaction.ts';
import type { TransactionOptions } from '../transaction/kv-transaction.ts';
import type { WatchOptions } from '../watch/change.ts';
import { PartTransaction } from './part-transaction.ts';
import { PartWatch } from './part-watch.ts';

export class PartOfStore implements KvStore {
  readonly #store: KvStore;
  readonly #keys: KeyPrefix;

  constructor(store: KvStore, keys: KeyPrefix) {
    this.#store = store;
    this.#keys = keys;
  }

  get supports(): StoreSupport {
    return this.#store.supports;
  }

  /** The store that it is a part of, and how its keys are found there. */
  get whole(): { readonly store: KvStore; readonly keys: KeyPrefix } {
    return { store: this.#store, keys: this.#keys };
  }

  /** The part of this part whose keys begin with `prefix`. */
  part(prefix: BytesLike): KvStore {
    return new PartOfStore(this.#store, this.#keys.with(prefix));
  }

  /** A part has records of its own: under another name, and with its prefix too. */
  system(name: string): KvStore {
    const all = this.#store.system(this.#keys.systemName(name));
    return all instanceof PartOfStore ? all.part(this.#keys.bytes) : new PartOfStore(all, this.#keys);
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
    return this.#store.put(this.#keys.add(key), value, options);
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
    return this.#store.clear(this.#keys.range(range), options);
  }

  async transaction<Result>(
    body: (transaction: StoreTransaction) => Result | Promise<Result>,
    options?: TransactionOptions,
  ): Promise<Result> {
    checkFunction(body, 'the transaction');
    return this.#store.transaction((inner) => body(new PartTransaction(inner, this.#keys)), options);
  }

  watch(options: WatchOptions<Position> = {}): StoreWatch {
    return new PartWatch(this.#store.watch(this.#keys.filter(options)), this.#keys);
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
