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
   * The current state, until the snapshot is disposed. O(1). The versions that it shows keep their space on
   * disk, so do not keep it for long.
   */
  snapshot(): KvSnapshot;
  /**
   * Calls `read` with a snapshot that is disposed afterwards, and returns its result, which must not be a
   * promise.
   */
  readWith<Result>(read: (view: KvSnapshot) => Result): Result;
  /** Like every `*Sync` call, it returns when the write is visible; that is durable within `fsyncIntervalMs`. */
  putSync(key: BytesLike, value: BytesLike, options?: PutOptions): ApplyOutcome;
  deleteSync(key: BytesLike, options?: DeleteOptions): ApplyOutcome;
  submitSync(command: SingleInput, options?: DurabilityOption): ApplyOutcome;
  submitSync(command: BatchInput, options?: DurabilityOption): readonly ApplyOutcome[];
  submitSync(command: CommandInput, options?: DurabilityOption): ApplyOutcome | readonly ApplyOutcome[];
  submitBatchSync(commands: readonly SingleInput[], options?: BatchOptions): readonly ApplyOutcome[];
  /**
   * Runs `body` as a serializable transaction, and resolves with its result when its writes have the requested
   * durability. `body` may run several times, so it must do nothing but read and write in its transaction.
   * Rejects with what `body` throws, with nothing written, and with `ENGINE_CONFLICT` after too many conflicts
   * with other writers.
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
  watch(options: ExpiryWatchOptions): ExpiryWatch;
  /**
   * Follows the changes of one key, of a range, or of everything, from now on or after `since`; see
   * {@link ChangeStream}. Throws a `RangeError` for a `since` that was not reached yet.
   */
  watch(options?: WatchOptions): Watch;
  /** The past changes that compaction has left. */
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
