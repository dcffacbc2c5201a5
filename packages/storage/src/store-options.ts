/** What a store needs to open, and its initial settings. */
import { CodedError } from '@htkv/base';

import type { CompactionOptions } from './compaction/compaction-policy.ts';
import { SLOT_BYTES } from './format/geometry.ts';
import type { FileSystem } from './fs/file-system.ts';
import type { StartCommitRunner } from './commit/commit-runner.ts';
import type { Allocate } from './threads/allocate.ts';
import type { StoreMemory } from './index/store-memory.ts';
import type { RecoveryReport } from './recovery/recovery-report.ts';

export interface StoreOptions {
  readonly fileSystem: FileSystem;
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
   * Memory budget of the hash index in bytes, half of it for footers that a thread caches; at least 64 KiB.
   * Keys beyond it are evicted by whole segments, the oldest first, and found through the footers. Undefined
   * keeps all keys. Not available with an ordered index.
   */
  readonly indexMemoryBudget: number | undefined;
  /** As `indexBytesMax`, for the ordered index; 0 for a store without range reads. */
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
  readonly createIfMissing: boolean;
  readonly errorIfExists: boolean;
  /**
   * Milliseconds since the epoch; for creation dates, and to limit how often a full device is asked for
   * space.
   */
  readonly now: () => number;
  /** Milliseconds of a monotonic clock; only for measuring. */
  readonly monotonicTime: () => number;
  /** Unpredictable bytes. */
  readonly randomBytes: (count: number) => Uint8Array;
}

/** What every thread of a store has to know about it; plain data. */
export interface StoreIdentity {
  /** Identifies the opened store within the process. */
  readonly name: string;
  readonly directory: string;
  readonly storeId: Uint8Array;
  readonly keyHashSeed: number;
  readonly pageLog2: number;
  readonly maxSegmentSize: number;
  readonly indexLoadFactor: number;
  readonly compaction: CompactionOptions;
  readonly sparseIndexEvery: number;
  readonly bloomFalsePositiveRate: number;
  readonly recordsSealedAtOnce: number;
  readonly indexMemoryBudget: number | undefined;
  readonly ballastBytes: number;
}

/** What a thread needs to attach to a store; plain data, which structured cloning shares. */
export interface StoreHandle {
  readonly identity: StoreIdentity;
  readonly memory: StoreMemory;
  readonly report: RecoveryReport;
}

export const SEGMENT_SIZE_MIN: number = 4096;
export const SEGMENT_SIZE_MAX: number = SLOT_BYTES;

/** There is no store in the directory. */
export function storeMissing(directory: string, cause?: unknown): CodedError {
  return new CodedError('STORAGE_NOT_FOUND', `there is no store in ${directory}`, {
    details: { path: directory },
    cause,
  });
}

export function storeExists(directory: string): CodedError {
  return new CodedError('STORAGE_EXISTS', `there is a store in ${directory} already`, {
    details: { path: directory },
  });
}

/** The store was being filled, and holds only part of its data. */
export function storeIncomplete(directory: string): CodedError {
  return new CodedError(
    'STORAGE_INCOMPLETE',
    `the store in ${directory} holds only a part of the snapshot that it is filled from`,
    { details: { path: directory } },
  );
}

/** A store that is to be filled was written to before. */
export function storeNotEmpty(directory: string, lastSequence: number): CodedError {
  return new CodedError(
    'STORAGE_NOT_EMPTY',
    `expected the store in ${directory} to be one that was never written to, found ${lastSequence} writes`,
    { details: { path: directory, lastSequence } },
  );
}
