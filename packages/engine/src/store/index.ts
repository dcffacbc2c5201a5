export type { DeadlineOptions, ExpiryOptions, ValueChange } from '../input/atomic-options.ts';
export { encoded } from './encoded-store.ts';
export type { EncodedEntry, EncodedRange, EncodedStore, EncodedTransaction } from './encoded-store.ts';
export { encodings, json } from '../encoding/encoding.ts';
export type { Encoding, Encodings } from '../encoding/encoding.ts';
export type { Tuple, TuplePart } from '../encoding/tuple.ts';
export type { BytesLike } from '../input/key-bytes.ts';
export type { EntryInput } from '../input/many-input.ts';
export type { RangeOptions } from '../range/range.ts';
export type { TransactionOptions, TransactionPutOptions } from '../transaction/kv-transaction.ts';
export type { TransactionEntry } from '../transaction/transaction-entry.ts';
export type { Change, ChangeFilter, ChangeStream, WatchOptions } from '../watch/change.ts';
export type { BatchInput, CommandInput, ConditionInput, SingleInput } from '../input/command-input.ts';
export type { BatchOptions, DeleteOptions, DurabilityOption, PutOptions } from '../input/write-options.ts';
export type { CommitOptions, RangeContent } from '../input/commit-options.ts';
export type { Commit, Position } from './commit.ts';
export { BaseStore } from './base-store.ts';
export type { KvStore, StoreSupport, StoreWatch } from './kv-store.ts';
export { prefixed } from './prefixed.ts';
export type { Awaitable, StoreRange } from './store-range.ts';
export type { StoreTransaction } from './store-transaction.ts';
export type { SyncStore } from './sync-store.ts';

export type { ApplyOutcome, Entry } from '@htkv/state';
export { CodedError, errorCode } from '@htkv/state';

// What stores that are made of others check their arguments with.
export { commandFrom } from '../input/command-input.ts';
export type { KeyPrefix } from './key-prefix.ts';
export { keyBytes, valueBytes } from '../input/key-bytes.ts';
export { checkKnownOptions } from '../input/known-options.ts';
export { allKeyBytes } from '../input/many-input.ts';
export { PartOfStore } from './part-of-store.ts';
export { boundsOf, checkRange } from '../range/range.ts';
export type { CheckedRange, KeyRange } from '../range/range.ts';
export { checkFollow } from '../watch/feed-options.ts';
export { commitCommand } from './commit-command.ts';
