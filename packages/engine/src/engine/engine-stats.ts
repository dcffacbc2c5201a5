/** Statistics of an engine at one moment. Sizes are in bytes. */
import type { RecoveryReport, SegmentStats, StoreStats } from '@htkv/storage';
import type { CommitThreadStats } from '@htkv/storage/internal';

import type { BackgroundFailure, BackgroundStats } from '../maintenance/background-tasks.ts';
import type { SweepStats } from '../maintenance/expiry-sweeper.ts';
import type { DamageFinding, DamageStats } from '../maintenance/known-damage.ts';
import type { ScrubStats } from '../maintenance/scrubber.ts';

export type {
  BackgroundFailure,
  BackgroundStats,
  CommitThreadStats,
  DamageFinding,
  DamageStats,
  RecoveryReport,
  ScrubStats,
  SegmentStats,
  SweepStats,
};

export interface EngineStats extends StoreStats {
  readonly latestVersion: number;
  /** Set while the log does not fit `memoryBudget`: the budget with which reads would go to files least often. */
  readonly memoryBudgetWanted?: number | undefined;
  /** The background checks of this engine object; attached threads run no scrubber. */
  readonly scrub: ScrubStats;
  /** The damage that any thread has found, and that still holds. An engine always sets it. */
  readonly damage?: DamageStats;
  readonly sweep: SweepStats;
  /** Errors of compaction, checkpoints and other background tasks that no call has thrown. */
  readonly background: BackgroundStats;
  /** By how much the engine's time is ahead of its clock, which was set back; see `resetClock()`. An engine always sets it. */
  readonly clockAheadMs?: number;
  /** Snapshots of this thread that were garbage collected without being disposed. */
  readonly forgottenSnapshots: number;
}
