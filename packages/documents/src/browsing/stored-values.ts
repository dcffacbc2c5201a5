/** Decodes stored values to their JSON form without the application's definitions. These functions never throw. */
import { Buffer, isUtf8 } from 'node:buffer';
import { inflateRawSync } from 'node:zlib';
import { errorCode } from '@htkv/state';
import { VALUE_BYTES_MAX } from '@htkv/store';

import { checkDeclaration } from '../collections/declaration.ts';
import type { DocumentFormat } from '../collections/document-format.ts';
import { compressed, STORED } from '../encodings/compressed.ts';
import { decodeAfter, structured } from '../encodings/structured.ts';
import { jsonFormOf, type Json } from './json-form.ts';
import { isPlainCbor } from './plain-cbor.ts';

export const ENCRYPTED: Json = { $encrypted: true };
export const UNREADABLE: Json = { $unreadable: true };
const TOO_LARGE: Json = { $tooLarge: true };

/** A bigint may take up this fraction of the size limit. */
const BIGINT_SHARE = 1 / 1024;

/** An unencrypted document is a header, followed by a value of `compressed(structured())`. */
let plain: { readonly format: DocumentFormat; readonly header: Uint8Array } | undefined;

/** A document as it is stored, whatever its version. `bytesMax` limits its uncompressed size. */
export function documentAsJson(bytes: Uint8Array, bytesMax: number = VALUE_BYTES_MAX): Json {
  const { format, header } = (plain ??= plainFormat());
  try {
    // Without a master key, this throws the reason.
    if (bytes[0] !== header[0]) return jsonFormOf(format.decode(bytes));
    const content = expanded(bytes.subarray(header.length), bytesMax);
    return content.length > bytesMax ? TOO_LARGE : cborAsJson(content, bytesMax);
  } catch (error) {
    if (errorCode(error) === 'CRYPTO_KEY_UNKNOWN') return ENCRYPTED;
    return errorCode(error) === 'ERR_BUFFER_TOO_LARGE' ? TOO_LARGE : UNREADABLE;
  }
}

/** A value of an unknown encoding: the first of JSON, CBOR, text and bytes that fits. */
export function valueAsJson(bytes: Uint8Array | undefined, bytesMax: number = VALUE_BYTES_MAX): Json {
  if (bytes === undefined) return UNREADABLE;
  if (bytes.length > bytesMax) return TOO_LARGE;
  const text = isUtf8(bytes) ? Buffer.from(bytes).toString() : undefined;
  try {
    return jsonFormOf(JSON.parse(text ?? ''));
  } catch {
    const value = cborAsJson(bytes, bytesMax);
    return value === UNREADABLE ? jsonFormOf(text ?? bytes) : value;
  }
}

function cborAsJson(bytes: Uint8Array, bytesMax: number): Json {
  try {
    return isPlainCbor(bytes, bytesMax * BIGINT_SHARE) ? jsonFormOf(decodeAfter(bytes, 0)) : UNREADABLE;
  } catch {
    return UNREADABLE;
  }
}

/** The decoder of `compressed` has no adjustable limit. */
function expanded(bytes: Uint8Array, maxOutputLength: number): Uint8Array {
  return bytes[0] === STORED ? bytes.subarray(1) : inflateRawSync(bytes.subarray(1), { maxOutputLength });
}

function plainFormat(): NonNullable<typeof plain> {
  const { format } = checkDeclaration('', {});
  const contentBytes = (compressed(structured()).encode(0) as Uint8Array).length;
  return { format, header: Uint8Array.from(format.encode(0) as Uint8Array).subarray(0, -contentBytes) };
}
