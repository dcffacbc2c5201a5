/** A transaction with the keys and values of the program, and how several encoded stores share one. */
import { ArgumentTypeError } from '@htkv/state/internal';

import { whenReady } from '../base/awaitable.ts';
import { identityOf } from '../base/identity.ts';
import { kindOf } from '../base/known-options.ts';
import type { EncodedRange, EntryCodec } from '../encoding/entry-codec.ts';
import { MappedRange, type StoreRange } from '../read/ranges.ts';
import type { KvStore } from '../store/kv-store.ts';
import type {
  KvTransaction,
  StoreTransaction,
  TransactionPutOptions,
} from '../transaction/kv-transaction.ts';
import type { TransactionEntry } from '../transaction/own-writes.ts';
import type { KeyRangeOf } from './encoded-reader.ts';
import { PrefixedStore, PrefixedTransaction } from './prefixed-store.ts';

/** A transaction on an encoded store. Reads see a consistent state plus the transaction's own writes. */
export interface EncodedTransaction<Key, Value, ValueRead, KeyRead = Key> {
  /** The attempt number, starting at 1. */
  readonly attempt: number;
  get(key: Key): Promise<ValueRead | undefined>;
  getEntry(key: Key): Promise<(Omit<TransactionEntry, 'value'> & { readonly value: ValueRead }) | undefined>;
  has(key: Key): Promise<boolean>;
  entries(range?: KeyRangeOf<Key>): StoreRange<[key: KeyRead, value: ValueRead]>;
  put(key: Key, value: Value, options?: TransactionPutOptions): void;
  delete(key: Key): void;
}

/** The transaction of a store, or of an encoded one. */
export type AnyTransaction = Pick<StoreTransaction, 'attempt'>;

/** The property under which an encoded transaction keeps its underlying byte transaction. */
export const BYTES_TRANSACTION: unique symbol = Symbol.for('htkv.bytes-transaction');

export function encodedTransaction<Key, KeyRead, Value, ValueRead>(
  inner: StoreTransaction,
  codec: EntryCodec<Key, KeyRead, Value, ValueRead>,
): EncodedTransaction<Key, Value, ValueRead, KeyRead> & { readonly [BYTES_TRANSACTION]: StoreTransaction } {
  const readsText = codec.parseValue !== undefined && 'getString' in inner;
  return {
    [BYTES_TRANSACTION]: inner,
    attempt: inner.attempt,
    get: async (key) => {
      const found = readsText
        ? (inner as KvTransaction).getString(codec.key(key))
        : inner.get(codec.key(key));
      return whenReady(found, (value) => (value === undefined ? undefined : codec.decodeValue(value)));
    },
    getEntry: async (key) =>
      whenReady(
        inner.getEntry(codec.key(key)),
        (entry) => entry && { ...entry, value: codec.decodeValue(entry.value) },
      ),
    has: async (key) => inner.has(codec.key(key)),
    entries: (range) =>
      new MappedRange(inner.entries(codec.range(range as EncodedRange<Key>)), ([key, value]) => [
        codec.decodeKey(key),
        codec.decodeValue(value, key),
      ]),
    put: (key, value, options) => inner.put(codec.keyToWrite(key), codec.valueToWrite(value), options),
    delete: (key) => inner.delete(codec.key(key)),
  };
}

/** The keys of `store` in a transaction of any view of the same store. Throws a `TypeError`. */
export function joinTransaction(store: KvStore, transaction: AnyTransaction): StoreTransaction {
  let whole =
    (transaction as { [BYTES_TRANSACTION]?: StoreTransaction } | undefined)?.[BYTES_TRANSACTION] ??
    transaction;
  // Not `instanceof`, because the transaction may come from another bundle.
  whole = (whole as Partial<PrefixedTransaction> | undefined)?.whole ?? whole;
  if (typeof (whole as Partial<StoreTransaction> | undefined)?.attempt !== 'number')
    throw new ArgumentTypeError(`the argument must be a transaction, received ${kindOf(transaction)}`);
  const view = store instanceof PrefixedStore ? store.whole : undefined;
  const { store: owner = view?.store ?? store } = whole as { store?: object };
  if (identityOf(owner) !== identityOf(view?.store ?? store))
    throw new ArgumentTypeError(
      'the transaction belongs to a different store; start it on this store, or on a view of this store',
    );
  return view === undefined
    ? (whole as StoreTransaction)
    : new PrefixedTransaction(whole as StoreTransaction, view.keys);
}
