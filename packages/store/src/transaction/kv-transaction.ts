/** The transaction that its function gets, from an engine and from any store, and its options. */
import type { Awaitable } from '../base/awaitable.ts';
import type { BytesLike } from '../input/key-bytes.ts';
import type { RangeOptions } from '../input/range.ts';
import type { DurabilityOption } from '../input/write-options.ts';
import type { StoreRange } from '../read/ranges.ts';
import type { TransactionEntry } from './own-writes.ts';
import type { TransactionRange } from './transaction-range.ts';

/** Options for a write in a transaction. Set either `expiresAt` or `ttl`, not both. */
export interface TransactionPutOptions {
  readonly expiresAt?: number | undefined;
  /** Counts from the commit, or from the transaction's first read of such a write. */
  readonly ttl?: number | undefined;
  /** Writes a system key of the named package. The transaction's reads do not see it. */
  readonly system?: string | undefined;
}

export interface TransactionOptions extends DurabilityOption {
  /**
   * The maximum number of attempts. Default: 100. When set, a transaction neither makes reservations nor
   * waits for them, except through `open` or `openShared`.
   */
  readonly attempts?: number | undefined;
}

/**
 * A transaction on an engine. Reads see one snapshot plus the transaction's own writes. Writes are buffered
 * until the callback returns; after that, every method throws `ENGINE_TRANSACTION_ENDED`.
 */
export interface KvTransaction {
  /** The attempt number, starting at 1. */
  readonly attempt: number;
  get(key: BytesLike): Uint8Array | undefined;
  /** Returns the value of `key` as a UTF-8 string. Invalid bytes become U+FFFD. */
  getString(key: BytesLike): string | undefined;
  has(key: BytesLike): boolean;
  getEntry(key: BytesLike): TransactionEntry | undefined;
  getPrefix(prefix: BytesLike): [key: Uint8Array, value: Uint8Array][];
  /** Iterates lazily over a range, in key order. Writes made during the iteration are not included. */
  entries(range?: RangeOptions): TransactionRange;
  put(key: BytesLike, value: BytesLike, options?: TransactionPutOptions): void;
  delete(key: BytesLike, options?: Pick<TransactionPutOptions, 'system'>): void;
}

/**
 * A transaction on any store. Reads may return promises, and see a consistent state plus the transaction's
 * own writes. Writes are buffered until the callback returns; after that, every method throws
 * `ENGINE_TRANSACTION_ENDED`.
 */
export interface StoreTransaction {
  /** The attempt number, starting at 1. */
  readonly attempt: number;
  get(key: BytesLike): Awaitable<Uint8Array | undefined>;
  has(key: BytesLike): Awaitable<boolean>;
  getEntry(key: BytesLike): Awaitable<TransactionEntry | undefined>;
  entries(range?: RangeOptions): StoreRange<[key: Uint8Array, value: Uint8Array]>;
  put(key: BytesLike, value: BytesLike, options?: TransactionPutOptions): void;
  delete(key: BytesLike, options?: Pick<TransactionPutOptions, 'system'>): void;
}
