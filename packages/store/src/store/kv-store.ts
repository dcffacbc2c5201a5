/**
 * The interface of every store: an engine, a prefixed view, several stores as one, a store on another machine. What is
 * written against it works on all of them.
 *
 * Reads may return a promise or the result itself, so callers await them. Keys and values are bytes, or text that stands for
 * its UTF-8 bytes. The stores of Hightower KV borrow buffers, arrays and plain objects until the call returns; other
 * implementations may do so until it has settled. Results belong to the caller. A missing key is `undefined`. Wrong
 * arguments are a `TypeError` or `RangeError` (`VALIDATION_TYPE`, `VALIDATION_RANGE`).
 */
import type { ApplyOutcome, Entry } from '@htkv/state';
import { ArgumentTypeError } from '@htkv/state/internal';

import type { Awaitable } from '../base/awaitable.ts';
import type { Commit, Position } from '../base/commit.ts';
import { kindOf } from '../base/known-options.ts';
import type { BatchInput, CommandInput, SingleInput } from '../input/command-input.ts';
import type { CommitOptions } from '../input/commit-input.ts';
import type { BytesLike } from '../input/key-bytes.ts';
import type { EntryInput } from '../input/many-input.ts';
import type { RangeOptions } from '../input/range.ts';
import type {
  BatchOptions,
  DeleteOptions,
  DurabilityOption,
  ExpiryOptions,
  PutOptions,
  ValueChange,
} from '../input/write-options.ts';
import type { KvReader } from '../read/kv-reader.ts';
import type { RangeReader, StoreRange } from '../read/ranges.ts';
import type { StoreTransaction, TransactionOptions } from '../transaction/kv-transaction.ts';
import type { Change, ChangeStream, ExpiryWatch, ExpiryWatchOptions, WatchOptions } from '../watch/change.ts';

/** The capabilities of a store. An unsupported call throws or rejects with a coded error. */
export interface StoreSupport {
  /** Whether the store accepts writes. */
  readonly writes: boolean;
  /** Whether the store supports range reads, which `count`, `clear` and range conditions require. */
  readonly ranges: boolean;
  readonly watch: boolean;
  /**
   * `'key'` if watches preserve order only per key, as in a sharded store. By default, all changes are
   * ordered.
   */
  readonly watchOrder?: 'key' | undefined;
  /** Whether reads are synchronous, which makes the store a `SyncStore`. */
  readonly synchronous: boolean;
  /** Whether the store supports {@link KvStore.system}. */
  readonly systemKeys: boolean;
  /** Whether `commit` accepts a `receipt`. */
  readonly receipts?: boolean | undefined;
  /**
   * Whether this is a node of a replicated store. If so, an in-process lock does not exclude other writers.
   */
  readonly replicated?: boolean | undefined;
  /**
   * Set if the store was opened with `tolerateDamage` and has lost writes whose keys are unknown. Entries up
   * to this version may be stale, and any missing key may have been lost.
   */
  readonly uncertainUpToVersion?: number | undefined;
  /**
   * For sharded stores only: when a salvage or restore last lost keys from a shard. Data derived from keys
   * before that time may be wrong.
   */
  readonly lastLossAt?: number | undefined;
}

/** A stream of changes from any kind of store. */
export type StoreWatch = ChangeStream<Change<Position>, Position>;

