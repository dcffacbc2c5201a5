/** The transaction that its function gets, from an engine and from any store, and its options. */
import type { Awaitable } from '../base/awaitable.ts';
import type { BytesLike } from '../input/key-bytes.ts';
import type { RangeOptions } from '../input/range.ts';
import type { DurabilityOption } from '../input/write-options.ts';
import type { StoreRange } from '../read/ranges.ts';
import type { TransactionEntry } from './own-writes.ts';
import type { TransactionRange } from './transaction-range.ts';

/** The expiry time, given in one of two ways. */
export interface TransactionPutOptions {
  readonly expiresAt?: number | undefined;
  readonly ttl?: number | undefined;
  /** Writes a system key of the package with this name. The transaction does not read it. */
  readonly system?: string | undefined;
}

export interface TransactionOptions extends DurabilityOption {
  /**
   * The maximum number of attempts, 100 unless given. If given, the transaction neither takes locks nor waits
   * for those of others.
   */
  readonly attempts?: number | undefined;
}

/**
 * All reads see one snapshot, with the transaction's own writes over it. Nothing is written before the function
 * has returned. After that, every call throws `ENGINE_TRANSACTION_ENDED`.
 */
export interface KvTransaction {
  /** 1 for the first attempt. */
  readonly attempt: number;
  get(key: BytesLike): Uint8Array | undefined;
  /** The value as text: UTF-8, with U+FFFD for invalid bytes. */
  getString(key: BytesLike): string | undefined;
  has(key: BytesLike): boolean;
  getEntry(key: BytesLike): TransactionEntry | undefined;
  getPrefix(prefix: BytesLike): [key: Uint8Array, value: Uint8Array][];
  /** Entries of a range, lazily, in key order. Writes that the transaction makes during an iteration are not in it. */
  entries(range?: RangeOptions): TransactionRange;
  put(key: BytesLike, value: BytesLike, options?: TransactionPutOptions): void;
  delete(key: BytesLike, options?: Pick<TransactionPutOptions, 'system'>): void;
}

/**
 * The transaction of any store, whose reads may return promises. All reads see one state, with its own writes over it. Nothing is written before the function has
 * returned. After that, every call throws `ENGINE_TRANSACTION_ENDED`.
 */
export interface StoreTransaction {
  /** 1 for the first attempt. */
  readonly attempt: number;
  get(key: BytesLike): Awaitable<Uint8Array | undefined>;
  has(key: BytesLike): Awaitable<boolean>;
  getEntry(key: BytesLike): Awaitable<TransactionEntry | undefined>;
  entries(range?: RangeOptions): StoreRange<[key: Uint8Array, value: Uint8Array]>;
  put(key: BytesLike, value: BytesLike, options?: TransactionPutOptions): void;
  delete(key: BytesLike, options?: Pick<TransactionPutOptions, 'system'>): void;
}
