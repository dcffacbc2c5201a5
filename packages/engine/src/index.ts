export type { DeadlineOptions, ExpiryOptions, ValueChange } from './input/atomic-options.ts';
export type { EngineHandle } from './config/engine-handle.ts';
export type {
  BackgroundFailure,
  BackgroundStats,
  CommitThreadStats,
  EngineStats,
  RecoveryReport,
  ScrubStats,
  SegmentStats,
  SweepStats,
} from './engine/engine-stats.ts';
export type { Environment } from './base/environment.ts';
export { nodeEnvironment } from './base/environment.ts';
export { encoded } from './views/encoded-store.ts';
export type { EncodedEntry, EncodedRange, EncodedStore, EncodedTransaction } from './views/encoded-store.ts';
export { encodings, json } from './encoding/encoding.ts';
export type { Encoding, Encodings } from './encoding/encoding.ts';
export type { Tuple, TuplePart } from './encoding/tuple.ts';
export type { BytesLike } from './input/key-bytes.ts';
export type { EntryInput } from './input/many-input.ts';
export type { KvEngine } from './store/kv-engine.ts';
export type { KvReader, KvSnapshot } from './read/kv-reader.ts';
export {
  checkFiles,
  formatOfFiles,
  lockHolderOf,
  readCheckpointFile,
  readSegmentFile,
  removeLockFile,
  salvageWrites,
  spaceOfSegments,
  surveyFiles,
} from './engine/offline-inspection.ts';
export type { ReadMarks } from './base/read-marks.ts';
export type { RangeReader } from './range/range-reader.ts';
export type { RangeOptions } from './range/range.ts';
export type { PortableSnapshot } from './portable-snapshot/portable-snapshots.ts';
export type { TakeSnapshotOptions } from './portable-snapshot/replaced-values.ts';
export { SingleNodeEngine } from './engine/single-node-engine.ts';
export { DEFAULT_CONFIG } from './config/store-config.ts';
export type { CheckedConfig, StoreConfig } from './config/store-config.ts';
export type { CommitOptions, RangeContent, Receipt } from './input/commit-options.ts';
export type { Commit, Position } from './base/commit.ts';
export { BaseStore } from './store/base-store.ts';
export type { KvStore, StoreSupport, StoreWatch } from './store/kv-store.ts';
export type { EngineView } from './views/part-of-engine.ts';
export { prefixed } from './views/prefixed.ts';
export type { Awaitable, StoreRange } from './store/store-range.ts';
export type { StoreTransaction } from './store/store-transaction.ts';
export type { SyncStore } from './store/sync-store.ts';
export type {
  KvTransaction,
  TransactionOptions,
  TransactionPutOptions,
} from './transaction/kv-transaction.ts';
export type { TransactionEntry } from './transaction/transaction-entry.ts';
export type { TransactionRange } from './transaction/transaction-range.ts';
export type { Checkpoint } from './maintenance/checkpointer.ts';
export type { VerifyOptions } from './maintenance/verify.ts';
export type {
  Change,
  ChangeFilter,
  ChangeSource,
  ChangeStream,
  CommitLog,
  CommitLogOptions,
  CommittedChange,
  DeleteChange,
  SetChange,
  SourceOptions,
  Watch,
  WatchOptions,
} from './watch/change.ts';
export { SourceStream } from './watch/source-stream.ts';
export type { StreamOptions } from './watch/source-stream.ts';
export type { BatchInput, CommandInput, ConditionInput, SingleInput } from './input/command-input.ts';
export type { AppliedEntry, EntryOutcomes, ExtraWrites } from './write/log-entry.ts';
export type { ApplyCommitsOptions } from './write/entry-commits.ts';
export type { FollowUp } from './engine/key-space.ts';
export type { WritesLost } from './commit/lost-writes.ts';
export { commitCommand } from './store/commit-command.ts';
export { SubmittedWrites } from './store/submitted-writes.ts';
export type { BatchOptions, DeleteOptions, DurabilityOption, PutOptions } from './input/write-options.ts';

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
export type { EntryHead, VerifyFinding, VerifyProgress, VerifyReport } from '@htkv/storage';

// Results of the offline inspection.
export type {
  CheckFinding,
  CheckStep,
  CheckTotals,
  LockSurvey,
  PlacedRecord,
  SalvagedWrite,
  SalvageStep,
  CheckpointReading,
  FormatSurvey,
  SegmentReading,
  SegmentSpace,
  StoreSurvey,
} from '@htkv/storage';
export { recordAt, recordsOf, STATE_NAMES } from '@htkv/storage';
