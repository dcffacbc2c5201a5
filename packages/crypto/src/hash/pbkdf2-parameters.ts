/** The parameters of PBKDF2 (RFC 8018): their encoding in a hash, and their limits. */

import { checkHashRange, decodeInteger, decodePhc, encodePhc, malformedHash } from './phc-string.ts';

/** The hash functions that HMAC is used with. New hashes use SHA-256. */
const digests = ['sha1', 'sha256', 'sha512'] as const;

/** A decoded hash. */
export interface Pbkdf2Hash {
  readonly digest: (typeof digests)[number];
  readonly iterations: number;
  readonly salt: Uint8Array;
  readonly tag: Uint8Array;
}

/** The minimum for new hashes, as OWASP recommends. */
export const PBKDF2_ITERATIONS_FLOOR = 600_000;
/** A few seconds of work. */
export const PBKDF2_ITERATIONS_MAX = 10_000_000;

export function encodePbkdf2({ digest, iterations, salt, tag }: Pbkdf2Hash): string {
  return encodePhc({
    id: `pbkdf2-${digest}`,
    parameters: new Map([['i', `${iterations}`]]),
    salt,
    hash: tag,
  });
}

/** Throws `CRYPTO_HASH_MALFORMED` or `CRYPTO_HASH_REFUSED`. */
export function decodePbkdf2(text: string): Pbkdf2Hash {
  const phc = decodePhc(text);
  const digest = digests.find((name) => phc.id === `pbkdf2-${name}`);
  if (digest === undefined || phc.version !== undefined)
    throw malformedHash('the name of PBKDF2 and no version');
  if ([...phc.parameters.keys()].join() !== 'i') throw malformedHash('the parameter i');
  const iterations = decodeInteger(phc.parameters.get('i'));
  checkHashRange('iterations', iterations, 1, PBKDF2_ITERATIONS_MAX);
  checkHashRange('salt bytes', phc.salt.byteLength, 8, 64);
  checkHashRange('tag bytes', phc.hash.byteLength, 16, 64);
  return { digest, iterations, salt: phc.salt, tag: phc.hash };
}
