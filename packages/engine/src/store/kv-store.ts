/**
 * The interface of every store: an engine, a part of a store, several stores as one, a store on another machine. What is
 * written against it works on all of them.
 *
 * Reads may return a promise or the result itself, so callers await them. Keys and values are bytes, or text that stands for
 * its UTF-8 bytes. Arguments are borrowed until the call has settled; results belong to the caller. A missing key is
 * `undefined`. Wrong arguments are a `TypeError` or `RangeError` (`VALIDATION_TYPE`, `VALIDATION_RANGE`).
 */
import type { ApplyOutcome, Entry } from '@htkv/state';

import type { Commit, Position } from '../base/commit.ts';
import type { ExpiryOptions, ValueChange } from '../input/atomic-options.ts';
import type { BatchInput, CommandInput, SingleInput } from '../input/command-input.ts';
import type { CommitOptions } from '../input/commit-options.ts';
import type { BytesLike } from '../input/key-bytes.ts';
import type { EntryInput } from '../input/many-input.ts';
import type { BatchOptions, DeleteOptions, DurabilityOption, PutOptions } from '../input/write-options.ts';
import type { RangeOptions } from '../range/range.ts';
import type { TransactionOptions } from '../transaction/kv-transaction.ts';
import type { Change, ChangeStream, WatchOptions } from '../watch/change.ts';
import type { Awaitable, StoreRange } from './store-range.ts';
import type { StoreTransaction } from './store-transaction.ts';

/** What a store can do. A call that it cannot do throws a coded error, or rejects with it. */
export interface StoreSupport {
  /** It takes writes. */
  readonly writes: boolean;
  /** It reads ranges, and so can count, clear, and check the contents of ranges. */
  readonly ranges: boolean;
  readonly watch: boolean;
  /** `'key'` if a watch orders only the changes of each key, as over several shards; by default it orders all. */
  readonly watchOrder?: 'key' | undefined;
  /** Its reads return their results at once: it is a `SyncStore`. */
  readonly synchronous: boolean;
  /** It has {@link KvStore.system}. */
  readonly systemKeys: boolean;
  /** Its `commit` takes a `receipt`. */
  readonly receipts?: boolean | undefined;
  /** It is one node of a replicated store, so a lock in this process does not keep other writers out. */
  readonly replicated?: boolean | undefined;
}

/** As the stream of an engine's watch, with positions of any store. */
export type StoreWatch = ChangeStream<Change<Position>, Position>;

export interface KvStore extends AsyncDisposable {
  readonly supports: StoreSupport;

  get(key: BytesLike): Awaitable<Uint8Array | undefined>;
  getEntry(key: BytesLike): Awaitable<Entry | undefined>;
  /** The values of `keys`, in their order, `undefined` for an absent one. */
  getMany(keys: Iterable<BytesLike>): Awaitable<(Uint8Array | undefined)[]>;
  has(key: BytesLike): Awaitable<boolean>;
  hasMany(keys: Iterable<BytesLike>): Awaitable<boolean[]>;

  entries(range?: RangeOptions): StoreRange<[key: Uint8Array, value: Uint8Array]>;
  keys(range?: RangeOptions): StoreRange<Uint8Array>;
  values(range?: RangeOptions): StoreRange<Uint8Array>;
  /** Keys and versions; values are not read. */
  versions(range?: RangeOptions): StoreRange<[key: Uint8Array, version: number]>;
  /** Entries with version, timestamp and expiry time, as {@link getEntry} returns them. */
  fullEntries(range?: RangeOptions): StoreRange<[key: Uint8Array, entry: Entry]>;
  count(range?: RangeOptions): Awaitable<number>;

  /**
   * Applies sets and deletes as one atomic unit, and resolves when they have the requested durability. Every other write is
   * made of this. A refused command is an outcome; see {@link Commit.applied}.
   */
  commit(commands: readonly SingleInput[], options?: CommitOptions): Promise<Commit>;
  /** The following calls are those of `KvEngine`, which documents them. */
  put(key: BytesLike, value: BytesLike, options?: PutOptions): Promise<ApplyOutcome>;
  delete(key: BytesLike, options?: DeleteOptions): Promise<ApplyOutcome>;
  putMany(entries: Iterable<EntryInput>, options?: ExpiryOptions): Promise<readonly ApplyOutcome[]>;
  submit(command: SingleInput, options?: DurabilityOption): Promise<ApplyOutcome>;
  submit(command: BatchInput, options?: DurabilityOption): Promise<readonly ApplyOutcome[]>;
  submit(command: CommandInput, options?: DurabilityOption): Promise<ApplyOutcome | readonly ApplyOutcome[]>;
  submitBatch(commands: readonly SingleInput[], options?: BatchOptions): Promise<readonly ApplyOutcome[]>;
  increment(key: BytesLike, by?: number, options?: DurabilityOption): Promise<number>;
  update(key: BytesLike, change: ValueChange, options?: ExpiryOptions): Promise<Uint8Array>;
  consume(key: BytesLike, options?: DurabilityOption): Promise<Entry | undefined>;
  clear(range?: RangeOptions, options?: DurabilityOption): Promise<number>;
  transaction<Result>(
    body: (transaction: StoreTransaction) => Result | Promise<Result>,
    options?: TransactionOptions,
  ): Promise<Result>;

  watch(options?: WatchOptions<Position>): StoreWatch;
  /**
   * The records that the package of this name keeps in the store, as a store of their own. No other call shows them: neither
   * ranges nor counts, watches or exports. A command with the same name as `system` writes one of them in the same commit as
   * users' keys. The name has letters, digits and the characters `./@_-`; name and key have at most 65,534 bytes together.
   */
  system(name: string): KvStore;
  /** Idempotent. Closing a part of a store leaves that store open. */
  close(): Promise<void>;
}
