/** What a seed makes of one life: the settings of its store, the limits of its machine, and the shape of its data. */
import type { Environment, StoreConfig } from '@htkv/engine';
import type { SeededRandom } from '@htkv/storage/testing';

import type { OnDemand } from '../simulated-machine.ts';

export interface Profile {
  readonly config: StoreConfig & { readonly maxSegmentSize: number };
  readonly storeLimits: Environment['storeLimits'];
  /** How often the ring is refused further frames, of which it has two at first. */
  readonly refusedMemory: number | undefined;
  /** Set if the store starts its commit thread as one of `open` does. */
  readonly onDemand: OnDemand | undefined;
  /** The longest keys and values, in bytes, and the most writes of a batch. */
  readonly keyBytes: number;
  readonly valueBytes: number;
  readonly batchMax: number;
  /** Of records, which follows from `maxLogSize`. */
  readonly alignmentBytes: number;
  /** Whether other programs fill the device at times. */
  readonly hasSmallDevice: boolean;
  /** Whether the life begins by filling the store to its limit of segments. */
  readonly fillsSegments: boolean;
  /** Whether its index has a memory budget. */
  readonly evictsKeys: boolean;
  /** Whose habits the file system has. */
  readonly system: 'linux' | 'macos' | 'windows';
}

export type KindOfLife =
  | 'usual'
  | 'fills segments'
  | 'evicts keys'
  | 'evicts ordered keys'
  | 'macos'
  | 'windows';

const KIB = 1024;

export function profileOf(random: SeededRandom, kind: KindOfLife): Profile {
  const [fillsSegments, evictsKeys] = [kind === 'fills segments', kind.startsWith('evicts')];
  // There are up to seven frames, and each segment has pages of its own: the eighth segment evicts the first.
  const config = {
    memoryBudget: 1024 * KIB,
    maxSegmentSize: (fillsSegments ? 4 : random.pick([4, 4, 4, 16, 16, 64, 256])) * KIB,
    workerThreads: random.chance(0.9) ? 1 : 0,
    inlineSync: random.chance(0.6),
    fsyncIntervalMs: random.pick([25, 25, 25, 0, 2000]),
    tombstoneGraceMs: random.pick([undefined, undefined, 1000, 0]),
    historyMs: random.pick([undefined, undefined, 2000, 0]),
    compactionGarbageRatio: random.pick([undefined, undefined, 0.1, 0.9]),
    emitSnapshotAfterCompaction: random.chance(0.7),
    ...(evictsKeys && {
      indexMemoryBudget: 1024 * KIB,
      indexLoadFactor: random.pick([0.1, 0.1, 0.5]),
      sparseIndexEvery: random.pick([8, 128]),
      bloomFalsePositiveRate: random.pick([0.01, 0.5]),
      ordered: kind === 'evicts ordered keys',
    }),
  };
  const alignmentBytes = fillsSegments ? 16 : random.pick([16, 16, 16, 32, 256]);
  const storeLimits = evictsKeys
    ? {
        indexMemoryBudget: 32 * KIB,
        ...(config.ordered === true && random.chance(0.5) && { orderedBytesMax: 256 * KIB }),
      }
    : {
        ...(random.chance(0.25) && !fillsSegments && { indexBytesMax: 16 * KIB }),
        ...(random.chance(0.6) && { orderedBytesMax: random.pick([128, 256]) * KIB }),
      };
  return {
    config: { ...config, maxLogSize: 64 * alignmentBytes * config.maxSegmentSize },
    alignmentBytes,
    storeLimits: { ...storeLimits, isAudited: true },
    keyBytes: random.pick([0, 0, 40, 300, 1500]),
    valueBytes: random.pick([10, 100, 100, 1000]),
    batchMax: random.pick([5, 30, 30, 150]),
    hasSmallDevice: random.chance(0.25),
    refusedMemory: random.pick([undefined, undefined, 0.9, 1]),
    fillsSegments,
    evictsKeys,
    system: kind === 'macos' || kind === 'windows' ? kind : 'linux',
    onDemand: config.inlineSync
      ? random.pick([undefined, 'alone', 'beside many threads'] as const)
      : undefined,
  };
}
