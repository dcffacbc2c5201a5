/** Envelopes with XChaCha20-Poly1305, for users who want neither AES nor native code. */

import type { MasterKeys } from '../keys/key-set.ts';
import { EnvelopeCipher } from './envelope-cipher.ts';
import { xchacha20Poly1305 } from './xchacha20-poly1305.ts';

export class XChaCha20Poly1305Encryptor extends EnvelopeCipher {
  /**
   * `masterKeys` is a 32-byte key or a key set for rotation, and is copied. Throws `CRYPTO_KEY_INVALID` if a
   * key has the wrong length, and a `TypeError` if it has the wrong type.
   */
  constructor(masterKeys: Uint8Array | MasterKeys) {
    super(xchacha20Poly1305, masterKeys);
  }
}
