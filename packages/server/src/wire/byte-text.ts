/**
 * Keys and values in JSON and in queries: text, or hex or base64 where `encoding` says so. Decoding is
 * strict, because skipping an invalid digit would give another key.
 */
import { Buffer, isUtf8 } from 'node:buffer';

import { Type } from 'typebox';

import { invalidRequest } from '../base/http-failure.ts';

export type ByteEncoding = 'utf8' | 'base64' | 'hex';

export const EncodingSchema: Type.TUnsafe<ByteEncoding> = Type.Unsafe<ByteEncoding>({
  title: 'Encoding',
  type: 'string',
  enum: ['utf8', 'base64', 'hex'],
  description: 'Encoding of keys and values. Default: `utf8`. `base64` also accepts the URL-safe alphabet.',
});

/** A pattern that repeats a group would overflow the stack for a value of some megabytes. */
const BYTE_TEXTS = {
  hex: {
    isRight: (text) => text.length % 2 === 0 && !/[^0-9a-fA-F]/.test(text),
    name: 'an even number of hexadecimal digits',
  },
  base64: { isRight: isBase64, name: 'valid base64' },
} as const satisfies Record<string, { isRight: (text: string) => boolean; name: string }>;

/** In JSON a byte can take six characters, and a string has at most 512 Mi of them. */
const TEXT_BYTES_MAX = 64 * 1024 * 1024;

/** `name` is that of the member or parameter, for the error. */
export function bytesOfText(text: string, encoding: ByteEncoding = 'utf8', name = 'key'): Uint8Array {
  if (encoding === 'utf8') {
    // All halves of surrogate pairs have the same UTF-8, so different keys would become equal.
    if (!text.isWellFormed())
      throw invalidRequest(
        `${name} contains an unpaired surrogate; use the hex or base64 encoding for binary data`,
      );
    return Buffer.from(text);
  }
  const { isRight, name: digits } = BYTE_TEXTS[encoding];
  if (!isRight(text)) throw invalidRequest(`${name} must be ${digits}`);
  return Buffer.from(text, encoding);
}

/**
 * Decodes a query parameter. Text with U+FFFD is refused: bytes that are not UTF-8 became that character in
 * the query, and are lost.
 */
export function bytesOfQuery(text: string, encoding: ByteEncoding | undefined, name: string): Uint8Array {
  if ((encoding ?? 'utf8') !== 'utf8' || !text.includes('\uFFFD')) return bytesOfText(text, encoding, name);
  throw invalidRequest(`${name} is not valid UTF-8; use encoding=hex for binary data`);
}

/** The encoding that was asked for; `base64` where `utf8` would lose bytes, and for very long values. */
export function encodingFor(asked: ByteEncoding = 'utf8', ...all: readonly Uint8Array[]): ByteEncoding {
  if (all.some((bytes) => bytes.length > TEXT_BYTES_MAX)) return 'base64';
  return asked === 'utf8' && !all.every((bytes) => isUtf8(bytes)) ? 'base64' : asked;
}

function isBase64(text: string): boolean {
  const padding = text.endsWith('==') ? 2 : Number(text.endsWith('='));
  const digits = text.slice(0, text.length - padding);
  const rest = digits.length % 4;
  return (rest > 1 || (rest === 0 && padding === 0)) && !/[^A-Za-z0-9+/_-]/.test(digits);
}
