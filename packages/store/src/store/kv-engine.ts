/**
 * The interface of the engine, without anything that depends on where its files are. Reads are synchronous.
 * Every write exists as a promise, which settles when the write has the requested durability, and as a `*Sync`
 * call, which returns when the write is visible.
 *
 * Keys and values are bytes, or text that stands for its UTF-8 bytes. Arguments are borrowed for the call;
 * results belong to the caller. A missing key is `undefined`. All calls throw `ENGINE_CLOSED` after `close`, a
 * `TypeError` or `RangeError` (`VALIDATION_TYPE`, `VALIDATION_RANGE`) for wrong arguments, and
 * `STORAGE_CORRUPT` or `STORAGE_IO` if a record cannot be read back. Calls that return a promise reject
 * instead. Reads of ranges throw `STORAGE_NOT_ORDERED` if the store was opened with `ordered: false`, and
 * `STORAGE_ORDER_FULL`.
 */
import type { Position } from '../base/commit.ts';
import type { ApplyOutcome, Entry, StateView } from '@htkv/state';

import type { BatchInput, CommandInput, SingleInput } from '../input/command-input.ts';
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
import type { KvReader, KvSnapshot } from '../read/kv-reader.ts';
import type { KvTransaction, TransactionOptions } from '../transaction/kv-transaction.ts';
import type { CommitLog, ExpiryWatch, ExpiryWatchOptions, Watch, WatchOptions } from '../watch/change.ts';
import type { KvWriter } from './kv-store.ts';

export interface KvEngine extends KvReader, KvWriter {
  /**
   * Takes a point-in-time snapshot in O(1). Dispose of it promptly: until then, the disk space of the
   * versions it includes cannot be reclaimed.
   */
  snapshot(): KvSnapshot;
  /**
   * Calls `read` with a snapshot that is disposed afterwards, and returns its result, which must not be a
   * promise.
   */
  readWith<Result>(read: (view: KvSnapshot) => Result): Result;
  /**
   * Synchronous `put`. Like all `*Sync` methods, it returns once the write is visible. The write becomes
   * durable within `fsyncIntervalMs`.
   */
  putSync(key: BytesLike, value: BytesLike, options?: PutOptions): ApplyOutcome;
  deleteSync(key: BytesLike, options?: DeleteOptions): ApplyOutcome;
  submitSync(command: SingleInput, options?: DurabilityOption): ApplyOutcome;
  submitSync(command: BatchInput, options?: DurabilityOption): readonly ApplyOutcome[];
  submitSync(command: CommandInput, options?: DurabilityOption): ApplyOutcome | readonly ApplyOutcome[];
  submitBatchSync(commands: readonly SingleInput[], options?: BatchOptions): readonly ApplyOutcome[];
  /**
   * Runs `body` as a serializable transaction, and resolves with its result once the writes reach the
   * requested durability. `body` may be retried, so it must have no side effects outside the transaction. If
   * it throws, nothing is written and the promise rejects with that error. Rejects with `ENGINE_CONFLICT`
   * after too many conflicts with other writers.
   */
  transaction<Result>(
    body: (transaction: KvTransaction) => Result | Promise<Result>,
    options?: TransactionOptions,
  ): Promise<Result>;
  transactionSync<Result>(body: (transaction: KvTransaction) => Result, options?: TransactionOptions): Result;
  putManySync(entries: Iterable<EntryInput>, options?: ExpiryOptions): readonly ApplyOutcome[];
  incrementSync(key: BytesLike, by?: number, options?: DurabilityOption): number;
  updateSync(key: BytesLike, change: ValueChange, options?: ExpiryOptions): Uint8Array;
  consumeSync(key: BytesLike, options?: DurabilityOption): Entry | undefined;
  clearSync(range?: RangeOptions, options?: DurabilityOption): number;
  /** A watch that also reports entries that expire. It ends with `STORAGE_NOT_ORDERED` if ranges cannot be read. */
  watch(options: ExpiryWatchOptions<Position>): ExpiryWatch<Position>;
  /**
   * Watches a key, a range or the whole store, starting now or after `since`; see {@link ChangeStream}.
   */
  watch(options?: WatchOptions): Watch;
  /** The history of changes that compaction has not yet removed. */
  readonly commitLog: CommitLog;
  /** Resolves when everything accepted so far is on disk. Rejects if any of it was lost. */
  flush(): Promise<void>;
  /** Resolves when everything up to that sequence is on disk. */
  durable(sequence: number): Promise<void>;
  /** The sequence of the last applied write; 0 before the first. */
  latestSequence(): number;
  /** The highest version of any write; 0 before the first. */
  latestVersion(): number;
  /** A copy of the whole state in memory. O(store). */
  snapshotState(): StateView;
}
