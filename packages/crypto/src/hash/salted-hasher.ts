/** What Argon2id, scrypt and PBKDF2 have in common: a hash is a tag over the secret, with a random salt and the costs beside it. */

import { randomFillSync } from 'node:crypto';
import { CodedError } from '@htkv/base';
import { equalConstantTime } from '../keys/equal-constant-time.ts';
import type { Peppers } from '../keys/key-set.ts';
import { secretBytes } from '../keys/secret-bytes.ts';
import type { RecognizingSecretHasher } from './migrating-secret-hasher.ts';
import { Pepper } from './pepper.ts';
import { WaitingLine, type WaitingLineOptions } from './waiting-line.ts';

const saltBytes = 16;
const tagBytes = 32;

/** What a hash holds beside its costs. */
interface Salted {
  readonly keyId?: string | undefined;
  readonly salt: Uint8Array;
  readonly tag: Uint8Array;
}

/** One algorithm, with the costs of its new hashes. */
export interface Algorithm<Costs extends object> {
  /** What its hashes begin with. */
  readonly prefix: string;
  readonly costs: Costs;
  /** A measure by which two costs are compared. */
  work(costs: Costs): number;
  /** The costs with which a stored hash is made again. */
  costsOf(stored: Costs): Costs;
  /** Whether a stored hash has to be replaced whatever its work is. */
  isOutdated?(stored: Costs): boolean;
  encode(hash: Costs & Salted): string;
  /** Throws `CRYPTO_HASH_MALFORMED`, also for costs beyond the limits. */
  decode(hash: string): Costs & Salted;
  derive(password: Uint8Array, salt: Uint8Array, costs: Costs, bytes: number): Promise<Uint8Array>;
}

export class SaltedHasher implements RecognizingSecretHasher {
  readonly #algorithm: Algorithm<object>;
  readonly #pepper: Pepper;
  readonly #queue: WaitingLine;

  /** @internal */
  constructor(algorithm: Algorithm<object>, options: WaitingLineOptions, pepper?: Uint8Array | Peppers) {
    this.#algorithm = algorithm;
    this.#pepper = new Pepper(pepper);
    this.#queue = new WaitingLine(options);
  }

  async hash(secret: string | Uint8Array, replaced?: string): Promise<string> {
    const bytes = secretBytes(secret);
    const salt = randomFillSync(new Uint8Array(saltBytes));
    const parameters = { ...this.#costsToReplace(replaced), keyId: this.#pepper.writingKeyId, salt };
    return this.#algorithm.encode({ ...parameters, tag: await this.#compute(bytes, parameters, tagBytes) });
  }

  async verify(secret: string | Uint8Array, hash: string): Promise<boolean> {
    const stored = this.#algorithm.decode(hash);
    this.#pepper.check(stored.keyId);
    const tag = await this.#compute(secretBytes(secret), stored, stored.tag.byteLength);
    return equalConstantTime(tag, stored.tag);
  }

  needsRehash(hash: string): boolean {
    const algorithm = this.#algorithm;
    try {
      const stored = algorithm.decode(hash);
      return (
        algorithm.isOutdated?.(stored) === true ||
        algorithm.work(stored) < algorithm.work(algorithm.costs) ||
        stored.salt.byteLength < saltBytes ||
        stored.tag.byteLength < tagBytes ||
        stored.keyId !== this.#pepper.writingKeyId
      );
    } catch {
      return true;
    }
  }

  /** Whether `hash` has this algorithm's prefix. */
  recognizes(hash: string): boolean {
    return hash.startsWith(this.#algorithm.prefix);
  }

  /** The costs of a new hash: those of the hash that it replaces, if these are higher. */
  #costsToReplace(replaced: string | undefined): object {
    const algorithm = this.#algorithm;
    if (replaced === undefined || !this.recognizes(replaced)) return algorithm.costs;
    const costs = algorithm.costsOf(algorithm.decode(replaced));
    return algorithm.work(costs) > algorithm.work(algorithm.costs) ? costs : algorithm.costs;
  }

  /** Takes ownership of `secret`, and clears it. */
  async #compute(secret: Uint8Array, parameters: Omit<Salted, 'tag'>, bytes: number): Promise<Uint8Array> {
    const password = this.#pepper.apply(secret, parameters.keyId);
    try {
      return await this.#queue.run(() =>
        this.#algorithm.derive(password, parameters.salt, parameters, bytes),
      );
    } finally {
      password.fill(0);
    }
  }
}

/** The result of a function of `node:crypto` that takes a callback. Rejects with `CRYPTO_HASHER_FAILED`. */
export function derived(
  start: (done: (error: Error | null, tag: Uint8Array) => void) => void,
): Promise<Uint8Array> {
  return new Promise((resolve, reject) => {
    start((cause, tag) => {
      if (cause === null) resolve(new Uint8Array(tag));
      else reject(new CodedError('CRYPTO_HASHER_FAILED', "hashing failed; see the error's cause", { cause }));
    });
  });
}
