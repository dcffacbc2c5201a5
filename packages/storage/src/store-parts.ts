/** The parts of an opened store, in one thread. */
import type { ControlMemory } from './threads/shared-memory.ts';
import type { LogSignal } from './threads/log-signal.ts';
import type { FileSystem, Lock } from './fs/file-system.ts';
import type { KeyIndex } from './index/key-index.ts';
import type { CommitJobCell } from './commit/commit-job.ts';
import type { CommitRunner } from './commit/commit-runner.ts';
import type { LogReader } from './index/reader/log-reader.ts';
import type { PageRing } from './segment/page-ring.ts';
import type { Catalog } from './segment/catalog.ts';
import type { MemoryGrowth, StoreMemory } from './index/store-memory.ts';
import type { EntryCollector } from './read/entry-collector.ts';
import type { RecoveryReport } from './recovery/recovery-report.ts';
import type { SegmentTable } from './segment/segment-table.ts';
import type { Poison } from './threads/poison.ts';
import type { BatchSeqlock } from './threads/batch-seqlock.ts';
import type { SharedClock } from './threads/shared-clock.ts';
import type { SnapshotPins } from './threads/snapshot-pins.ts';
import type { ThreadSlots } from './threads/thread-slots.ts';
import type { StoreSpace } from './space/store-space.ts';
import type { StoreIdentity } from './store-options.ts';
import type { ValueFiles } from './segment/value-files.ts';

/** Connected by `assembleParts`, and completed with the results of opening. */
export interface StoreParts {
  readonly identity: StoreIdentity;
  readonly fileSystem: FileSystem;
  readonly memory: StoreMemory;
  /** Undefined for threads that attached later. */
  readonly growth?: MemoryGrowth | undefined;
  readonly control: ControlMemory;
  readonly slots: ThreadSlots;
  /** Number of this thread's slot. */
  readonly slot: number;
  readonly pins: SnapshotPins;
  readonly seqlock: BatchSeqlock;
  readonly poison: Poison;
  readonly clock: SharedClock;
  readonly cell: CommitJobCell;
  readonly signal: LogSignal;
  /** Tells the other threads that this one leaves; undefined for the thread that opened the store. */
  readonly leave: (() => void) | undefined;
  /** The lock of the directory; undefined for a read-only store, and for threads that attached later. */
  readonly lock: Lock | undefined;
  readonly isReadOnly: boolean;
  readonly catalog: Catalog;
  readonly segments: SegmentTable;
  readonly ring: PageRing;
  readonly reader: LogReader;
  readonly index: KeyIndex;
  readonly entries: EntryCollector;
  readonly values: ValueFiles;
  readonly space: StoreSpace;
  readonly report: RecoveryReport;
  /** Undefined if the calling thread does all commits. */
  readonly startCommitRunner: ((onDone: () => void) => CommitRunner) | undefined;
}

/** The parts that exist before recovery. */
export type AssembledParts = Omit<
  StoreParts,
  'lock' | 'isReadOnly' | 'report' | 'slot' | 'leave' | 'startCommitRunner'
>;
