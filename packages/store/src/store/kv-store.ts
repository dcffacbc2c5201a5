/**
 * The interface of every store: an engine, a prefixed view, several stores as one, a store on another machine. What is
 * written against it works on all of them.
 *
 * Reads may return a promise or the result itself, so callers await them. Keys and values are bytes, or text that stands for
 * its UTF-8 bytes. The stores of Hightower KV borrow buffers, arrays and plain objects until the call returns; other
 * implementations may do so until it has settled. Results belong to the caller. A missing key is `undefined`. Wrong
 * arguments are a `TypeError` or `RangeError` (`VALIDATION_TYPE`, `VALIDATION_RANGE`).
 */
import { ArgumentTypeError, type ApplyOutcome, type Entry } from '@htkv/state';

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
  /**
   * Set if it was opened with `tolerateDamage`, and has lost writes whose keys are unknown. Only entries with a higher version
   * are certain to be current, and no key is certain to be absent.
   */
  readonly uncertainUpToVersion?: number | undefined;
  /** Only for shards: when a salvage or restore last lost keys of one of them. What was derived from keys before may be wrong. */
  readonly lastLossAt?: number | undefined;
}

/** A stream of changes like an engine's watch, with the positions of any store. */
export type StoreWatch = ChangeStream<Change<Position>, Position>;

/** The writing calls that every store has. Each resolves when its write has the requested durability. */
export interface KvWriter {
  /**
   * Sets `key`. The write always wins over what is there, unless a condition does not hold. Rejects with
   * `STORAGE_NO_SPACE` or `ENGINE_POISONED` (not committed) or `ENGINE_COMMIT_UNKNOWN`.
   */
  put(key: BytesLike, value: BytesLike, options?: PutOptions): Promise<ApplyOutcome>;
  /**
   * Deletes `key`: `removed` whether or not it was there. Rejects with `STORAGE_NO_SPACE` or
   * `ENGINE_POISONED` (not committed) or `ENGINE_COMMIT_UNKNOWN`.
   */
  delete(key: BytesLike, options?: DeleteOptions): Promise<ApplyOutcome>;
  /** Applies a command; a missing version or timestamp is filled in. A batch has one outcome per item. */
  submit(command: SingleInput, options?: DurabilityOption): Promise<ApplyOutcome>;
  submit(command: BatchInput, options?: DurabilityOption): Promise<readonly ApplyOutcome[]>;
  submit(command: CommandInput, options?: DurabilityOption): Promise<ApplyOutcome | readonly ApplyOutcome[]>;
  /** Applies sets and deletes as one atomic unit: after a crash all of them are there or none. */
  submitBatch(commands: readonly SingleInput[], options?: BatchOptions): Promise<readonly ApplyOutcome[]>;
  /** Puts entries as one atomic unit. */
  putMany(entries: Iterable<EntryInput>, options?: ExpiryOptions): Promise<readonly ApplyOutcome[]>;
  /**
   * Adds to a counter, atomically, and returns the sum. A counter is a safe integer in decimal digits as text;
   * an absent key counts as 0, and an expiry time is kept. Throws `ENGINE_NOT_A_COUNTER`,
   * `ENGINE_COUNTER_RANGE`.
   */
  increment(key: BytesLike, by?: number, options?: DurabilityOption): Promise<number>;
  /**
   * Replaces the value of a present key, atomically. `change` is the new value, or a function that makes it
   * from the entry and may be called more than once. The expiry time is kept unless another is given. Returns
   * the new value, which may be the caller's own array and not a copy. Throws `ENGINE_KEY_ABSENT`.
   */
  update(key: BytesLike, change: ValueChange, options?: ExpiryOptions): Promise<Uint8Array>;
  /** Deletes a key and returns the entry that it had, atomically: of several concurrent callers, one gets it. */
  consume(key: BytesLike, options?: DurabilityOption): Promise<Entry | undefined>;
  /**
   * Deletes the keys of a range and returns their number, in an engine as one atomic unit if they are at most 262,144
   * and fit one batch. Otherwise they are deleted in batches of up to 1,024, each of which is atomic; keys written in the
   * meantime may be deleted or not.
   */
  clear(range?: RangeOptions, options?: DurabilityOption): Promise<number>;
}

export interface KvStore extends KvWriter, AsyncDisposable {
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
  /** Runs `body` as a serializable transaction. It may run several times, so it must do nothing but use its transaction. */
  transaction<Result>(
    body: (transaction: StoreTransaction) => Result | Promise<Result>,
    options?: TransactionOptions,
  ): Promise<Result>;

  watch(options: ExpiryWatchOptions<Position>): ExpiryWatch<Position>;
  watch(options?: WatchOptions<Position>): StoreWatch;
  /**
   * The system keys of the package with this name, as a store of their own. No other call shows them: neither
   * ranges nor counts, watches or exports. A command with the same name as `system` writes one of them in the same commit as
   * users' keys. The name has letters, digits and the characters `./@_-`; name and key have at most 65,534 bytes together.
   */
  system(name: string): KvStore;
  /** Idempotent. Closing a prefixed view leaves the store below open. */
  close(): Promise<void>;
}

/** A store whose reads return their results at once: an engine, or a prefixed view of one. */
export interface SyncStore extends KvReader, Omit<KvStore, keyof KvReader> {
  system(name: string): SyncStore;
  hasMany(keys: Iterable<BytesLike>): boolean[];
  versions(range?: RangeOptions): RangeReader<[key: Uint8Array, version: number]>;
  fullEntries(range?: RangeOptions): RangeReader<[key: Uint8Array, entry: Entry]>;
}

/** Throws a `TypeError` for anything but a store; most likely for the promise of an `open` that was not awaited. */
export function checkStore(store: unknown): void {
  if (typeof (store as Partial<KvStore> | undefined)?.commit === 'function') return;
  const found = store instanceof Promise ? 'a promise' : kindOf(store);
  throw new ArgumentTypeError(`store must be an open store, received ${found}`);
}
