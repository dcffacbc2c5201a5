/**
 * The secret for the keyed hashes: 32 random bytes, created once per store and kept in it encrypted. All services on
 * the store use the same one; if several create it at the same time, one succeeds.
 */
import type { EncryptionContext, EnvelopeEncryptor } from '@htkv/crypto';
import { errorCode } from '@htkv/engine';

import type { AuthStore } from '../base/auth-store.ts';
import type { BestEffortWrites } from '../base/best-effort-writes.ts';
import { change } from '../base/change.ts';
import { recordCorrupt } from '../base/failure.ts';
import type { RandomBytes } from '../base/identifier.ts';
import { markingWrites } from './had-users.ts';
import { HashingKeys, SECRET_BYTES } from './hashing-keys.ts';
import { SECRET_RECORD, secretKey } from './key-space.ts';
import { decodeSecret, encodeSecret } from './secret-record.ts';

const SECRET_CONTEXT: EncryptionContext = { record: SECRET_RECORD, field: 'secret' };

export class StoredSecret {
  readonly #store: AuthStore;
  readonly #encryptor: EnvelopeEncryptor;
  readonly #randomBytes: RandomBytes;
  readonly #bestEffort: BestEffortWrites;
  #keys: HashingKeys | undefined;
  #marking: Promise<unknown> | undefined;

  constructor(
    store: AuthStore,
    encryptor: EnvelopeEncryptor,
    randomBytes: RandomBytes,
    bestEffort: BestEffortWrites,
  ) {
    this.#bestEffort = bestEffort;
    this.#store = store;
    this.#encryptor = encryptor;
    this.#randomBytes = randomBytes;
  }

  /** The keys; creates the secret if there is none. Rejects as the store and the encryptor do. */
  async keys(): Promise<HashingKeys> {
    // `clear()` may have deleted the secret. Tokens made with the cached one would not survive a restart.
    if (this.#store.get(secretKey()) === undefined) await this.#create();
    const keys = this.existingKeys();
    if (keys === undefined) throw recordCorrupt('the secret', 'missing after it was written');
    // Earlier releases wrote the secret without the mark.
    await (this.#marking ??= this.#bestEffort.attempt(() =>
      change(this.#store, () => ({ writes: markingWrites(this.#store), result: undefined })),
    ));
    return keys;
  }

  /** Whether the store has a secret that cannot be read or decrypted. Throws for one of a newer version. */
  isLost(): boolean {
    try {
      this.existingKeys();
      return false;
    } catch (error) {
      const code = errorCode(error);
      if (
        code === 'AUTH_RECORD_CORRUPT' ||
        code === 'STORAGE_CORRUPT' ||
        code?.startsWith('CRYPTO_') === true
      )
        return true;
      throw error;
    }
  }

  /**
   * Wraps the secret with the current master key. False if there is no secret, or that key already wraps it.
   */
  rewrap(): Promise<boolean> {
    const key = secretKey();
    return change(this.#store, () => {
      const entry = this.#store.getEntry(key);
      const envelope = entry === undefined ? undefined : decodeSecret(entry.value);
      if (entry === undefined || envelope === undefined || !this.#encryptor.needsRewrap(envelope))
        return { writes: [], result: false };
      const value = encodeSecret(this.#encryptor.rewrap(envelope, SECRET_CONTEXT));
      return { writes: [{ type: 'set', key, value, ifVersion: entry.version }], result: true };
    });
  }

  /** Replaces the secret with a new one. */
  async replace(): Promise<void> {
    const value = this.#newSecret();
    await change(this.#store, () => ({
      writes: [{ type: 'set', key: secretKey(), value }],
      result: undefined,
    }));
    this.#keys = undefined;
  }

  /** The keys; `undefined` while the store has no secret, and therefore neither users nor API keys. */
  existingKeys(): HashingKeys | undefined {
    if (this.#keys !== undefined) return this.#keys;
    const bytes = this.#store.get(secretKey());
    if (bytes === undefined) return undefined;
    const secret = this.#encryptor.decrypt(decodeSecret(bytes), SECRET_CONTEXT);
    if (secret.length !== SECRET_BYTES) throw recordCorrupt('the secret', 'wrong length');
    this.#keys = new HashingKeys(secret);
    secret.fill(0);
    return this.#keys;
  }

  async #create(): Promise<void> {
    this.#keys = undefined;
    const value = this.#newSecret();
    await change(this.#store, () => {
      const key = secretKey();
      if (this.#store.get(key) !== undefined) return { writes: [], result: undefined };
      return {
        writes: [{ type: 'set', key, value, ifAbsent: true }, ...markingWrites(this.#store)],
        result: undefined,
      };
    });
  }

  /** The record of a new secret. */
  #newSecret(): Uint8Array {
    const secret = new Uint8Array(this.#randomBytes(SECRET_BYTES));
    const value = encodeSecret(this.#encryptor.encrypt(secret, SECRET_CONTEXT));
    secret.fill(0);
    return value;
  }
}
