/**
 * Envelopes with AES-256-GCM: the fast choice, on the runtime's own implementation.
 */

import type { MasterKeys } from '../keys/key-set.ts';
import { aesGcm } from './aes-gcm.ts';
import { EnvelopeCipher } from './envelope-cipher.ts';

export class AesGcmEncryptor extends EnvelopeCipher {
  /**
   * `masterKeys` is one key of 32 bytes, or a set of keys of which one encrypts; they are copied. Throws
   * `CRYPTO_KEY_INVALID` for a key of another length, and a `TypeError` for anything that is not a key.
   */
  constructor(masterKeys: Uint8Array | MasterKeys) {
    super(aesGcm, masterKeys);
  }
}
