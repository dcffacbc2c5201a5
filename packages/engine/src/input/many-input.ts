/** Converts and checks iterables of keys or entries that callers pass. */
import { ArgumentTypeError, type SetCommand } from '@htkv/state';

import { expiryOf, type ExpiryOptions } from './atomic-options.ts';
import { keyBytes, valueBytes, type BytesLike } from './key-bytes.ts';
import { checkKnownOptions, kindOf } from './known-options.ts';

/** Size of the buffers that copies share, so that not each copy allocates. */
const CHUNK_BYTES = 64 * 1024;

/** An entry to put. One with an expiry time of its own has it instead of that of the call. */
export type EntryInput = readonly [
  key: BytesLike,
  value: BytesLike,
  expiry?: Pick<ExpiryOptions, 'expiresAt' | 'ttl'> | undefined,
];

/** The keys as bytes. Throws a `TypeError` or `RangeError`. */
export function allKeyBytes(keys: Iterable<BytesLike>): Uint8Array[] {
  checkIterable(keys, 'keys');
  const copies = copiesFor(keys);
  const all: Uint8Array[] = [];
  for (const key of keys) all.push(own(copies, key, keyBytes(key)));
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
  const copies = copiesFor(entries);
  const all: SetCommand[] = [];
  for (const entry of entries as Iterable<unknown>) {
    if (!isEntry(entry)) {
      const received = Array.isArray(entry) ? `an array of ${entry.length}` : kindOf(entry);
      throw new ArgumentTypeError(`expected each entry to be an array of key and value, got ${received}`);
    }
    const key = entry[0];
    const value = entry[1];
    const expiry = entry[2];
    all.push({
      type: 'set',
      key: own(copies, key, keyBytes(key)),
      value: own(copies, value, valueBytes(value)),
      expiresAt: expiry === undefined ? expiresAt : (ownExpiry(expiry, now) ?? expiresAt),
    });
  }
  return all;
}

/** Whether it has the parts of an entry, right or wrong. */
function isEntry(entry: unknown): entry is EntryInput {
  if (!Array.isArray(entry) || entry.length < 2) return false;
  return entry.length === 2 || (entry.length === 3 && ['object', 'undefined'].includes(typeof entry[2]));
}

function ownExpiry(expiry: NonNullable<EntryInput[2]>, now: () => number): number | undefined {
  checkKnownOptions(expiry, ['expiresAt', 'ttl'], 'the expiry time of an entry');
  return expiryOf(expiry, now);
}

/** Throws a `TypeError`. */
export function checkIterable(given: unknown, name: string): void {
  const isIterable = given !== undefined && given !== null && Symbol.iterator in Object(given);
  if (!isIterable) throw new ArgumentTypeError(`expected ${name} to be iterable, got ${kindOf(given)}`);
}

/**
 * Copies are needed for iterables that run code between two items, such as a generator that reuses its buffer.
 * Arrays and maps run none.
 */
function copiesFor(given: Iterable<unknown>): Copies | undefined {
  return Array.isArray(given) || given instanceof Map ? undefined : new Copies();
}

/** Copies `bytes` unless they cannot change: those made from text belong to this call. */
function own(copies: Copies | undefined, given: BytesLike, bytes: Uint8Array): Uint8Array {
  return copies === undefined || typeof given === 'string' ? bytes : copies.take(bytes);
}

class Copies {
  #chunk = new Uint8Array();
  #used = 0;

  take(bytes: Uint8Array): Uint8Array {
    const { length } = bytes;
    if (this.#used + length > this.#chunk.length) {
      if (length >= CHUNK_BYTES) return new Uint8Array(bytes);
      this.#chunk = new Uint8Array(CHUNK_BYTES);
      this.#used = 0;
    }
    const from = this.#used;
    this.#used += length;
    this.#chunk.set(bytes, from);
    return new Uint8Array(this.#chunk.buffer, from, length);
  }
}
