/** Encrypts and decrypts metadata. It is bound to its record, so it cannot be decrypted in another one. */
import type { EncryptionContext, EnvelopeEncryptor } from '@htkv/crypto';

import { kindOf, outOfRange, wrongType } from '../base/failure.ts';

/** Maximum metadata of one record, in bytes before encryption. */
export const METADATA_BYTES_MAX = 1_048_576;

const encoder = new TextEncoder();

/** Converts metadata to bytes, text as UTF-8; `undefined` if there is none. Throws a `TypeError` or `RangeError`. */
export function metadataBytes(metadata: unknown): Uint8Array | undefined {
  if (metadata === undefined) return undefined;
  if (typeof metadata !== 'string' && !(metadata instanceof Uint8Array)) {
    throw wrongType(`metadata must be a string or a Uint8Array, received ${kindOf(metadata)}`);
  }
  const bytes = typeof metadata === 'string' ? encoder.encode(metadata) : metadata;
  if (bytes.length > METADATA_BYTES_MAX) {
    throw outOfRange(`metadata must be at most ${METADATA_BYTES_MAX} bytes long, received ${bytes.length}`);
  }
  return bytes.length === 0 ? undefined : bytes;
}

/** The context to which the metadata of a record is bound. */
export function metadataContext(record: string): EncryptionContext {
  return { record, field: 'metadata' };
}

/** The envelope to store; `undefined` for no metadata. */
export function sealMetadata(
  encryptor: EnvelopeEncryptor,
  record: string,
  bytes: Uint8Array | undefined,
): Uint8Array | undefined {
  return bytes === undefined ? undefined : encryptor.encrypt(bytes, metadataContext(record));
}

/** The metadata, owned by the caller; `undefined` for no envelope. Throws the encryptor's coded errors. */
export function openMetadata(
  encryptor: EnvelopeEncryptor,
  record: string,
  envelope: unknown,
): Uint8Array | undefined {
  if (envelope === undefined) return undefined;
  if (envelope instanceof Uint8Array) return encryptor.decrypt(envelope, metadataContext(record));
  throw wrongType(`encrypted metadata must be a Uint8Array, received ${kindOf(envelope)}`);
}
