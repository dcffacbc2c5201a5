/** The settings of a tier, with their defaults. */
import { checkReleasedOptions } from '@htkv/engine/store';
import { S3_OPTION_NAMES, type ObjectStore, type S3Options } from '@htkv/object-store/internal';
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/state';
import { AUTH_KEYS } from '@htkv/store/internal';

export interface TierSettings {
  /** Values that were neither written nor read for so long move to the object store. A day unless given. */
  readonly migrationAgeMs?: number | undefined;
  /**
   * Above this size on disk, the oldest values move, whatever their age, until a fifth of it is free. No limit unless
   * given.
   */
  readonly diskBytesMax?: number | undefined;
  /** How often the tier looks for values to move; 0 for never, then only `tier.migrate` moves any. */
  readonly intervalMs?: number | undefined;
  /**
   * Keys with these prefixes keep their values local. `auth/` unless given, whose readers are synchronous.
   */
  readonly keep?: readonly string[] | undefined;
  /** Shorter values stay: a pointer saves little. 256 unless given. */
  readonly valueBytesMin?: number | undefined;
  /** Length of an object. 32 MiB unless given. */
  readonly objectBytes?: number | undefined;
  /**
   * How long an object stays that no value is in any more. Backups of the store that are older than this miss values.
   * 35 days unless given.
   */
  readonly keepGarbageMs?: number | undefined;
  /**
   * How long a deleted or overwritten value may stay in an object that is still in use. Then the object is rewritten, and
   * removed `keepGarbageMs` later. 90 days unless given.
   */
  readonly eraseWithinMs?: number | undefined;
  /** Whether values of namespaces move. Unless given, they do once a `StorageManager` has been opened over the tier. */
  readonly namespaces?: boolean | undefined;
  /** A value comes back at this read since it moved, 0 for never. 2 unless given. */
  readonly returnAtRead?: number | undefined;
  /** Memory for parts of objects that were read recently, so that neighbours need no request; 0 for none. 64 MiB unless given. */
  readonly cacheBytes?: number | undefined;
  /** A read from the object store fails after this time without progress. 10 seconds unless given. */
  readonly readTimeoutMs?: number | undefined;
  /** An upload fails after this time without progress. A minute unless given. */
  readonly writeTimeoutMs?: number | undefined;
  /** Called with failures that no call reports, such as those of the job that runs every `intervalMs`. A warning of the process unless given. */
  readonly onFailure?: ((error: Error) => void) | undefined;
  /** The time in milliseconds since the epoch, for tests. */
  readonly now?: (() => number) | undefined;
  /** Called before each step that a crash may separate from the next, with its name; for tests. */
  readonly onStep?: ((name: string) => void) | undefined;
}

/** A bucket of an object store, or an {@link ObjectStore} of yours. */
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

/** Warns of unknown options, which beside `objects` are also those of a bucket. */
export function checkOptionNames(options: TieringOptions): void {
  const known = [...SETTING_NAMES, ...('objects' in options ? ['objects'] : S3_OPTION_NAMES)];
  // The objects that a store has written so far have no prefix, and it must still read them.
  checkReleasedOptions(options, 'TieredStore.open', { known, tolerated: ['prefix'] });
}

/** Throws a `TypeError` or `RangeError` for a setting that is not as described. */
export function checkSettings(options: TierSettings): CheckedSettings {
  if (options.onFailure !== undefined && typeof options.onFailure !== 'function') {
    throw new ArgumentTypeError(`expected onFailure to be a function, got ${typeof options.onFailure}`);
  }
  if (options.namespaces !== undefined && typeof options.namespaces !== 'boolean') {
    throw new ArgumentTypeError(`expected namespaces to be a boolean, got ${typeof options.namespaces}`);
  }
  const checked = { ...DEFAULTS };
  for (const name of Object.keys(DEFAULTS) as (keyof CheckedSettings)[]) {
    const given = options[name];
    if (given === undefined) continue;
    if (name === 'keep') {
      if (!Array.isArray(given) || !given.every((prefix) => typeof prefix === 'string')) {
        throw new ArgumentTypeError('expected keep to be an array of texts');
      }
    } else if (typeof given !== 'number') {
      throw new ArgumentTypeError(`expected ${name} to be a number, got ${typeof given}`);
    } else if (Number.isNaN(given) || given < 0) {
      throw new ArgumentRangeError(`expected ${name} to be at least 0, got ${given}`);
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
