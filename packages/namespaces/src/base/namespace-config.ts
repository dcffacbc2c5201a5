/** The name and the settings of a namespace. */
import { checkKnownOptions, keyBytes } from '@htkv/store';
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/state/internal';
import { checkInteger } from '@htkv/store/internal';

export interface NamespaceConfig {
  /** The maximum number of keys; 0 for no limit. */
  readonly maxKeys: number;
  /** The maximum size of a value in bytes; 0 for no limit. */
  readonly maxValueSize: number;
  /** The maximum size of all values together in bytes; 0 or absent for no limit. */
  readonly maxTotalSize?: number;
  /** The number of engines over which its keys are spread. */
  readonly shardCount: number;
}

export interface NamespaceStats {
  readonly keyCount: number;
  /** The total size of all values in bytes. */
  readonly totalSize: number;
}

const NAMES = ['maxKeys', 'maxValueSize', 'maxTotalSize', 'shardCount'];
const SHARDS_MAX = 256;

/** Throws a `TypeError` or `RangeError` for an invalid namespace name. */
export function checkName(name: unknown): void {
  if (typeof name !== 'string')
    throw new ArgumentTypeError(`the namespace name must be a string, received ${typeof name}`);
  // Two names with unpaired surrogates could share one record of the catalog, and the keys of one of them
  // would be left without a name.
  if (!name.isWellFormed()) throw new ArgumentRangeError('the namespace name must be well-formed Unicode');
  keyBytes(name, 'the namespace name');
}

/** Completes and checks settings. 0 shards are one, as they were in RKVS. Throws a `TypeError` or `RangeError`. */
export function checkNamespaceConfig(
  given: Partial<NamespaceConfig>,
  defaults: NamespaceConfig,
): NamespaceConfig {
  checkKnownOptions(given, NAMES, 'the settings');
  const { maxTotalSize = 0, ...config } = { ...defaults, ...definedOf(given) };
  checkCount(config.maxKeys, 'maxKeys');
  checkCount(config.maxValueSize, 'maxValueSize');
  checkCount(config.shardCount, 'shardCount', SHARDS_MAX);
  checkCount(maxTotalSize, 'maxTotalSize');
  // Left out unless it is set, because earlier versions refuse a saved file that has it.
  return { ...config, ...(maxTotalSize > 0 && { maxTotalSize }), shardCount: Math.max(1, config.shardCount) };
}

/** Throws a `TypeError` or `RangeError` unless `count` is a whole number from 0 to `max`. */
export function checkCount(count: unknown, name: string, max: number = Number.MAX_SAFE_INTEGER): void {
  checkInteger(name, count, 0, max);
}

/** The settings without those that are `undefined`, which count as not given. */
function definedOf<Settings extends object>(given: Settings): Partial<Settings> {
  return Object.fromEntries(
    Object.entries(given).filter(([, value]) => value !== undefined),
  ) as Partial<Settings>;
}
