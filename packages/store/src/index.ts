export type { Awaitable } from './base/awaitable.ts';
export type { Commit, Position } from './base/commit.ts';
export { encodings, json, tuple } from './encoding/encoding.ts';
export type { Encoding, Encodings } from './encoding/encoding.ts';
export type { EncodedRange } from './encoding/entry-codec.ts';
export type { KeyPart, Tuple, TuplePart } from './encoding/tuple.ts';
export type { BatchInput, CommandInput, ConditionInput, SingleInput } from './input/command-input.ts';
export type { CommitOptions, RangeContent, Receipt } from './input/commit-input.ts';
export type { BytesLike } from './input/key-bytes.ts';
export type { EntryInput } from './input/many-input.ts';
export type { RangeOptions } from './input/range.ts';
export type {
  BatchOptions,
  DeleteOptions,
  DurabilityOption,
  ExpiryOptions,
  PutOptions,
  ValueChange,
} from './input/write-options.ts';
export type { KvReader, KvSnapshot } from './read/kv-reader.ts';
export type { RangeReader, StoreRange } from './read/ranges.ts';
export { BaseStore } from './store/base-store.ts';
export type { KvEngine } from './store/kv-engine.ts';
export type { KvStore, StoreSupport, StoreWatch, SyncStore } from './store/kv-store.ts';
export type {
  KvTransaction,
  StoreTransaction,
  TransactionOptions,
  TransactionPutOptions,
} from './transaction/kv-transaction.ts';
export type { TransactionEntry } from './transaction/own-writes.ts';
export type { TransactionRange } from './transaction/transaction-range.ts';
export type { EncodedEntry } from './views/encoded-reader.ts';
export { encoded } from './views/encoded-store.ts';
export type { EncodedChange, EncodedCommand, EncodedSnapshot, EncodedStore } from './views/encoded-store.ts';
export type { EncodedTransaction } from './views/encoded-transaction.ts';
export { prefixed } from './views/prefixed.ts';
export type { EngineView } from './views/prefixed.ts';
export type {
  Change,
  ChangeFilter,
  ChangeSource,
  ChangeStream,
  CommitLog,
  CommitLogOptions,
  CommittedChange,
  DeleteChange,
  ExpireChange,
  ExpiryWatch,
  ExpiryWatchOptions,
  SetChange,
  SourceOptions,
  Watch,
  WatchOptions,
} from './watch/change.ts';

// Of the layers below.
export { CodedError, errorCode, KEY_BYTES_MAX, VALUE_BYTES_MAX } from '@htkv/state';
export type { ApplyOutcome, Entry } from '@htkv/state';

// What stores that are made of others check their arguments with.
export { checkKnownOptions } from './base/known-options.ts';
export { keyBytes, valueBytes } from './input/key-bytes.ts';
