/** Encrypts the values of another encoding, each as an envelope of `@htkv/crypto`, and rewrites them for a new master key. */
import { AesGcmEncryptor, type MasterKeys } from '@htkv/crypto';
import { ArgumentTypeError } from '@htkv/state';
import { checkKnownOptions, type Encoding, type KvStore } from '@htkv/store';
import type { EncodedStore, EncodingOption, InputOf, OutputOf } from '@htkv/store/internal';

import { checkEncoded } from './check-encoded.ts';
import { wrapped } from './compressed.ts';
import { rewrite } from './rewrite.ts';

export interface EncryptionOptions {
  /** 32 bytes. For a rotation, the new key as `writing` and the earlier ones as `reading`. */
  readonly masterKey: Uint8Array | MasterKeys;
  /** Values decrypt only with the same text, so one that is copied from another store is refused. Empty unless given. */
  readonly context?: string | undefined;
}

/**
 * `encoding`, or the one of that name, with values encrypted by AES-256-GCM. Throws `CRYPTO_KEY_INVALID` or a `TypeError`; reading
 * throws `CRYPTO_KEY_UNKNOWN`, `CRYPTO_DECRYPT_FAILED` or `CRYPTO_ENVELOPE_MALFORMED`.
 */
export function encrypted<const Inner extends EncodingOption>(
  encoding: Inner,
  options: EncryptionOptions,
): Encoding<InputOf<Inner>, OutputOf<Inner>> {
  const inner = wrapped(encoding);
  checkKnownOptions(options, ['masterKey', 'context'], 'options');
  const { masterKey, context: record = '' } = options;
  if (typeof masterKey !== 'object' || masterKey === null)
    throw new ArgumentTypeError('masterKey must be a 32-byte Uint8Array or { writing, reading }');
  if (typeof record !== 'string') throw new ArgumentTypeError('context must be a string');
  const encryptor = new AesGcmEncryptor(masterKey);
  const context = { record, field: 'document' };
  return {
    encode: (value) => encryptor.encrypt(inner.encode(value), context),
    decode: (bytes) => inner.decode(encryptor.decrypt(bytes, context)) as OutputOf<Inner>,
  };
}

/**
 * Reads every value of an encoded store and writes it again, with its expiry time, beside other writers. Afterwards no entry
 * needs an earlier master key. Resolves with the number of entries that it has written; rejects at one that cannot be decoded.
 */
export async function reencode(documents: { readonly store: KvStore }): Promise<number> {
  checkEncoded(documents);
  const { store, codec } = documents as EncodedStore<KvStore, unknown, unknown, unknown, unknown>;
  return rewrite(store, ({ value }, key) => codec.valueToWrite(codec.decodeExactly(value, key)));
}
