/**
 * The two keyed hashes. That of tokens makes a stolen store useless for making or checking a token. That of names,
 * under which failed logins are counted, keeps text that people type into the wrong field from being read in the
 * store.
 *
 * Both are HMAC-SHA-256, with keys that HKDF-SHA-256 derives from one secret for separate purposes. A token has 256
 * random bits, so it cannot be guessed and needs no slow hash.
 */
import { createHmac, createSecretKey, hkdfSync, type KeyObject } from 'node:crypto';

export const SECRET_BYTES = 32;

export class HashingKeys {
  // Key objects, not bytes: creating one is most of the cost of a hash, and its bytes are outside the heap.
  readonly #tokenKey: KeyObject;
  readonly #nameKey: KeyObject;

  /** `secret` is borrowed. */
  constructor(secret: Uint8Array) {
    this.#tokenKey = derive(secret, 'htkv/auth/token/v1');
    this.#nameKey = derive(secret, 'htkv/auth/name/v1');
  }

  /**
   * The keyed hash of a token, 32 bytes. The token begins with its key's id, so its hash does not match in
   * another key's record.
   */
  tokenMac(token: string): Uint8Array {
    return createHmac('sha256', this.#tokenKey).update(token).digest();
  }

  /** The keyed hash of a name, as 64 hexadecimal digits. */
  nameTag(indexName: string): string {
    return createHmac('sha256', this.#nameKey).update(indexName).digest('hex');
  }

  /**
   * The tag of the name, a slash, and the tag of a login source under that name. No name contains the NUL
   * that separates name and source.
   */
  sourceTag(indexName: string, source: string): string {
    return `${this.nameTag(indexName)}/${this.nameTag(`${indexName}\0${source}`)}`;
  }
}

function derive(secret: Uint8Array, purpose: string): KeyObject {
  return createSecretKey(Buffer.from(hkdfSync('sha256', secret, '', purpose, 32)));
}
