/**
 * Encrypts fields so that each can only be decrypted for its own record and field, and with one of the known
 * master keys.
 *
 * Each envelope has a data key of its own, which is stored in the envelope, wrapped by a master key. The format is
 * specified in `docs/internals/format.md`.
 */

/**
 * The record and field of an envelope. They are its associated data: decryption fails for any other context.
 */
export interface EncryptionContext {
  /** Names the record, such as its key. At most 65,535 bytes of UTF-8. */
  readonly record: string;
  /** Names the field of the record. At most 65,535 bytes of UTF-8. */
  readonly field: string;
}

/**
 * Encrypts, decrypts and rewraps envelopes. Synchronous. Every `Uint8Array` that is passed in is borrowed for the
 * call, every one that is returned is owned by the caller.
 */
export interface EnvelopeEncryptor {
  /** Returns the envelope of `plaintext`, with a new data key that the current master key wraps. */
  encrypt(plaintext: Uint8Array, context: EncryptionContext): Uint8Array;

  /**
   * Returns the plaintext.
   *
   * Throws `CRYPTO_ENVELOPE_MALFORMED` if the bytes are not an envelope of this encryptor,
   * `CRYPTO_KEY_UNKNOWN` if none of the master keys wrapped it, and `CRYPTO_DECRYPT_FAILED` if it belongs to
   * another context or any bit of it was changed.
   */
  decrypt(envelope: Uint8Array, context: EncryptionContext): Uint8Array;

  /**
   * The id of the master key that wrapped the envelope, whether or not it is known. Throws
   * `CRYPTO_ENVELOPE_MALFORMED`.
   */
  keyId(envelope: Uint8Array): string;

  /**
   * Whether the envelope was wrapped by a master key other than the current one. Throws
   * `CRYPTO_ENVELOPE_MALFORMED`.
   */
  needsRewrap(envelope: Uint8Array): boolean;

  /**
   * Returns the envelope with its data key wrapped by the current master key. The ciphertext is copied and
   * not decrypted. Throws `CRYPTO_ENVELOPE_MALFORMED`, `CRYPTO_KEY_UNKNOWN`, or `CRYPTO_DECRYPT_FAILED` for
   * another context or a changed header.
   */
  rewrap(envelope: Uint8Array, context: EncryptionContext): Uint8Array;
}
