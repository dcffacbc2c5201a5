/**
 * Figures about a store. They are read without a lock: those of the store are of one moment, and those of a segment too. While
 * another thread writes a batch, some count a part of it. Sizes are in bytes.
 */
import { STATE_NAMES } from '../check/store-inspection.ts';
import type { CommitThreadStats } from '../commit/background-commit.ts';
import { IncompatibleFeature } from '../format/file-header.ts';
import { UNIT_BYTES } from '../format/geometry.ts';
import type { KeyIndex } from '../index/key-index.ts';
import type { ReadCacheStats } from '../index/cache/read-cache.ts';
import { appliedSequenceIn } from '../log/store-progress.ts';
import type { RecoveryReport } from '../recovery/recovery-report.ts';
import { SlotReserve } from '../segment/segment-table.ts';
import type { SpaceStats } from '../space/store-space.ts';
import type { OldestSnapshot } from '../threads/snapshot-pins.ts';
import { Field } from '../threads/store-fields.ts';
import type { StoreContext } from './store-context.ts';

export interface SegmentStats {
  readonly segmentId: number;
  /** `cut` is a segment that was closed without a footer, which only an index with a memory budget needs. */
  readonly state: 'active' | 'sealed' | 'cut';
  readonly path: string;
  /** The size of the header and the committed groups. */
  readonly bytes: number;
  /** The part of `bytes` occupied by superseded records. */
  readonly garbageBytes: number;
  /**
   * Whether the segment is obsolete: no longer part of the log, and kept only for readers of an older state.
   */
  readonly isObsolete: boolean;
  /** Sets and deletes, live or not. */
  readonly records: number;
  readonly deletes: number;
}

/** Statistics of a store with `indexMemoryBudget`. */
export interface ColdIndexStats {
  readonly budget: number;
  /** The approximate number of keys in the index. */
  readonly hotKeys: number;
  /** The approximate number of evicted keys, which are found through segment footers. */
  readonly coldKeys: number;
  /** The size of the segment footers cached by this thread. */
  readonly footerBytes: number;
  /** The number of segment footer lookups by this thread since it opened the store. */
  readonly footerLookups: number;
  /** The number of those lookups that passed the Bloom filter but found nothing. */
  readonly falsePositives: number;
}

/** Compaction statistics since the store was opened. */
export interface CompactionStats {
  readonly segmentsRemoved: number;
  readonly bytesRemoved: number;
  readonly bytesRelocated: number;
  readonly keysDropped: number;
  /** Bytes appended for each byte written by callers; 1 without compaction. */
  readonly writeAmplification: number;
}

export interface StoreStats {
  /** The number of keys. Includes expired keys until this thread has read their expiry times from the log. */
  readonly size: number;
  /** The number of keys in the index, including deleted ones. */
  readonly indexedKeys: number;
  readonly indexBytes: number;
  /** Index eviction statistics; `undefined` if the index keeps every key in memory. */
  readonly coldIndex: ColdIndexStats | undefined;
  /** The size of the ordered index; 0 before it is built. */
  readonly orderedBytes: number;
  /**
   * Memory used by resident log pages and by digests of pages on disk. These share `memoryBudget` with the
   * read cache.
   */
  readonly residentBytes: number;
  /** Statistics of the cache for records that were read after their log pages were evicted. */
  readonly readCache: ReadCacheStats;
  /** The number of bytes appended but not yet written to a file. */
  readonly openGroupBytes: number;
  readonly logBytes: number;
  /**
   * The size of values stored in separate files, including replaced ones that compaction has not yet removed.
   * If the store was opened with more than 4,096 of them, it is an estimate until the first compaction.
   */
  readonly valueBytes: number;
  /** Whether a tier may have offloaded values. */
  readonly hasValuesOutside: boolean;
  /** Whether the store may contain system keys. */
  readonly hasSystemKeys: boolean;
  readonly segments: readonly SegmentStats[];
  readonly lastSequence: number;
  readonly durableSequence: number;
  readonly highestVersion: number;
  /** Commit groups written since the store was opened. */
  readonly commits: number;
  /** How often a full device has rolled back writes that were visible but not durable, since the store was opened. */
  readonly rollbacks: number;
  /** The thread that writes and syncs commit groups in the background. */
  readonly commitThread: CommitThreadStats;
  /** Threads that have the store open. */
  readonly threads: number;
  /** The number of open snapshots across all threads. */
  readonly openSnapshots: number;
  readonly oldestSnapshot: OldestSnapshot | undefined;
  /** The number of reads from disk by this thread since it opened the store. */
  readonly coldReads: number;
  readonly compaction: CompactionStats;
  /**
   * Why writes are refused; undefined if they are accepted. `noSpace` stands for a full device, log or index, and for the memory
   * limit of a store in memory. Deletes then still work.
   */
  readonly readOnlyReason: 'noSpace' | 'poisoned' | 'openedReadOnly' | undefined;
  readonly space: SpaceStats;
  readonly recovery: RecoveryReport;
}

