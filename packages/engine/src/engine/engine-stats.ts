/** Statistics of an engine at one moment. Sizes are in bytes. */
import type { CommitThreadStats, RecoveryReport, SegmentStats, StoreStats } from '@htkv/storage/internal';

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
  /** The `memoryBudget` that would minimize file reads. Set only while the log exceeds the current budget. */
  readonly memoryBudgetWanted?: number | undefined;
  /** Scrubber statistics for this engine object. Attached threads do not run a scrubber. */
  readonly scrub: ScrubStats;
  /** Unrepaired damage found by any thread. Always set by an engine. */
  readonly damage?: DamageStats;
  readonly sweep: SweepStats;
  /** Errors from compaction, checkpoints and other background tasks. */
  readonly background: BackgroundStats;
  /**
   * How far the engine's time is ahead of a clock that was set back; see `resetClock()`. Always set by an
   * engine.
   */
  readonly clockAheadMs?: number;
  /** Snapshots of this thread that were garbage collected without being disposed. */
  readonly forgottenSnapshots: number;
}