/** The write methods common to all stores. Each resolves once its write reaches the requested durability. */
export interface KvWriter {
  /**
   * Sets `key`, replacing any existing value unless a condition fails. Rejects with `STORAGE_NO_SPACE` or
   * `ENGINE_POISONED` if the write was not committed, and with `ENGINE_COMMIT_UNKNOWN` if it may have been.
   */
  put(key: BytesLike, value: BytesLike, options?: PutOptions): Promise<ApplyOutcome>;
  /**
   * Deletes `key`. The outcome is `removed` whether or not the key existed. Rejects with the same errors as
   * {@link put}.
   */
  delete(key: BytesLike, options?: DeleteOptions): Promise<ApplyOutcome>;
  /** Applies a command; a missing version or timestamp is filled in. A batch has one outcome per item. */
  submit(command: SingleInput, options?: DurabilityOption): Promise<ApplyOutcome>;
  submit(command: BatchInput, options?: DurabilityOption): Promise<readonly ApplyOutcome[]>;
  submit(command: CommandInput, options?: DurabilityOption): Promise<ApplyOutcome | readonly ApplyOutcome[]>;
  /** Applies sets and deletes atomically: either all of them survive a crash or none does. */
  submitBatch(commands: readonly SingleInput[], options?: BatchOptions): Promise<readonly ApplyOutcome[]>;
  /** Writes several entries atomically. */
  putMany(entries: Iterable<EntryInput>, options?: ExpiryOptions): Promise<readonly ApplyOutcome[]>;
  /**
   * Atomically adds `by` (default: 1) to a counter, and resolves with the new value. A counter is a safe
   * integer stored as a decimal string. A missing key counts as 0, and the expiry time is preserved. Rejects
   * with `ENGINE_NOT_A_COUNTER` or `ENGINE_COUNTER_RANGE`.
   */
  increment(key: BytesLike, by?: number, options?: DurabilityOption): Promise<number>;
  /**
   * Atomically replaces the value of an existing key. `change` is the new value, or a function that computes
   * it from the entry and may be called more than once. The expiry time is preserved unless `options` sets
   * one. Resolves with the new value, which may be the caller's array rather than a copy. Rejects with
   * `ENGINE_KEY_ABSENT` if the key does not exist.
   */
  update(key: BytesLike, change: ValueChange, options?: ExpiryOptions): Promise<Uint8Array>;
  /**
   * Atomically deletes a key and resolves with its entry. Only one of several concurrent callers receives it.
   */
  consume(key: BytesLike, options?: DurabilityOption): Promise<Entry | undefined>;
  /**
   * Deletes a range and resolves with the number of keys deleted. An engine does so atomically for up to
   * 262,144 keys, if they fit in one batch. Otherwise keys are deleted in atomic batches of up to 1,024, and
   * keys written concurrently may or may not be deleted.
   */
  clear(range?: RangeOptions, options?: DurabilityOption): Promise<number>;
}

export interface KvStore extends KvWriter, AsyncDisposable {
  readonly supports: StoreSupport;

  get(key: BytesLike): Awaitable<Uint8Array | undefined>;
  getEntry(key: BytesLike): Awaitable<Entry | undefined>;
  /** Returns the values of `keys` in the same order, with `undefined` for missing keys. */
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
   * Applies sets and deletes atomically, and resolves once they reach the requested durability. All other
   * write methods build on this one. A rejected command is reported in the result instead of thrown; see
   * {@link Commit.applied}.
   */
  commit(commands: readonly SingleInput[], options?: CommitOptions): Promise<Commit>;
  /**
   * Runs `body` as a serializable transaction. It may be retried, so it must have no side effects outside the
   * transaction.
   */
  transaction<Result>(
    body: (transaction: StoreTransaction) => Result | Promise<Result>,
    options?: TransactionOptions,
  ): Promise<Result>;

  watch(options: ExpiryWatchOptions<Position>): ExpiryWatch<Position>;
  watch(options?: WatchOptions<Position>): StoreWatch;
  /**
   * Returns the system keys of the named package as a separate store. They are hidden from this store's
   * ranges, counts, watches and exports. To write one in the same commit as user keys, set the command's
   * `system` to this name. The name may contain letters, digits and `./@_-`. Name and key together are
   * limited to 65,534 bytes.
   */
  system(name: string): KvStore;
  /** Closes the store. Idempotent. Closing a prefixed view leaves the underlying store open. */
  close(): Promise<void>;
}

/** A store with synchronous reads: an engine, or a prefixed view of one. */
export interface SyncStore extends KvReader, Omit<KvStore, keyof KvReader> {
  system(name: string): SyncStore;
  hasMany(keys: Iterable<BytesLike>): boolean[];
  versions(range?: RangeOptions): RangeReader<[key: Uint8Array, version: number]>;
  fullEntries(range?: RangeOptions): RangeReader<[key: Uint8Array, entry: Entry]>;
}

/** Throws a `TypeError` unless `store` is a store. The usual cause is a missing `await` before `open`. */
export function checkStore(store: unknown): void {
  if (typeof (store as Partial<KvStore> | undefined)?.commit === 'function') return;
  if (typeof (store as { store?: Partial<KvStore> } | undefined)?.store?.commit === 'function')
    throw new ArgumentTypeError(
      'store must be an open store, received a handle; pass its store property, as in db.store',
    );
  const found = store instanceof Promise ? 'a promise' : kindOf(store);
  throw new ArgumentTypeError(`store must be an open store, received ${found}`);
}
