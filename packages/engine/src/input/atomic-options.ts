/** Arguments of the read-modify-write calls. */
import type { Entry } from '@htkv/state';

import { checkKnownOptions } from '../base/known-options.ts';
import { valueBytes, type BytesLike } from './key-bytes.ts';
import { checkExpiry, checkDurability, expiryAfter, type DurabilityOption } from './write-options.ts';

/** The released name of {@link ExpiryOptions}. */
export interface DeadlineOptions extends DurabilityOption {
  /** Milliseconds since the epoch from which on the entry is invisible. */
  readonly expiresAt?: number | undefined;
  /** Milliseconds until the entry is invisible; instead of `expiresAt`. */
  readonly ttl?: number | undefined;
}

export type ExpiryOptions = DeadlineOptions;

/**
 * The new value of a present key, or a function that makes it from the old entry and may be called more than
 * once.
 */
export type ValueChange = BytesLike | ((entry: Entry) => BytesLike);

/** The expiry time that `options` give; undefined for none. Throws a `TypeError` or `RangeError`. */
export function expiryOf(options: ExpiryOptions, now: () => number): number | undefined {
  checkKnownOptions(options, ['durability', 'expiresAt', 'ttl'], 'options');
  const { durability, expiresAt, ttl } = options;
  if (durability !== undefined) checkDurability(durability);
  checkExpiry(options);
  return ttl === undefined ? expiresAt : expiryAfter(now(), ttl);
}

/**
 * Turns a change into a function from the entry to the new bytes. That function throws a `TypeError` or
 * `RangeError`.
 */
export function changeOf(change: ValueChange): (entry: Entry) => Uint8Array {
  if (typeof change === 'function') return (entry) => valueBytes(change(entry));
  const value = valueBytes(change);
  return () => value;
}
