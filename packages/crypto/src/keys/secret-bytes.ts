/** Converts secrets to bytes, in one place: checked, never truncated, never normalised, and copied. */

import { CodedError, utf8 } from '@htkv/base';
import { ArgumentTypeError } from '@htkv/base/internal';
import { kindOf } from './check-options.ts';

/** Maximum length of a secret, in bytes as UTF-8. */
export const SECRET_BYTES_MAX = 4096;

/**
 * Returns the bytes of a secret, which the caller owns and clears. Throws `CRYPTO_SECRET_REFUSED` if it has more than
 * `bytesMax` bytes or is a string with an unpaired surrogate, and a `TypeError` if it is neither string nor bytes.
 */
export function secretBytes(secret: string | Uint8Array, bytesMax: number = SECRET_BYTES_MAX): Uint8Array {
  if (typeof secret === 'string') {
    // A string has at least as many bytes as UTF-16 code units, so a huge one is refused before it is
    // encoded.
    if (secret.length > bytesMax) throw refused(`at most ${bytesMax} bytes`);
    if (!secret.isWellFormed()) throw refused('well-formed Unicode');
  } else if (!(secret instanceof Uint8Array)) {
    throw new ArgumentTypeError(`the secret must be a string or a Uint8Array, received ${kindOf(secret)}`);
  }
  if (secret.length > bytesMax) throw refused(`at most ${bytesMax} bytes`);
  const bytes = typeof secret === 'string' ? utf8(secret) : Uint8Array.from(secret);
  if (bytes.byteLength <= bytesMax) return bytes;
  bytes.fill(0);
  throw refused(`at most ${bytesMax} bytes`);
}

/** The error for a secret that cannot be hashed as it is. It reveals nothing about the secret, not even its length. */
export function refused(expected: string): CodedError {
  return new CodedError('CRYPTO_SECRET_REFUSED', `the secret cannot be hashed: it must contain ${expected}`, {
    details: { expected },
  });
}
