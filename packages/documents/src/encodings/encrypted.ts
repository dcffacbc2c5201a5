/** Encrypts the values of another encoding, each as an envelope of `@htkv/crypto`, and rewrites them for a new master key. */
import type { MasterKeys } from '@htkv/crypto';
import { AesGcmEncryptor, masterKeyId } from '@htkv/crypto/internal';
import { ArgumentTypeError } from '@htkv/state/internal';
import { checkKnownOptions, type Encoding, type KvStore } from '@htkv/store';
import {
  unheld,
  type EncodedStore,
  type EncodingOption,
  type InputOf,
  type OutputOf,
} from '@htkv/store/internal';

import { checkEncoded } from './check-encoded.ts';
import { wrapped } from './compressed.ts';
import { Rewrites } from './rewrite.ts';

export interface EncryptionOptions {
  /** A 32-byte key. To rotate keys, pass the new one as `writing` and the previous ones as `reading`. */
  readonly masterKey: Uint8Array | MasterKeys;
  /**
   * Associated data. A value can be decrypted only with the same context, which guards against values copied
   * from another store. Default: `''`.
   */
  readonly context?: string | undefined;
}

/**
 * Adds AES-256-GCM encryption to an encoding, given as an object or by name. Throws `CRYPTO_KEY_INVALID` or a
 * `TypeError`. Reads can throw `CRYPTO_KEY_UNKNOWN`, `CRYPTO_DECRYPT_FAILED` or `CRYPTO_ENVELOPE_MALFORMED`.
 */
export function encrypted<const Inner extends EncodingOption>(
  encoding: Inner,
  options: EncryptionOptions,
): Encoding<InputOf<Inner>, OutputOf<Inner>> {
  const inner = wrapped(encoding);
  const cipher = cipherOf(options);
  return {
    encode: (value) => cipher.encrypt(inner.encode(value)),
    decode: (bytes) => inner.decode(cipher.decrypt(bytes)) as OutputOf<Inner>,
  };
}

export interface Cipher {
  encrypt(plain: Uint8Array): Uint8Array;
  decrypt(envelope: Uint8Array): Uint8Array;
  hasOldKey(envelope: Uint8Array): boolean;
  /** The public ids of its master keys, beginning with the one that it writes with. */
  readonly keyIds: readonly string[];
}

/** Throws as {@link encrypted} does. */
export function cipherOf(options: EncryptionOptions): Cipher {
  checkKnownOptions(options, ['masterKey', 'context'], 'options');
  const { masterKey, context: record = '' } = options;
  if (typeof masterKey !== 'object' || masterKey === null)
    throw new ArgumentTypeError(
      'masterKey must be a 32-byte Uint8Array, or { writing: newKey, reading: [oldKey] }',
    );
  if (typeof record !== 'string') throw new ArgumentTypeError('context must be a string');
  const encryptor = new AesGcmEncryptor(masterKey);
  const context = { record, field: 'document' };
  return {
    encrypt: (plain) => encryptor.encrypt(plain, context),
    decrypt: (envelope) => encryptor.decrypt(envelope, context),
    hasOldKey: (envelope) => encryptor.needsRewrap(envelope),
    keyIds: ('writing' in masterKey ? [masterKey.writing, ...(masterKey.reading ?? [])] : [masterKey]).map(
      masterKeyId,
    ),
  };
}

/**
 * Rewrites every value of an encoded store, so that previous master keys are no longer needed. Expiry times
 * are preserved, and concurrent writes are safe. Resolves with the number of entries rewritten, or rejects at
 * the first one that cannot be decoded.
 */
export async function reencode(documents: { readonly store: KvStore }): Promise<number> {
  checkEncoded(documents);
  const { store, codec } = documents as EncodedStore<KvStore, unknown, unknown, unknown, unknown>;
  const rewrites = new Rewrites(store);
  for await (const [key, entry] of unheld(store.fullEntries()))
    if (rewrites.add(key, entry, codec.valueToWrite(codec.decodeExactly(entry.value, key))))
      await rewrites.flush();
  await rewrites.flush();
  return rewrites.applied;
}
