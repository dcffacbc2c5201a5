/**
 * A pepper: a key that is mixed into a secret before it is hashed, and that is stored apart from the hashes. An
 * attacker who only has the hashes cannot test any guess.
 *
 * The secret is replaced by its HMAC-SHA-256 with a key that is derived from the pepper. The hash names the pepper as
 * `keyid`, the eight bytes of the pepper's id.
 */

import { createHmac, type KeyObject } from 'node:crypto';
import { toHex } from '@htkv/base/internal';
import { deriveKey } from '../keys/key-derivation.ts';
import { KEY_ID_BYTES, KeyRing, unknownKey } from '../keys/key-ring.ts';
import type { Peppers } from '../keys/key-set.ts';
import { decodeBase64, encodeBase64, malformedHash } from './phc-string.ts';

export class Pepper {
  readonly #ring: KeyRing | undefined;

  /**
   * Without peppers, secrets are hashed as they are. Throws `CRYPTO_KEY_INVALID` unless each pepper has 32
   * bytes, and a `TypeError` for anything that is not a key.
   */
  constructor(peppers: Uint8Array | Peppers | undefined) {
    this.#ring = peppers === undefined ? undefined : new KeyRing(peppers, 'pepper');
  }

  /** The `keyid` of new hashes; `undefined` without a pepper. */
  get writingKeyId(): string | undefined {
    return this.#ring === undefined ? undefined : encodeBase64(Buffer.from(this.#ring.writingId, 'hex'));
  }

  /**
   * Takes ownership of the secret, clears it, and returns the bytes to hash instead. `keyId` must be known.
   */
  apply(secret: Uint8Array, keyId: string | undefined): Uint8Array {
    if (keyId === undefined) return secret;
    const key = deriveKey(this.#keyOf(keyId), 'pepper/1/mac');
    const peppered = new Uint8Array(createHmac('sha256', key).update(secret).digest());
    secret.fill(0);
    return peppered;
  }

  /** Throws `CRYPTO_HASH_MALFORMED` for an invalid key id, and `CRYPTO_KEY_UNKNOWN` for an unknown pepper. */
  check(keyId: string | undefined): void {
    if (keyId !== undefined) this.#keyOf(keyId);
  }

  #keyOf(keyId: string): KeyObject {
    const id = decodeBase64(keyId);
    if (id.byteLength !== KEY_ID_BYTES) throw malformedHash(`a key id of ${KEY_ID_BYTES} bytes`);
    if (this.#ring === undefined) throw unknownKey(toHex(id));
    return this.#ring.get(toHex(id));
  }
}
