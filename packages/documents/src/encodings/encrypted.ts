/** Encrypts the values of another encoding, each as an envelope of `@htkv/crypto`, and rewrites them for a new master key. */
import { AesGcmEncryptor, type MasterKeys } from '@htkv/crypto';
import { ArgumentTypeError, copyBytes } from '@htkv/state';
import {
  checkKnownOptions,
  valueBytes,
  type Awaitable,
  type BytesLike,
  type Encoding,
  type KvStore,
  type SingleInput,
} from '@htkv/store';
import type { EncodedStore, EncodingOption, InputOf, OutputOf } from '@htkv/store/internal';

import { checkEncoded } from './check-encoded.ts';
import { wrapped } from './compressed.ts';

export interface EncryptionOptions {
  /** 32 bytes. For a rotation, the new key as `writing` and the earlier ones as `reading`. */
  readonly masterKey: Uint8Array | MasterKeys;
  /** Values decrypt only with the same text, so one that is copied from another store is refused. Empty unless given. */
  readonly context?: string | undefined;
}

const ENTRIES_PER_COMMIT = 64;
const BYTES_PER_COMMIT = 2 ** 20;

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
    throw new ArgumentTypeError('expected masterKey to be 32 bytes, or { writing, reading }');
  if (typeof record !== 'string') throw new ArgumentTypeError('expected context to be text');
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
  return rewrite(store, (value, key) => codec.valueToWrite(codec.decodeExactly(value, key)));
}

/** Replaces each value by what `convert` makes of it. */
export async function rewrite(
  store: KvStore,
  convert: (value: Uint8Array, key: Uint8Array) => Awaitable<BytesLike>,
): Promise<number> {
  let count = 0;
  let commands: SingleInput[] = [];
  let bytes = 0;
  const commit = async (): Promise<void> => {
    // A key that has changed meanwhile was written with the new key.
    count += (await store.commit(commands)).outcomes.filter((outcome) => outcome === 'applied').length;
    [commands, bytes] = [[], 0];
  };
  for await (const [key, { value: old, version, expiresAt }] of store.fullEntries()) {
    const value = copyBytes(valueBytes(await convert(old, key)));
    commands.push({ type: 'set', key, value, expiresAt, ifVersion: version });
    bytes += value.length;
    if (commands.length === ENTRIES_PER_COMMIT || bytes >= BYTES_PER_COMMIT) await commit();
  }
  if (commands.length > 0) await commit();
  return count;
}
