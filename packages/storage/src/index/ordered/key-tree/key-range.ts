/** A range of keys; an `undefined` bound is open. */
import { compareBytes } from '@htkv/base';
import { copyBytes } from '@htkv/base/internal';

import { compareKeys } from './compare-keys.ts';

export interface KeyRange {
  readonly lower: Uint8Array | undefined;
  readonly lowerInclusive: boolean;
  readonly upper: Uint8Array | undefined;
  readonly upperInclusive: boolean;
  /** Selects system keys instead of user keys. */
  readonly system?: true | undefined;
  /** The length in bytes of the common prefix to strip from each returned key. */
  readonly omitted?: number | undefined;
}

export const EVERY_KEY: KeyRange = Object.freeze({
  lower: undefined,
  lowerInclusive: true,
  upper: undefined,
  upperInclusive: true,
});

/** The part of a range after `key`, in its direction. */
export function rangeAfter(range: KeyRange, key: Uint8Array, reverse: boolean): KeyRange {
  return reverse
    ? { ...range, upper: key, upperInclusive: false }
    : { ...range, lower: key, lowerInclusive: false };
}

/** The part of a range up to `key`, in its direction. */
export function rangeUpTo(range: KeyRange, key: Uint8Array, reverse: boolean): KeyRange {
  return reverse
    ? { ...range, lower: key, lowerInclusive: true }
    : { ...range, upper: key, upperInclusive: true };
}

/** Copies a range, for code that keeps it: the bounds of a query are borrowed. */
export function copyOfRange(range: KeyRange): KeyRange {
  const { lower, lowerInclusive, upper, upperInclusive, system } = range;
  return {
    lower: lower && copyBytes(lower),
    lowerInclusive,
    upper: upper && copyBytes(upper),
    upperInclusive,
    system,
  };
}

/** Whether the key in the `length` bytes from `at` on is between the bounds. */
export function isInRange(
  bytes: Uint8Array,
  range: KeyRange,
  at = 0,
  length: number = bytes.length,
): boolean {
  const { lower, lowerInclusive, upper, upperInclusive } = range;
  if (
    lower !== undefined &&
    compareKeys(bytes, at, length, lower, 0, lower.length) < (lowerInclusive ? 0 : 1)
  )
    return false;
  return (
    upper === undefined || compareKeys(bytes, at, length, upper, 0, upper.length) < (upperInclusive ? 1 : 0)
  );
}

/** Whether no key can be between the bounds. */
export function isEmptyRange({ lower, lowerInclusive, upper, upperInclusive }: KeyRange): boolean {
  if (lower === undefined || upper === undefined) return false;
  const order = compareBytes(lower, upper);
  return order > 0 || (order === 0 && !(lowerInclusive && upperInclusive));
}
