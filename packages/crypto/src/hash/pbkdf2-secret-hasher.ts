/**
 * PBKDF2 with HMAC-SHA-256 for passwords, for hashes of other systems and for users who need an algorithm that FIPS 140
 * approves. Guesses cost an attacker with graphics cards far less than with the other hashers.
 */

import { pbkdf2 } from 'node:crypto';
import { checkInteger, checkOptions } from '../keys/check-options.ts';
import type { RecognizingSecretHasher } from './migrating-secret-hasher.ts';
import {
  decodePbkdf2,
  encodePbkdf2,
  PBKDF2_ITERATIONS_FLOOR,
  PBKDF2_ITERATIONS_MAX,
  type Pbkdf2Hash,
} from './pbkdf2-parameters.ts';
import { derived, SaltedHasher, type Algorithm } from './salted-hasher.ts';
import { waitingLineOptions, type WaitingLineOptions } from './waiting-line.ts';

export interface Pbkdf2Options extends WaitingLineOptions {
  /** Iterations. Default and minimum: 600,000. At most 10,000,000. */
  readonly iterations?: number;
}

export class Pbkdf2SecretHasher extends SaltedHasher implements RecognizingSecretHasher {
  /** Throws a `RangeError` for iterations outside the limits, a `TypeError` for unknown options. */
  constructor(options: Pbkdf2Options = {}) {
    checkOptions(options, ['iterations', ...waitingLineOptions]);
    const { iterations: wanted = PBKDF2_ITERATIONS_FLOOR } = options;
    checkInteger('iterations', wanted, PBKDF2_ITERATIONS_FLOOR, PBKDF2_ITERATIONS_MAX);
    const algorithm: Algorithm<Pick<Pbkdf2Hash, 'digest' | 'iterations'>> = {
      prefix: '$pbkdf2-',
      costs: { digest: 'sha256', iterations: wanted },
      work: ({ iterations }) => iterations,
      costsOf: ({ iterations }) => ({ digest: 'sha256', iterations }),
      isOutdated: ({ digest }) => digest === 'sha1',
      encode: encodePbkdf2,
      decode: decodePbkdf2,
      derive: (password, salt, { digest, iterations }, bytes) =>
        derived((done) => pbkdf2(password, salt, iterations, bytes, digest, done)),
    };
    super(algorithm, options);
  }
}
