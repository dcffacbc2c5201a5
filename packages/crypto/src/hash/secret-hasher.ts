/**
 * The interface of password hashers.
 *
 * Hashing runs off the calling thread, a few hashes at a time. Further calls wait in a queue, and fail if it is full.
 * No error of a hasher contains a secret, and none says more about a hash than what is wrong with its form.
 */

/** Hashes and verifies passwords. An instance can be shared; one per set of parameters is enough. */
export interface SecretHasher {
  /**
   * Resolves with a hash that contains its own salt and parameters; two hashes of one secret differ.
   *
   * A string means its UTF-8 bytes. A `Uint8Array` is copied before the call returns.
   *
   * `replaced` is the hash of this secret that the new one replaces. If both are of the same kind, a guess
   * against the new one costs at least as much.
   *
   * Rejects with `CRYPTO_SECRET_REFUSED` if the secret cannot be hashed completely (too long, or a string with an
   * unpaired surrogate), and with `CRYPTO_BUSY` if too many calls are waiting.
   */
  hash(secret: string | Uint8Array, replaced?: string): Promise<string>;

  /**
   * Resolves with whether `hash` was made of `secret`. Compares in constant time.
   *
   * Rejects with `CRYPTO_HASH_MALFORMED` if `hash` is not a hash of this kind, and with `CRYPTO_HASH_REFUSED`
   * if its parameters ask for too much work, too much memory or too little security, both before any work and
   * before `secret` is read. Also rejects with `CRYPTO_SECRET_REFUSED` if the secret cannot be hashed, and
   * with `CRYPTO_BUSY` if too many calls are waiting.
   */
  verify(secret: string | Uint8Array, hash: string): Promise<boolean>;

  /**
   * Whether `hash` should be replaced by a new {@link SecretHasher.hash}, because it has a lower cost, a
   * shorter salt or tag, a different pepper or a different algorithm. Never throws for a string.
   */
  needsRehash(hash: string): boolean;
}
