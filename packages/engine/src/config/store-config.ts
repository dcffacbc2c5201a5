/**
 * The options of an engine: names, defaults, ranges. Every option that is accepted does what it says, an unknown one
 * is an error, and a value is checked before anything on disk is touched.
 */
import type { Durability } from '@htkv/replication';
import { ArgumentTypeError } from '@htkv/state';
import { SEGMENT_SIZE_MAX, SEGMENT_SIZE_MIN } from '@htkv/storage';
import { checkKnownOptions } from '@htkv/store';
import {
  checkDurability,
  checkInteger,
  checkNumber,
  shown,
  TIMER_MS_MAX,
  warnOnce,
} from '@htkv/store/internal';

import { defaultBudgets, ORDER_BUDGET_MIN } from './memory-budget.ts';

export interface StoreConfig {
  /** Directory of the store; created with mode 0700. `.hightower` unless given. */
  readonly dataDir?: string | undefined;
  /** Bytes, 4 KiB to 64 MiB: a segment is sealed when the next record does not fit. 64 MiB unless given. */
  readonly maxSegmentSize?: number | undefined;
  /**
   * Bytes that the log must be able to have, garbage included: up to 16,384 segments, 1 TiB. Every store can have 1,024,
   * 64 GiB. A new store is made large enough, and an existing one that is too small is refused.
   */
  readonly maxLogSize?: number | undefined;
  /**
   * Bytes for resident pages of the log, from 1 MiB, of which up to 2,047 MiB are used; the index comes on top.
   * 256 MiB unless given, and less if the process may take less than 1.2 GiB.
   */
  readonly memoryBudget?: number | undefined;
  /**
   * The durability at which promises of writes resolve. `'disk'` unless given; `*Sync` calls return at
   * `'memory'`.
   */
  readonly durability?: Durability | undefined;
  /** Longest time in milliseconds that a write stays undurable, 0 to 60,000. 25 unless given. */
  readonly fsyncIntervalMs?: number | undefined;
  /**
   * 1 starts a background commit thread, so that neither checksums nor the disk delay the caller's thread; 0
   * does everything on the calling thread. 1 unless given.
   */
  readonly workerThreads?: number | undefined;
  /**
   * Whether a lone awaited write may be synced on the calling thread, which nearly doubles its speed, while syncs take well under a
   * millisecond. The event loop waits for each such sync, and so once in full when a fast disk stalls. True unless given.
   */
  readonly inlineSync?: boolean | undefined;
  /** Load factor at which the index is rebuilt, larger if necessary, 0.1 to 0.9. 0.8 unless given. */
  readonly indexLoadFactor?: number | undefined;
  /**
   * Milliseconds between two checks of whether compaction is worthwhile, up to 2^31 - 1; 0 leaves compaction to
   * `runCompactionNow()`, and to writes that find the log far too long. 60,000 unless given.
   */
  readonly compactionIntervalMs?: number | undefined;
  /** Share of garbage at which a segment is compacted, 0.1 to 0.9. 0.5 unless given. */
  readonly compactionGarbageRatio?: number | undefined;
  /**
   * Minimum time in milliseconds for which a deletion is remembered, so that an older version that arrives late
   * is stale. 300,000 unless given. After that each engine forgets it at a time of its own, unless
   * `tombstoneGraceBy` is `'commands'`.
   */
  readonly tombstoneGraceMs?: number | undefined;
  /**
   * What the age of a deletion, or of an expired entry, is measured by. `'clock'`: the engine's clock; it is
   * forgotten when compaction reaches it. `'commands'`: the timestamps of the commands; it is forgotten at the
   * first command whose timestamp is later by `tombstoneGraceMs`, whether or not compaction has removed it. So
   * the engines of a replicated log, whose timestamps never go back, decide alike whenever each is compacted.
   * They need the same `tombstoneGraceMs`. `'clock'` unless given.
   */
  readonly tombstoneGraceBy?: 'clock' | 'commands' | undefined;
  /**
   * Milliseconds for which background compaction leaves changes in the log, so that `watch({ since })` can resume;
   * 0 for none. `runCompactionNow()` ignores it, and it yields when the device, the segments or the index are nearly
   * full. 300,000 unless given.
   */
  readonly historyMs?: number | undefined;
  /**
   * Only changes within the newest so many bytes of the log are kept for `historyMs`; the store may be that much larger.
   * 16 times `maxSegmentSize` unless given.
   */
  readonly historyBytes?: number | undefined;
  /**
   * Takes a checkpoint after each compaction pass that has removed segments. An older checkpoint may point into
   * them, and the next opening would read the whole log. True unless given.
   */
  readonly emitSnapshotAfterCompaction?: boolean | undefined;
  /**
   * Entries of a sealed segment's index that one read loads, 8 to 4,096. With fewer, a lookup in the file reads
   * less; with more, the part of the index that is kept in memory is smaller. 128 unless given.
   */
  readonly sparseIndexEvery?: number | undefined;
  /**
   * False-positive rate of a sealed segment's Bloom filter, 0.001 to 0.5: 1 % takes 11 bits a key, 0.1 % takes
   * 18. 0.01 unless given.
   */
  readonly bloomFalsePositiveRate?: number | undefined;
  /**
   * Milliseconds between the end of one background check of all files against their checksums and the start of
   * the next, up to 2,147,483,647; 0 for none. The first starts one interval after the store was opened. A day
   * unless given: disk sectors fail silently, and the sooner it is known, the more likely a good copy still
   * exists.
   */
  readonly scrubIntervalMs?: number | undefined;
  /** Maximum bytes that the background check reads per second, 64 KiB to 1 GiB. 8 MiB unless given. */
  readonly scrubBytesPerSecond?: number | undefined;
  /**
   * Maximum size of the reserve file that is released when the device is full, up to 1 GiB; 0 for none. It
   * grows with the log, from 128 KiB to 17/16 of a segment and 64 MiB. 1 GiB unless given, which limits nothing.
   */
  readonly ballastBytes?: number | undefined;
  /**
   * Milliseconds between the end of one sweep over expired entries and the start of the next, up to
   * 2,147,483,647; 0 for none, which leaves them to compaction. The first starts one interval after the store
   * was opened. 60,000 unless given.
   */
  readonly expirySweepIntervalMs?: number | undefined;
  /** Maximum number of expired entries that a sweep removes per second, 100 to 1,000,000. 10,000 unless given. */
  readonly expirySweepKeysPerSecond?: number | undefined;
  /**
   * Memory for the index in bytes, 1 MiB to 1 GiB: half for its table, and half for segment filters, of which
   * each thread that looks up evicted keys has its own. Keys that were not written recently are evicted; a lookup
   * finds them with a read or two in the footers of their segments, and loads them again. Implies `ordered:
   * false`. All keys stay in the index unless given.
   */
  readonly indexMemoryBudget?: number | undefined;
  /**
   * Memory for the ordered index in bytes, 16 MiB to 1 GiB. Keys that do not fit stay in the file beside the last checkpoint,
   * and ranges read them from there. What has changed since that checkpoint may take as much again, and a new one is made
   * when it is needed. 256 MiB unless given, and less if the process may take less than 2 GiB.
   */
  readonly orderMemoryBudget?: number | undefined;
  /**
   * False keeps no ordered index, which saves its memory and makes every range read an error. True unless
   * given, or `indexMemoryBudget` is.
   */
  readonly ordered?: boolean | undefined;
  /**
   * The time by which entries expire and commands without a timestamp are stamped, in milliseconds since the
   * epoch; it need not advance by itself. Replicas with the time of their log agree on what has expired.
   * Worker threads use the time that the main thread has used last. The system's clock unless given.
   */
  readonly clock?: (() => number) | undefined;
  /**
   * True for a replica: only `applyEntry`, `applyCommitsSync` and `installSnapshot` change the store, in all threads, and every
   * other write throws `ENGINE_FOLLOWER`. A store with the key `only` in `system('follower')` opens only so, or with `readOnly`.
   * False unless given.
   */
  readonly follower?: boolean | undefined;
  /**
   * Keeps every key writable after a caller has used up the versions: a write without a version then gets an unused lower one,
   * where it would throw `STATE_VERSION_EXHAUSTED`. Replicas that compare versions ignore such writes. False unless given.
   */
  readonly wrapVersions?: boolean | undefined;
  /** Opens without the lock, also while another process writes, and refuses writes. False unless given. */
  readonly readOnly?: boolean | undefined;
  /**
   * Opens a store whose log is damaged, with a warning, and lets ranges omit keys whose bytes are lost. If it is unknown which
   * keys have lost writes, the store is read-only: see `supports.uncertainUpToVersion`. False unless given.
   */
  readonly tolerateDamage?: boolean | undefined;
  /** Whether a store is created if the directory has none. True unless given. */
  readonly createIfMissing?: boolean | undefined;
  /** Whether opening fails if the store exists. False unless given. */
  readonly errorIfExists?: boolean | undefined;
}

