export type { EngineHandle } from './config/engine-handle.ts';
export type {
  BackgroundFailure,
  BackgroundStats,
  CommitThreadStats,
  DamageFinding,
  DamageStats,
  EngineStats,
  RecoveryReport,
  ScrubStats,
  SegmentStats,
  SweepStats,
} from './engine/engine-stats.ts';
export type { Environment } from './base/environment.ts';
export { nodeEnvironment } from './base/environment.ts';
export type { PortableSnapshot } from './portable-snapshot/portable-snapshots.ts';
export type { BackupOptions, BackupReport } from './portable-snapshot/backup-file.ts';
export type { SkippedKeys } from './portable-snapshot/skipped-keys.ts';
export type { SkipDamagedOption, TakeSnapshotOptions } from './portable-snapshot/replaced-values.ts';
export { SingleNodeEngine } from './engine/single-node-engine.ts';
export { DEFAULT_CONFIG } from './config/store-config.ts';
export type { CheckedConfig, StoreConfig } from './config/store-config.ts';
export type { Checkpoint } from './maintenance/checkpointer.ts';
export type { VerifyOptions } from './maintenance/verify.ts';
export type { FollowUp } from './engine/key-space.ts';

// The interface that every store has.
export { BaseStore, encoded, encodings, json, prefixed, tuple } from '@htkv/store';
export type {
  Awaitable,
  BatchInput,
  BatchOptions,
  BytesLike,
  Change,
  ChangeFilter,
  ChangeSource,
  ChangeStream,
  CommandInput,
  Commit,
  CommitLog,
  CommitLogOptions,
  CommitOptions,
  CommittedChange,
  ConditionInput,
  DeleteChange,
  DeleteOptions,
  DurabilityOption,
  EncodedChange,
  EncodedCommand,
  EncodedEntry,
  EncodedRange,
  EncodedSnapshot,
  EncodedStore,
  EncodedTransaction,
  Encoding,
  Encodings,
  EngineView,
  EntryInput,
  ExpireChange,
  ExpiryOptions,
  ExpiryWatch,
  ExpiryWatchOptions,
  KvEngine,
  KvReader,
  KvSnapshot,
  KeyPart,
  KvStore,
  KvTransaction,
  Position,
  PutOptions,
  RangeContent,
  RangeOptions,
  RangeReader,
  Receipt,
  SetChange,
  SingleInput,
  SourceOptions,
  StoreRange,
  StoreSupport,
  StoreTransaction,
  StoreWatch,
  SyncStore,
  TransactionEntry,
  TransactionOptions,
  TransactionPutOptions,
  TransactionRange,
  Tuple,
  TuplePart,
  ValueChange,
  Watch,
  WatchOptions,
} from '@htkv/store';

// Types of the layers below that appear in the engine's interface.
export type { CommandSubmitter, Durability, SnapshotProvider, SnapshotStream } from '@htkv/replication';
export type {
  ApplyOutcome,
  Atomicity,
  BatchCommand,
  Command,
  DeleteCommand,
  Entry,
  SetCommand,
  SnapshotChunks,
  SnapshotPosition,
  SnapshotSummary,
  StateView,
} from '@htkv/state';
export { CodedError, errorCode, KEY_BYTES_MAX, restoreSnapshot, VALUE_BYTES_MAX } from '@htkv/state';
export type { EntryHead, VerifyFinding, VerifyProgress, VerifyReport } from '@htkv/storage/internal';
