/** What a store needs to open, and its initial settings. */
import type { CompactionOptions, StoreIdentity } from '../base/store-identity.ts';
import type { StartCommitRunner } from '../commit/commit-runner.ts';
import { SLOT_BYTES } from '../format/geometry.ts';
import type { FileSystem } from '../fs/file-system.ts';
import type { StoreMemory } from '../index/store-memory.ts';
import type { RecoveryReport } from '../recovery/recovery-report.ts';
import type { Allocate } from '../threads/allocate.ts';

export interface StoreOptions extends ThreadSurroundings {
  readonly directory: string;
  /** Size at which a segment is sealed: 4 KiB to 64 MiB. A larger batch gets a longer segment of its own. */
  readonly maxSegmentSize: number;
  /** Bytes that the log must be able to have: up to 16,384 times `maxSegmentSize`. Every store has 1,024 times that. */
  readonly maxLogSize?: number | undefined;
  /** Memory for pages of the log; at least eight pages are kept. */
  readonly memoryBudget: number;
  /** Share of used cells at which the hash table is rebuilt, and enlarged if necessary: 0.1 to 0.9. */
  readonly indexLoadFactor: number;
  /** What compaction selects, and which deletes it may remove. */
  readonly compaction: CompactionOptions;
  /** Entries per block of a sealed segment's sparse index; a lookup reads one block: 8 to 4,096. */
  readonly sparseIndexEvery: number;
  /** The share of absent keys that a sealed segment's Bloom filter may report as present: 0.001 to 0.5. */
  readonly bloomFalsePositiveRate: number;
  /**
   * Maximum number of records of a segment that is sealed as soon as it is full. Larger ones are sealed in
   * the background by the steps of `LogStore.sealing`, unless keys have to be found through their footers.
   */
  readonly recordsSealedAtOnce: number;
  /** Maximum size of the reserve for a full device, in bytes; 0 for none. */
  readonly ballastBytes: number;
  /** Maximum size of the hash index, in bytes. */
  readonly indexBytesMax: number;
  /**
   * Memory budget of the hash index in bytes, at least 32 KiB. Half of it is for the footers that a thread
   * caches. Excess keys are evicted a segment at a time, oldest first, and are then found through the
   * footers. `undefined` keeps all keys.
   */
  readonly indexMemoryBudget: number | undefined;
  /** Maximum size of the ordered index, in bytes; 0 for a store without range reads. */
  readonly orderedBytesMax: number;
  /** Allocates the store's memory, zeroed. */
  readonly allocate: Allocate;
  /** Starts the background commit writer. If undefined, the calling thread commits. */
  readonly startCommitRunner: StartCommitRunner | undefined;
  /**
   * After how many milliseconds the commit thread syncs a write by itself; if undefined, it leaves that to
   * the writing threads.
   */
  readonly syncIntervalMs?: number;
  /** Opens without the lock and writes nothing. */
  readonly readOnly: boolean;
  /** Opens a store whose log is damaged, and lets ranges omit keys that cannot be read; see `tolerated-damage.ts`. */
  readonly tolerateDamage?: boolean | undefined;
  readonly createIfMissing: boolean;
  readonly errorIfExists: boolean;

  /** Milliseconds of a monotonic clock; only for measuring. */
  readonly monotonicTime: () => number;
}

/** What the thread that attaches to a store provides. */
export interface ThreadSurroundings {
  readonly fileSystem: FileSystem;
  /** Milliseconds since the epoch; for creation dates, and to limit how often a full device is asked for space. */
  readonly now: () => number;
  /** Unpredictable bytes. */
  readonly randomBytes: (count: number) => Uint8Array;
}

/** What a thread needs to attach to a store; plain data, which structured cloning shares. */
export interface StoreHandle {
  readonly identity: StoreIdentity;
  readonly memory: StoreMemory;
  readonly report: RecoveryReport;
}

export const SEGMENT_SIZE_MIN: number = 4096;
export const SEGMENT_SIZE_MAX: number = SLOT_BYTES;
