/** Converts and checks iterables of keys or entries that callers pass. */
import type { SetCommand } from '@htkv/state';
import { ArgumentTypeError } from '@htkv/state/internal';

import { checkKnownOptions, kindOf } from '../base/known-options.ts';
import { pooledCopy, pooledValue } from './byte-pool.ts';
import { keyBytes, type BytesLike } from './key-bytes.ts';
import { plainSet } from './plain-set.ts';
import { expiryOf, type ExpiryOptions } from './write-options.ts';

/** An entry for `putMany`. Its own expiry time, if any, overrides the one passed to the call. */
export type EntryInput = readonly [
  key: BytesLike,
  value: BytesLike,
  expiry?: Pick<ExpiryOptions, 'expiresAt' | 'ttl'> | undefined,
];

/** The keys as bytes. Throws a `TypeError` or `RangeError`. */
export function allKeyBytes(keys: Iterable<BytesLike>): Uint8Array[] {
  checkIterable(keys, 'keys');
  const mayReuse = mayReuseBytes(keys);
  const all: Uint8Array[] = [];
  for (const key of keys) all.push(own(mayReuse, key, keyBytes(key)));
  return all;
}

/**
 * The commands that put the entries. `expiresAt` is for those without an expiry time of their own, and a `ttl` counts from
 * `now`. Throws a `TypeError` or `RangeError`.
 */
export function allSetCommands(
  entries: Iterable<EntryInput>,
  expiresAt: number | undefined,
  now: () => number,
): SetCommand[] {
  checkIterable(entries, 'entries');
  const mayReuse = mayReuseBytes(entries);
  const all: SetCommand[] = [];
  for (const entry of entries as Iterable<unknown>) {
    if (!isEntry(entry)) {
      const received = Array.isArray(entry) ? `an array of length ${entry.length}` : kindOf(entry);
      throw new ArgumentTypeError(`each entry must be a [key, value] pair, received ${received}`);
    }
    const key = entry[0];
    const value = entry[1];
    const expiry = entry[2];
    all.push(
      plainSet(
        own(mayReuse, key, keyBytes(key)),
        own(mayReuse, value, pooledValue(value)),
        expiry === undefined ? expiresAt : (ownExpiry(expiry, now) ?? expiresAt),
      ),
    );
  }
  return all;
}

/** Whether it has the parts of an entry, right or wrong. */
function isEntry(entry: unknown): entry is EntryInput {
  if (!Array.isArray(entry) || entry.length < 2) return false;
  return entry.length === 2 || (entry.length === 3 && ['object', 'undefined'].includes(typeof entry[2]));
}

function ownExpiry(expiry: NonNullable<EntryInput[2]>, now: () => number): number | undefined {
  checkKnownOptions(expiry, ['expiresAt', 'ttl'], 'the expiry options of an entry');
  return expiryOf(expiry, now);
}

/** Throws a `TypeError` unless `given` is iterable. */
export function checkIterable(given: unknown, name: string): void {
  const isIterable = given !== undefined && given !== null && Symbol.iterator in Object(given);
  if (!isIterable) throw new ArgumentTypeError(`${name} must be iterable, received ${kindOf(given)}`);
}

/** Whether an iterable runs code between two items, such as a generator that reuses its buffer. Arrays and maps run none. */
function mayReuseBytes(given: Iterable<unknown>): boolean {
  return !Array.isArray(given) && !(given instanceof Map);
}

/** Copies `bytes` unless they cannot change: those made from text belong to this call. */
function own(mayReuse: boolean, given: BytesLike, bytes: Uint8Array): Uint8Array {
  return mayReuse && typeof given !== 'string' ? pooledCopy(bytes) : bytes;
}