/** Segments of history unless `historyBytes` is given. */
const HISTORY_SEGMENTS = 16;
/** The most segments of a store, with the coarsest alignment of the format. */
const SEGMENTS_MAX = 16_384;
const BALLAST_BYTES_MAX = 1024 * 1024 * 1024;

/** A checked configuration with a value for every option. */
export type CheckedConfig = Pick<StoreConfig, 'maxLogSize' | 'tolerateDamage'> & {
  readonly [Option in keyof Omit<StoreConfig, 'maxLogSize' | 'tolerateDamage'>]-?: Option extends
    | 'indexMemoryBudget'
    | 'clock'
    ? StoreConfig[Option]
    : Exclude<StoreConfig[Option], undefined>;
};

/** Default values of the options. */
export const DEFAULT_CONFIG: CheckedConfig = Object.freeze({
  dataDir: '.hightower',
  maxSegmentSize: SEGMENT_SIZE_MAX,
  maxLogSize: undefined,
  /** Computed from this process's limits at each access. */
  get memoryBudget(): number {
    return defaultBudgets().memoryBudget;
  },
  durability: 'disk',
  fsyncIntervalMs: 25,
  workerThreads: 1,
  inlineSync: true,
  indexLoadFactor: 0.8,
  compactionIntervalMs: 60_000,
  compactionGarbageRatio: 0.5,
  tombstoneGraceMs: 300_000,
  tombstoneGraceBy: 'clock',
  historyMs: 300_000,
  historyBytes: HISTORY_SEGMENTS * SEGMENT_SIZE_MAX,
  emitSnapshotAfterCompaction: true,
  sparseIndexEvery: 128,
  bloomFalsePositiveRate: 0.01,
  scrubIntervalMs: 24 * 60 * 60 * 1000,
  scrubBytesPerSecond: 8 * 1024 * 1024,
  indexMemoryBudget: undefined,
  get orderMemoryBudget(): number {
    return defaultBudgets().orderMemoryBudget;
  },
  ballastBytes: BALLAST_BYTES_MAX,
  expirySweepIntervalMs: 60_000,
  expirySweepKeysPerSecond: 10_000,
  ordered: true,
  clock: undefined,
  follower: false,
  wrapVersions: false,
  readOnly: false,
  tolerateDamage: false,
  createIfMissing: true,
  errorIfExists: false,
});

