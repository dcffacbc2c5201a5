/**
 * Envelopes with AES-256-GCM: the fast choice, on the runtime's own implementation.
 */

import type { MasterKeys } from '../keys/key-set.ts';
import { aesGcm } from './aes-gcm.ts';
import { EnvelopeCipher } from './envelope-cipher.ts';

export class AesGcmEncryptor extends EnvelopeCipher {
  /**
   * `masterKeys` is a 32-byte key or a key set for rotation, and is copied. Throws `CRYPTO_KEY_INVALID` if a
   * key has the wrong length, and a `TypeError` if it has the wrong type.
   */
  constructor(masterKeys: Uint8Array | MasterKeys) {
    super(aesGcm, masterKeys);
  }
}
