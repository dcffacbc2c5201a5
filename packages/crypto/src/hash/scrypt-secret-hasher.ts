/**
 * scrypt for passwords (RFC 7914), with the runtime's own implementation and threads, for users who want a password
 * hash from a reviewed library on every supported runtime.
 */

import { randomFillSync, scrypt } from 'node:crypto';
import { CodedError } from '@htkv/base';
import { checkOptions } from '../keys/check-options.ts';
import { equalConstantTime } from '../keys/equal-constant-time.ts';
import type { Peppers } from '../keys/key-set.ts';
import { secretBytes } from '../keys/secret-bytes.ts';
import type { RecognizingSecretHasher } from './migrating-secret-hasher.ts';
import { Pepper } from './pepper.ts';
import {
  checkScryptCosts,
  decodeScrypt,
  encodeScrypt,
  type ScryptCosts,
  type ScryptHash,
  scryptWork,
} from './scrypt-parameters.ts';
import { WaitingLine, type WaitingLineOptions, waitingLineOptions } from './waiting-line.ts';

export interface ScryptOptions extends WaitingLineOptions {
  /** Base-2 logarithm of N. From 13 to 20, default 17; a hash fills 128 * blockSize * N bytes. */
  readonly costLog2?: number;
  /** r. Default and minimum: 8. At most 32. */
  readonly blockSize?: number;
  /**
   * p. Default and minimum: 1, or for a `costLog2` of 16, 15, 14, 13 the 2, 3, 5, 10 that keep the strength.
   */
  readonly parallelization?: number;
  /**
   * A key of 32 bytes that is stored apart from the hashes, or a set of keys of which one is used for new
   * hashes. Default: none.
   */
  readonly pepper?: Uint8Array | Peppers;
}

const saltBytes = 16;
const tagBytes = 32;

export class ScryptSecretHasher implements RecognizingSecretHasher {
  readonly #costs: ScryptCosts;
  readonly #pepper: Pepper;
  readonly #queue: WaitingLine;

  /** Throws a `RangeError` for costs outside the limits, a `TypeError` for unknown options. */
  constructor(options: ScryptOptions = {}) {
    checkOptions(options, ['costLog2', 'blockSize', 'parallelization', 'pepper', ...waitingLineOptions]);
    this.#costs = checkScryptCosts(options);
    this.#pepper = new Pepper(options.pepper);
    this.#queue = new WaitingLine(options);
  }

  async hash(secret: string | Uint8Array, replaced?: string): Promise<string> {
    const bytes = secretBytes(secret);
    const salt = randomFillSync(new Uint8Array(saltBytes));
    const parameters = { ...this.#costsToReplace(replaced), keyId: this.#pepper.writingKeyId, salt };
    return encodeScrypt({ ...parameters, tag: await this.#compute(bytes, parameters, tagBytes) });
  }

  async verify(secret: string | Uint8Array, hash: string): Promise<boolean> {
    const stored = decodeScrypt(hash);
    this.#pepper.check(stored.keyId);
    const tag = await this.#compute(secretBytes(secret), stored, stored.tag.byteLength);
    return equalConstantTime(tag, stored.tag);
  }

  needsRehash(hash: string): boolean {
    try {
      const stored = decodeScrypt(hash);
      return (
        scryptWork(stored) < scryptWork(this.#costs) ||
        stored.salt.byteLength < saltBytes ||
        stored.tag.byteLength < tagBytes ||
        stored.keyId !== this.#pepper.writingKeyId
      );
    } catch {
      return true;
    }
  }

  /** Whether `hash` begins like one of scrypt. */
  recognizes(hash: string): boolean {
    return hash.startsWith('$scrypt$');
  }

  /** The costs of a new hash: those of the hash that it replaces, if these are higher. */
  #costsToReplace(replaced: string | undefined): ScryptCosts {
    if (replaced === undefined || !this.recognizes(replaced)) return this.#costs;
    const { costLog2, blockSize, parallelization } = decodeScrypt(replaced);
    const costs = { costLog2, blockSize, parallelization };
    return scryptWork(costs) > scryptWork(this.#costs) ? costs : this.#costs;
  }

  /** Takes ownership of `secret`, and clears it. */
  async #compute(
    secret: Uint8Array,
    { costLog2, blockSize, parallelization, keyId, salt }: Omit<ScryptHash, 'tag'>,
    bytes: number,
  ): Promise<Uint8Array> {
    const password = this.#pepper.apply(secret, keyId);
    const costs = {
      N: 2 ** costLog2,
      r: blockSize,
      p: parallelization,
      // The runtime's default is 32 MiB; the parameters are already bounded.
      maxmem: 2 ** 31,
    };
    try {
      return await this.#queue.run(
        async () =>
          await new Promise<Uint8Array>((resolve, reject) => {
            scrypt(password, salt, bytes, costs, (error, tag) => {
              if (error === null) resolve(new Uint8Array(tag));
              else reject(hasherFailed(error));
            });
          }),
      );
    } finally {
      password.fill(0);
    }
  }
}

function hasherFailed(cause: unknown): CodedError {
  return new CodedError('CRYPTO_HASHER_FAILED', 'expected a hash, got an error', { cause });
}
