/** Checks the options that the watches of all stores share. */
import { ArgumentTypeError, copyBytes } from '@htkv/state/internal';

import { checkKnownOptions, shown } from '../base/known-options.ts';
import { keyBytes } from '../input/key-bytes.ts';
import { checkRange, type KeyRange } from '../input/range.ts';
import type { ChangeFilter, ExpiryWatchOptions, WatchOptions } from './change.ts';

export const BOUND_NAMES = ['prefix', 'gt', 'gte', 'lt', 'lte'] as const;
export const WATCH_NAMES: readonly string[] = watchNames(BOUND_NAMES);

/** The options of a watch whose range has these bounds. */
export function watchNames(bounds: readonly string[]): readonly string[] {
  return ['key', ...bounds, 'since', 'signal', 'persistent', 'expiry'];
}

/**
 * Validates all watch options except the position, which only the store can check. Returns the selected key
 * range, or `undefined` for all keys. Throws a `TypeError` or `RangeError`.
 */
export function checkFollow(options: WatchOptions<number | string>): KeyRange | undefined {
  checkKnownOptions(options, WATCH_NAMES, 'the watch options');
  const keys = checkFilter(options);
  const { signal, persistent, expiry } = options as Partial<ExpiryWatchOptions>;
  checkRange({ signal });
  for (const [name, given] of Object.entries({ persistent, expiry })) {
    if (given === undefined || typeof given === 'boolean') continue;
    throw new ArgumentTypeError(`${name} must be a boolean, received ${shown(given)}`);
  }
  return keys;
}

/** The keys that a filter selects; undefined for all. Throws a `TypeError` or `RangeError`. */
export function checkFilter(options: ChangeFilter): KeyRange | undefined {
  const { key } = options;
  const given = BOUND_NAMES.filter((name) => options[name] !== undefined);
  if (key === undefined) {
    const { prefix, gt, gte, lt, lte } = options;
    return given.length === 0 ? undefined : checkRange({ prefix, gt, gte, lt, lte }).keys;
  }
  if (given.length > 0) throw new ArgumentTypeError(`key cannot be used with ${given.join(' and ')}`);
  const only = copyBytes(keyBytes(key));
  return { lower: only, lowerInclusive: true, upper: only, upperInclusive: true };
}
