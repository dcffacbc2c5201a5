/**
 * Migrates stored hashes to another algorithm as users log in: new hashes are made by the current hasher, old ones
 * are still verified, and `needsRehash` is true for them.
 */

import { ArgumentRangeError } from '@htkv/base/internal';
import { checkHashText, malformedHash } from './phc-string.ts';
import type { SecretHasher } from './secret-hasher.ts';

/** A hasher that recognises its own hashes by their form. */
export interface RecognizingSecretHasher extends SecretHasher {
  /** Whether `hash` has the form of this hasher, with any parameters. Cheap; never throws on a string. */
  recognizes(hash: string): boolean;
}

export class MigratingSecretHasher implements RecognizingSecretHasher {
  readonly #current: RecognizingSecretHasher;
  readonly #all: readonly RecognizingSecretHasher[];

  /** `current` makes new hashes; it and `earlier` verify them. Throws a `RangeError` without an earlier one. */
  constructor(current: RecognizingSecretHasher, ...earlier: readonly RecognizingSecretHasher[]) {
    if (earlier.length === 0)
      throw new ArgumentRangeError(
        'MigratingSecretHasher requires at least two hashers: one for new hashes, then those for old hashes',
      );
    this.#current = current;
    this.#all = [current, ...earlier];
  }

  async hash(secret: string | Uint8Array, replaced?: string): Promise<string> {
    return await this.#current.hash(secret, replaced);
  }

  /** Verifies with the hasher that recognises the hash. Rejects with `CRYPTO_HASH_MALFORMED` if none does. */
  async verify(secret: string | Uint8Array, hash: string): Promise<boolean> {
    checkHashText(hash);
    const hasher = this.#all.find((each) => each.recognizes(hash));
    if (hasher === undefined) throw malformedHash('a format that one of the hashers recognizes');
    return await hasher.verify(secret, hash);
  }

  /** True for every hash that the current hasher did not make, or made with weaker parameters. */
  needsRehash(hash: string): boolean {
    return this.#current.needsRehash(hash);
  }

  recognizes(hash: string): boolean {
    return this.#all.some((each) => each.recognizes(hash));
  }
}
