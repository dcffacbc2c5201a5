/** The settings of a tier, with their defaults. */
import { checkKnownOptions } from '@htkv/store';
import { S3_OPTION_NAMES, type ObjectStore, type S3Options } from '@htkv/object-store/internal';
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/state/internal';
import { AUTH_KEYS } from '@htkv/store/internal';

export interface TierSettings {
  /** Values are offloaded after this time without a read or write. Default: one day. */
  readonly migrationAgeMs?: number | undefined;
  /**
   * Above this size on disk, the least recently used values are offloaded until the store is at 80 % of it.
   * Default: no limit.
   */
  readonly diskBytesMax?: number | undefined;
  /** How often the background job runs; 0 disables it. Default: ten minutes. */
  readonly intervalMs?: number | undefined;
  /** Key prefixes whose values stay local. Default: `auth/`, which is read synchronously. */
  readonly keep?: readonly string[] | undefined;
  /** Shorter values stay local, because a pointer would save little. Default: 256. */
  readonly valueBytesMin?: number | undefined;
  /** The target size of an object. Default: 32 MiB. */
  readonly objectBytes?: number | undefined;
  /** How long unused objects are kept. Older backups may lose their offloaded values. Default: 35 days. */
  readonly keepGarbageMs?: number | undefined;
  /**
   * How long a deleted or overwritten value may remain in an object that is in use. The object is then
   * rewritten, and deleted after `keepGarbageMs`. Default: 90 days.
   */
  readonly eraseWithinMs?: number | undefined;
  /**
   * Whether to offload values of namespaces. Default: true once a `StorageManager` has been opened over the
   * tier.
   */
  readonly namespaces?: boolean | undefined;
  /** The number of reads after which an offloaded value becomes local again; 0 for never. Default: 2. */
  readonly returnAtRead?: number | undefined;
  /** The size of the cache for recently read parts of objects; 0 disables it. Default: 64 MiB. */
  readonly cacheBytes?: number | undefined;
  /** A read fails after this time without progress. Default: 10 seconds. */
  readonly readTimeoutMs?: number | undefined;
  /** An upload fails after this time without progress. Default: one minute. */
  readonly writeTimeoutMs?: number | undefined;
  /** Called for background failures, such as those of the periodic job. Default: a process warning. */
  readonly onFailure?: ((error: Error) => void) | undefined;
  /** The time in milliseconds since the epoch, for tests. */
  readonly now?: (() => number) | undefined;
  /** For tests: called with the name of each step before it runs, at the points where a crash can occur. */
  readonly onStep?: ((name: string) => void) | undefined;
}

/** Tier settings, with either S3 options or a custom {@link ObjectStore}. */
export type TieringOptions = TierSettings & (S3Options | { readonly objects: ObjectStore });

export interface CheckedSettings {
  readonly migrationAgeMs: number;
  readonly diskBytesMax: number;
  readonly intervalMs: number;
  readonly keep: readonly string[];
  readonly valueBytesMin: number;
  readonly objectBytes: number;
  readonly keepGarbageMs: number;
  readonly eraseWithinMs: number;
  readonly returnAtRead: number;
  readonly cacheBytes: number;
  readonly readTimeoutMs: number;
  readonly writeTimeoutMs: number;
}

/** The settings that other programs on the same store have to honour: once given, they hold until they are given again. */
export type StoredSettings = Partial<Pick<CheckedSettings, 'keep' | (typeof STORED_NUMBERS)[number]>> & {
  readonly namespaces?: boolean;
};

const STORED_NUMBERS = ['valueBytesMin', 'keepGarbageMs', 'eraseWithinMs'] as const;

const DAY_MS = 86_400_000;
export const KEEP_GARBAGE_MS: number = 35 * DAY_MS;

const DEFAULTS: CheckedSettings = {
  migrationAgeMs: DAY_MS,
  diskBytesMax: Number.POSITIVE_INFINITY,
  intervalMs: 600_000,
  keep: [AUTH_KEYS.prefix],
  valueBytesMin: 256,
  objectBytes: 32 * 1024 * 1024,
  keepGarbageMs: KEEP_GARBAGE_MS,
  eraseWithinMs: 90 * DAY_MS,
  returnAtRead: 2,
  cacheBytes: 64 * 1024 * 1024,
  readTimeoutMs: 10_000,
  writeTimeoutMs: 60_000,
};

const SETTING_NAMES = [...Object.keys(DEFAULTS), 'namespaces', 'onFailure', 'now', 'onStep'];

/** Throws a `TypeError` for unknown options, which beside `objects` are also those of a bucket. */
export function checkOptionNames(options: TieringOptions): void {
  const known = [...SETTING_NAMES, ...('objects' in options ? ['objects'] : S3_OPTION_NAMES)];
  checkKnownOptions(options, known, 'the options of the cold tier');
}

/** Throws a `TypeError` or `RangeError` for a setting that is not as described. */
export function checkSettings(options: TierSettings): CheckedSettings {
  if (options.onFailure !== undefined && typeof options.onFailure !== 'function') {
    throw new ArgumentTypeError(`onFailure must be a function, received ${typeof options.onFailure}`);
  }
  if (options.namespaces !== undefined && typeof options.namespaces !== 'boolean') {
    throw new ArgumentTypeError(`namespaces must be a boolean, received ${typeof options.namespaces}`);
  }
  const checked = { ...DEFAULTS };
  for (const name of Object.keys(DEFAULTS) as (keyof CheckedSettings)[]) {
    const given = options[name];
    if (given === undefined) continue;
    if (name === 'keep') {
      if (!Array.isArray(given) || !given.every((prefix) => typeof prefix === 'string')) {
        throw new ArgumentTypeError('keep must be an array of strings');
      }
    } else if (typeof given !== 'number') {
      throw new ArgumentTypeError(`${name} must be a number, received ${typeof given}`);
    } else if (Number.isNaN(given) || given < 0) {
      throw new ArgumentRangeError(`${name} must be at least 0, received ${given}`);
    }
    Object.assign(checked, { [name]: given });
  }
  return checked;
}

/** `stored` with those of its settings that the checked `options` give. */
export function withGiven(stored: StoredSettings, options: TierSettings): StoredSettings {
  const { keep, namespaces } = options;
  const merged = {
    ...stored,
    ...(keep !== undefined && { keep }),
    ...(namespaces !== undefined && { namespaces }),
  };
  for (const name of STORED_NUMBERS) {
    const given = options[name];
    // JSON has no infinity.
    if (given !== undefined) Object.assign(merged, { [name]: Math.min(Number.MAX_VALUE, given) });
  }
  return merged;
}
