/**
 * Converts password hashes from the notations of other systems to the form that the hashers here accept. Only
 * the notation changes: salt, parameters and tag stay.
 */

import { utf8 } from '@htkv/base';
import { encodePbkdf2, type Pbkdf2Hash } from './pbkdf2-parameters.ts';
import { checkHashText, malformedHash } from './phc-string.ts';
import { encodeScrypt } from './scrypt-parameters.ts';

type Digest = Pbkdf2Hash['digest'];

/** Each notation with its conversion, which gets the groups of the match. */
const notations: readonly (readonly [RegExp, (...groups: readonly string[]) => string])[] = [
  // LDAP: {CRYPT}$2b$..., {ARGON2}$argon2id$...
  [/^\{(?:crypt|bcrypt|argon2)\}(\$.+)$/i, (hash) => adoptedHash(hash)],
  // Django: argon2$argon2id$... and bcrypt$$2b$...
  [/^(?:argon2|bcrypt\$)(\$.+)$/, (hash) => adoptedHash(hash)],
  // Django: pbkdf2_sha256$iterations$salt$base64
  [
    /^pbkdf2_(sha1|sha256|sha512)\$([0-9]+)\$([^$]+)\$([A-Za-z0-9+/]+=*)$/,
    (digest, i, salt, tag) => pbkdf2(digest, i, utf8(salt), base64(tag)),
  ],
  // Werkzeug, the hashes of Flask: pbkdf2:sha256:iterations$salt$hexadecimal
  [
    /^pbkdf2:(sha1|sha256|sha512):([0-9]+)\$([^$]+)\$([0-9a-f]+)$/,
    (digest, i, salt, tag) => pbkdf2(digest, i, utf8(salt), Buffer.from(tag, 'hex')),
  ],
  // passlib: $pbkdf2-sha256$iterations$salt$tag, with a dot for the plus of Base64
  [
    /^\$pbkdf2-(sha256|sha512)\$([0-9]+)\$([A-Za-z0-9./]+)\$([A-Za-z0-9./]+)$/,
    (digest, i, salt, tag) => pbkdf2(digest, i, base64(salt), base64(tag)),
  ],
  // Django: scrypt$N$salt$r$p$base64
  [
    /^scrypt\$([0-9]+)\$([^$]+)\$([0-9]+)\$([0-9]+)\$([A-Za-z0-9+/]+=*)$/,
    (n, salt, r, p, tag) => scrypt(n, r, p, salt, base64(tag)),
  ],
  // Werkzeug: scrypt:N:r:p$salt$hexadecimal
  [
    /^scrypt:([0-9]+):([0-9]+):([0-9]+)\$([^$]+)\$([0-9a-f]+)$/,
    (n, r, p, salt, tag) => scrypt(n, r, p, salt, Buffer.from(tag, 'hex')),
  ],
];

/**
 * Converts a hash from another system's notation to the format that these hashers accept. Other hashes are
 * returned unchanged. Throws `CRYPTO_HASH_MALFORMED` if conversion fails, and a `TypeError` if `text` is not
 * a string.
 */
export function adoptedHash(text: string): string {
  checkHashText(text);
  for (const [notation, convert] of notations) {
    const match = notation.exec(text);
    if (match !== null) return convert(...match.slice(1));
  }
  return text;
}

function pbkdf2(digest: string, iterations: string, salt: Uint8Array, tag: Uint8Array): string {
  return encodePbkdf2({ digest: digest as Digest, iterations: Number(iterations), salt, tag });
}

function scrypt(n: string, r: string, p: string, salt: string, tag: Uint8Array): string {
  const costLog2 = Math.log2(Number(n));
  if (!Number.isInteger(costLog2)) throw malformedHash('a power of two as N');
  const costs = { costLog2, blockSize: Number(r), parallelization: Number(p) };
  return encodeScrypt({ ...costs, keyId: undefined, salt: utf8(salt), tag });
}

function base64(text: string): Uint8Array {
  return Buffer.from(text.replaceAll('.', '+'), 'base64');
}
