/**
 * AES-256-GCM (NIST SP 800-38D) on the runtime's own implementation, which is several times as fast as
 * one in JavaScript; `docs/reference/benchmarks.md` has the figures.
 */

import { createCipheriv, createDecipheriv, createSecretKey } from 'node:crypto';
import { type Aead, TAG_BYTES } from './aead.ts';

// Given as raw bytes, a key costs 8 microseconds more on Node 24 than as a KeyObject (measured).

export const aesGcm: Aead = {
  code: 1,
  name: 'aes-256-gcm',
  nonceBytes: 12,

  seal(key, nonce, plaintext, associatedData) {
    const cipher = createCipheriv('aes-256-gcm', createSecretKey(key), nonce, { authTagLength: TAG_BYTES });
    cipher.setAAD(associatedData);
    const sealed = new Uint8Array(plaintext.byteLength + TAG_BYTES);
    sealed.set(cipher.update(plaintext));
    cipher.final();
    sealed.set(cipher.getAuthTag(), plaintext.byteLength);
    return sealed;
  },

  open(key, nonce, ciphertext, associatedData) {
    const end = ciphertext.byteLength - TAG_BYTES;
    const decipher = createDecipheriv('aes-256-gcm', createSecretKey(key), nonce, {
      authTagLength: TAG_BYTES,
    });
    decipher.setAAD(associatedData);
    decipher.setAuthTag(ciphertext.subarray(end));
    const plaintext = decipher.update(ciphertext.subarray(0, end));
    try {
      decipher.final();
    } catch {
      plaintext.fill(0);
      return undefined;
    }
    // A view of the Buffer would expose pooled memory that other buffers share.
    return Uint8Array.from(plaintext);
  },
};
