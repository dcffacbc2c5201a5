/**
 * PBKDF2 with HMAC-SHA-256 for passwords, for hashes of other systems and for users who need an algorithm that FIPS 140
 * approves. Guesses cost an attacker with graphics cards far less than with the other hashers.
 */

import { pbkdf2, randomFillSync } from 'node:crypto';
import { CodedError } from '@htkv/base';
import { checkInteger, checkOptions } from '../keys/check-options.ts';
import { equalConstantTime } from '../keys/equal-constant-time.ts';
import { secretBytes } from '../keys/secret-bytes.ts';
import type { RecognizingSecretHasher } from './migrating-secret-hasher.ts';
import {
  decodePbkdf2,
  encodePbkdf2,
  type Pbkdf2Hash,
  PBKDF2_ITERATIONS_FLOOR,
  PBKDF2_ITERATIONS_MAX,
} from './pbkdf2-parameters.ts';
import { WaitingLine, type WaitingLineOptions, waitingLineOptions } from './waiting-line.ts';

export interface Pbkdf2Options extends WaitingLineOptions {
  /** Iterations. Default and minimum: 600,000. At most 10,000,000. */
  readonly iterations?: number;
}

const saltBytes = 16;
const tagBytes = 32;

export class Pbkdf2SecretHasher implements RecognizingSecretHasher {
  readonly #iterations: number;
  readonly #queue: WaitingLine;

  /** Throws a `RangeError` for iterations outside the limits, a `TypeError` for unknown options. */
  constructor(options: Pbkdf2Options = {}) {
    checkOptions(options, ['iterations', ...waitingLineOptions]);
    const { iterations = PBKDF2_ITERATIONS_FLOOR } = options;
    this.#iterations = checkInteger('iterations', iterations, PBKDF2_ITERATIONS_FLOOR, PBKDF2_ITERATIONS_MAX);
    this.#queue = new WaitingLine(options);
  }

  async hash(secret: string | Uint8Array, replaced?: string): Promise<string> {
    const bytes = secretBytes(secret);
    const before =
      replaced !== undefined && this.recognizes(replaced) ? decodePbkdf2(replaced).iterations : 0;
    const salt = randomFillSync(new Uint8Array(saltBytes));
    const parameters = { digest: 'sha256', iterations: Math.max(this.#iterations, before), salt } as const;
    return encodePbkdf2({ ...parameters, tag: await this.#compute(bytes, parameters, tagBytes) });
  }

  async verify(secret: string | Uint8Array, hash: string): Promise<boolean> {
    const stored = decodePbkdf2(hash);
    const tag = await this.#compute(secretBytes(secret), stored, stored.tag.byteLength);
    return equalConstantTime(tag, stored.tag);
  }

  needsRehash(hash: string): boolean {
    try {
      const { digest, iterations, salt, tag } = decodePbkdf2(hash);
      const isStrong = digest !== 'sha1' && iterations >= this.#iterations;
      return !isStrong || salt.byteLength < saltBytes || tag.byteLength < tagBytes;
    } catch {
      return true;
    }
  }

  /** Whether `hash` begins like one of PBKDF2. */
  recognizes(hash: string): boolean {
    return hash.startsWith('$pbkdf2-');
  }

  /** Takes ownership of `secret`, and clears it. */
  async #compute(
    secret: Uint8Array,
    { digest, iterations, salt }: Omit<Pbkdf2Hash, 'tag'>,
    bytes: number,
  ): Promise<Uint8Array> {
    try {
      return await this.#queue.run(
        async () =>
          await new Promise<Uint8Array>((resolve, reject) => {
            pbkdf2(secret, salt, iterations, bytes, digest, (error, tag) => {
              if (error === null) resolve(new Uint8Array(tag));
              else
                reject(
                  new CodedError('CRYPTO_HASHER_FAILED', 'expected a hash, got an error', { cause: error }),
                );
            });
          }),
      );
    } finally {
      secret.fill(0);
    }
  }
}