const OPTIONS = Object.keys(DEFAULT_CONFIG);
const BOOLEANS = [
  'emitSnapshotAfterCompaction',
  'inlineSync',
  'ordered',
  'follower',
  'wrapVersions',
  'readOnly',
  'tolerateDamage',
  'createIfMissing',
  'errorIfExists',
] as const;

/** `:memory:` or a URL, also after it was resolved against the working directory. A drive letter is not a scheme. */
const NOT_A_PATH = /(?:^|[/\\])(?::memory:$|[a-z][a-z\d+]+:[/\\])/i;

/** Throws a `TypeError` or `RangeError` that names the option, what was expected and what was given. */
export function checkConfig(config: StoreConfig = {}): CheckedConfig {
  if (typeof config === 'string') {
    throw new ArgumentTypeError(
      "expected the configuration to be an object, got a string: pass { dataDir: path }, or use open(path) from 'hightower-kv'",
    );
  }
  checkKnownOptions(config, OPTIONS, 'the configuration');
  const given = Object.entries(config).filter(([, value]) => value !== undefined);
  const ordered = config.indexMemoryBudget === undefined;
  const checked: CheckedConfig = { ...DEFAULT_CONFIG, ordered, ...Object.fromEntries(given) };
  if (typeof checked.dataDir !== 'string' || checked.dataDir === '' || checked.dataDir.includes('\0')) {
    throw new ArgumentTypeError(
      `expected dataDir to be the path of a directory, got ${shown(checked.dataDir)}`,
    );
  }
  if (NOT_A_PATH.test(checked.dataDir)) {
    // A URL may contain a password, so it is not shown.
    warnOnce(
      'HTKV_DATA_DIR',
      "dataDir is always a path, so ':memory:' or a URL names a directory on disk; use open(':memory:') or open(url) from 'hightower-kv', or fileURLToPath() for a file URL",
    );
  }
  checkDurability(checked.durability);
  if (checked.tombstoneGraceBy !== 'clock' && checked.tombstoneGraceBy !== 'commands') {
    throw new ArgumentTypeError(
      `expected tombstoneGraceBy to be 'clock' or 'commands', got ${shown(checked.tombstoneGraceBy)}`,
    );
  }
  checkInteger('maxSegmentSize', checked.maxSegmentSize, SEGMENT_SIZE_MIN, SEGMENT_SIZE_MAX);
  if (checked.maxLogSize !== undefined) {
    checkInteger(
      'maxLogSize for this maxSegmentSize',
      checked.maxLogSize,
      1,
      SEGMENTS_MAX * checked.maxSegmentSize,
    );
  }
  checkInteger('memoryBudget', checked.memoryBudget, 1024 * 1024, Number.MAX_SAFE_INTEGER);
  checkInteger('fsyncIntervalMs', checked.fsyncIntervalMs, 0, 60_000);
  checkInteger('workerThreads', checked.workerThreads, 0, 1);
  checkNumber('indexLoadFactor', checked.indexLoadFactor, 0.1, 0.9);
  checkInteger('compactionIntervalMs', checked.compactionIntervalMs, 0, TIMER_MS_MAX);
  checkNumber('compactionGarbageRatio', checked.compactionGarbageRatio, 0.1, 0.9);
  checkInteger('tombstoneGraceMs', checked.tombstoneGraceMs, 0, Number.MAX_SAFE_INTEGER);
  checkInteger('historyMs', checked.historyMs, 0, Number.MAX_SAFE_INTEGER);
  checkInteger('historyBytes', checked.historyBytes, 0, Number.MAX_SAFE_INTEGER);
  checkInteger('sparseIndexEvery', checked.sparseIndexEvery, 8, 4096);
  checkInteger('scrubIntervalMs', checked.scrubIntervalMs, 0, TIMER_MS_MAX);
  checkInteger('scrubBytesPerSecond', checked.scrubBytesPerSecond, 64 * 1024, 1024 * 1024 * 1024);
  checkInteger('ballastBytes', checked.ballastBytes, 0, BALLAST_BYTES_MAX);
  checkInteger('expirySweepIntervalMs', checked.expirySweepIntervalMs, 0, TIMER_MS_MAX);
  checkInteger('expirySweepKeysPerSecond', checked.expirySweepKeysPerSecond, 100, 1_000_000);
  checkNumber('bloomFalsePositiveRate', checked.bloomFalsePositiveRate, 0.001, 0.5);
  for (const option of BOOLEANS) {
    if (typeof checked[option] === 'boolean') continue;
    throw new ArgumentTypeError(`expected ${option} to be a boolean, got ${shown(checked[option])}`);
  }
  if (checked.clock !== undefined && typeof checked.clock !== 'function') {
    throw new ArgumentTypeError(`expected clock to be a function, got ${shown(checked.clock)}`);
  }
  if (checked.indexMemoryBudget !== undefined) {
    checkInteger('indexMemoryBudget', checked.indexMemoryBudget, 1024 * 1024, 1024 * 1024 * 1024);
    if (checked.ordered) {
      throw new ArgumentTypeError(
        'expected indexMemoryBudget without ordered, got both: the ordered index needs every key',
      );
    }
  }
  checkInteger('orderMemoryBudget', checked.orderMemoryBudget, ORDER_BUDGET_MIN, 1024 * 1024 * 1024);
  if (config.orderMemoryBudget !== undefined && !checked.ordered) {
    throw new ArgumentTypeError(
      'expected orderMemoryBudget with ordered: there is no order to keep in memory',
    );
  }
  if (checked.readOnly && checked.errorIfExists) {
    throw new ArgumentTypeError('expected readOnly without errorIfExists, got both: nothing could be opened');
  }
  const historyBytes = config.historyBytes ?? HISTORY_SEGMENTS * checked.maxSegmentSize;
  return Object.freeze({ ...checked, historyBytes });
}
