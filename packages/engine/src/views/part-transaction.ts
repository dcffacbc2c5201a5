/** A transaction of a store, as the transaction of a part of it. */
import { whenReady } from '../base/awaitable.ts';
import type { BytesLike } from '../input/key-bytes.ts';
import { decodeText } from '../input/value-text.ts';
import type { RangeOptions } from '../range/range.ts';
import type { KeyPrefix } from '../store/key-prefix.ts';
import { MappedRange } from '../store/mapped-range.ts';
import type { Awaitable, StoreRange } from '../store/store-range.ts';
import type { StoreTransaction } from '../store/store-transaction.ts';
import type { KvTransaction, TransactionPutOptions } from '../transaction/kv-transaction.ts';
import type { TransactionEntry } from '../transaction/transaction-entry.ts';

export class PartTransaction implements StoreTransaction {
  readonly #transaction: StoreTransaction;
  readonly #keys: KeyPrefix;

  constructor(transaction: StoreTransaction, keys: KeyPrefix) {
    this.#transaction = transaction;
    this.#keys = keys;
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