/** The statistics of a store. Any thread may call it at any time. Keys count as expired by `now`. */
export function statsOf(
  context: StoreContext,
  lacksMemory: boolean,
  commitThread: CommitThreadStats,
  report: RecoveryReport,
  now: number,
): StoreStats {
  const { index, ring, control, shared, reader } = context;
  const fields = control.copy();
  const active = fields[Field.active]! - 1;
  const segments: SegmentStats[] = [];
  let logBytes = 0;
  let openGroupBytes = 0;
  for (const segment of context.segments.list()) {
    const figures = segment.figures();
    // Another thread has removed it.
    if (figures === undefined) continue;
    const { state, bytes, isObsolete, recordCount, deleteCount } = figures;
    logBytes += bytes;
    if (segment.slot === active) openGroupBytes = Math.max(0, fields[Field.tail]! - bytes);
    segments.push({
      segmentId: segment.segmentId,
      state: STATE_NAMES[state],
      path: segment.path,
      bytes,
      garbageBytes: shared.garbage[segment.slot]! * UNIT_BYTES,
      isObsolete,
      records: recordCount,
      deletes: deleteCount,
    });
  }
  const features = fields[Field.features]! | fields[Field.featuresBefore]!;
  const readCache = reader.cache.stats;
  const uncountedBytes = fields[Field.areValuesCounted] === 0 ? fields[Field.valueBytesOpened]! : 0;
  return {
    size: index.counts.liveIn(fields, now),
    indexedKeys: fields[Field.keys]!,
    indexBytes: index.bytes,
    coldIndex: coldIndexStats(index, fields[Field.keys]!),
    orderedBytes: index.orderedBytes,
    residentBytes: ring.touchedBytes - readCache.bytes,
    readCache,
    openGroupBytes,
    logBytes,
    valueBytes: fields[Field.valueBytes]! + uncountedBytes,
    hasValuesOutside: (features & IncompatibleFeature.offloadedValues) !== 0,
    hasSystemKeys: (features & IncompatibleFeature.systemKeys) !== 0,
    segments,
    lastSequence: appliedSequenceIn(fields),
    highestVersion: fields[Field.highestVersion]!,
    durableSequence: fields[Field.durableSequence]!,
    commits: fields[Field.commits]!,
    rollbacks: fields[Field.rollbacks]!,
    commitThread,
    threads: context.slots.count,
    openSnapshots: context.pins.count,
    oldestSnapshot: context.pins.oldest,
    coldReads: reader.coldReads,
    compaction: compactionStats(fields, logBytes),
    readOnlyReason: readOnlyReasonOf(context, lacksMemory, segments.length),
    space: context.space.statsFrom(fields, segments),
    recovery: report,
  };
}

function coldIndexStats(index: KeyIndex, keys: number): ColdIndexStats | undefined {
  const { cold } = index;
  if (cold === undefined) return undefined;
  const coldKeys = Math.min(keys, index.coldKeys);
  const { bytes, lookups, falsePositives } = cold.stats;
  return {
    budget: cold.budget,
    hotKeys: keys - coldKeys,
    coldKeys,
    footerBytes: bytes,
    footerLookups: lookups,
    falsePositives,
  };
}

function readOnlyReasonOf(
  { isReadOnly, poison, space, index, segments }: StoreContext,
  lacksMemory: boolean,
  segmentCount: number,
): StoreStats['readOnlyReason'] {
  if (isReadOnly) return 'openedReadOnly';
  if (poison.failure !== undefined) return 'poisoned';
  const isLogFull = segments.addresses.slotCount - segmentCount < SlotReserve.newKeys;
  return isLogFull || index.table.isFull || space.isFull || lacksMemory ? 'noSpace' : undefined;
}

function compactionStats(fields: Float64Array, logBytes: number): CompactionStats {
  const bytesRemoved = fields[Field.bytesRemoved]!;
  const bytesRelocated = fields[Field.bytesRelocated]!;
  const bytesAppended = logBytes + bytesRemoved - fields[Field.bytesOpened]!;
  return {
    segmentsRemoved: fields[Field.segmentsRemoved]!,
    bytesRemoved,
    bytesRelocated,
    keysDropped: fields[Field.keysDropped]!,
    writeAmplification: bytesAppended > bytesRelocated ? bytesAppended / (bytesAppended - bytesRelocated) : 1,
  };
}
