/**
 * The encoding of bcrypt hashes, `$2b$cost$salthash`, and their limits. They have an alphabet of their own, and no
 * separator between salt and hash.
 */

import { checkHashRange, checkHashText, malformedHash } from './phc-string.ts';

export interface BcryptHash {
  /** Base-2 logarithm of the rounds. */
  readonly cost: number;
  /** The first 29 characters of the hash: prefix, cost and salt. */
  readonly settings: string;
}

/** About a second of work. The format allows up to 31, which would take days. */
export const BCRYPT_COST_MAX = 15;

/** Prefix, cost, then 22 characters of salt and 31 of hash, each ending on a character with no stray bits. */
const form = /^(\$2[aby]\$([0-9]{2})\$[./A-Za-z0-9]{21}[.Oeu])[./A-Za-z0-9]{30}[.CGKOSWaeimquy26]$/;

/**
 * Throws `CRYPTO_HASH_MALFORMED` or `CRYPTO_HASH_REFUSED`, and a `TypeError` for anything but a string. The prefix
 * `$2x$`, which marks hashes of a faulty implementation, is refused.
 */
export function decodeBcrypt(hash: string): BcryptHash {
  checkHashText(hash);
  const [, settings, costText] = form.exec(hash) ?? [];
  if (settings === undefined)
    throw malformedHash('$2a$, $2b$ or $2y$, cost, salt and hash, in 60 characters');
  const cost = Number(costText);
  checkHashRange('cost', cost, 4, BCRYPT_COST_MAX);
  return { cost, settings };
}
