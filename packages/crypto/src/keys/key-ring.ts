/**
 * The keys for one purpose: one that is used for new data, and any number for existing data.
 *
 * A key's id is derived from the key itself, so an id cannot mean two keys, and keys need no names. It reveals
 * nothing about a random key. The keys are copied into `KeyObject`s, outside of the JavaScript heap, and never appear
 * in output.
 */

import { createSecretKey, type KeyObject } from 'node:crypto';
import { CodedError } from '@htkv/base';
import { ArgumentTypeError, toHex } from '@htkv/base/internal';
import { checkBytes, checkOptions, kindOf } from './check-options.ts';
import { deriveBytes } from './key-derivation.ts';
import type { KeySet } from './key-set.ts';

/** Length of a key in bytes. */
export const KEY_BYTES = 32;

/** Length of a key's id in bytes; as text it has twice as many hexadecimal digits. */
export const KEY_ID_BYTES = 8;

/** Whether a key wraps data keys or is a pepper for passwords: the same key has unrelated ids in the two roles. */
export type KeyRole = 'master-key' | 'pepper';

export class KeyRing {
  readonly #keys = new Map<string, KeyObject>();
  readonly #writingId: string;

  /** Copies the keys. Throws `CRYPTO_KEY_INVALID` unless each has 32 bytes, a `TypeError` for anything else. */
  constructor(keys: Uint8Array | KeySet, role: KeyRole) {
    const { writing, reading = [] } = keys instanceof Uint8Array ? { writing: keys } : checkKeySet(keys);
    this.#writingId = this.#add(writing, role);
    for (const key of reading) this.#add(key, role);
  }

  get writingId(): string {
    return this.#writingId;
  }

  get writingKey(): KeyObject {
    return this.get(this.#writingId);
  }

  /** Throws `CRYPTO_KEY_UNKNOWN` if no key has this id. */
  get(id: string): KeyObject {
    const key = this.#keys.get(id);
    if (key === undefined) throw unknownKey(id);
    return key;
  }

  #add(bytes: Uint8Array, role: KeyRole): string {
    const key = secretKey(bytes);
    const id = idOf(key, role);
    this.#keys.set(id, key);
    return id;
  }
}

/** The error for an id that no key has. An id is not secret. */
export function unknownKey(id: string): CodedError {
  return new CodedError(
    'CRYPTO_KEY_UNKNOWN',
    `the data was written with a master key or password pepper (id ${id}) that is not configured; ` +
      'pass that key as oldKey in { writing: newKey, reading: [oldKey] }',
    {
      details: { keyId: id },
    },
  );
}

/**
 * Returns the key as a `KeyObject`. Throws `CRYPTO_KEY_INVALID` unless it has 32 bytes, and a `TypeError` if
 * it is not a `Uint8Array`.
 */
export function secretKey(bytes: Uint8Array): KeyObject {
  checkBytes('an encryption key', bytes);
  if (bytes.byteLength !== KEY_BYTES) {
    throw new CodedError('CRYPTO_KEY_INVALID', `encryption key must be ${KEY_BYTES} bytes`, {
      details: { expectedBytes: KEY_BYTES, actualBytes: bytes.byteLength },
    });
  }
  return createSecretKey(bytes);
}

/** The id of a key in a role: 16 hexadecimal digits. */
export function idOf(key: KeyObject, role: KeyRole): string {
  return toHex(deriveBytes(key, `${role}/1/id`, KEY_ID_BYTES));
}

function checkKeySet(keys: KeySet): KeySet {
  checkOptions(keys, ['writing', 'reading']);
  if (keys.reading !== undefined && !Array.isArray(keys.reading)) {
    throw new ArgumentTypeError(`\`reading\` must be an array, received ${kindOf(keys.reading)}`);
  }
  return keys;
}
