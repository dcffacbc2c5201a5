/**
 * scrypt for passwords (RFC 7914), with the runtime's own implementation and threads, for users who want a password
 * hash from a reviewed library on every supported runtime.
 */

import { scrypt } from 'node:crypto';
import { checkOptions } from '../keys/check-options.ts';
import type { Peppers } from '../keys/key-set.ts';
import type { RecognizingSecretHasher } from './migrating-secret-hasher.ts';
import { derived, SaltedHasher, type Algorithm } from './salted-hasher.ts';
import {
  checkScryptCosts,
  decodeScrypt,
  encodeScrypt,
  scryptWork,
  type ScryptCosts,
} from './scrypt-parameters.ts';
import { waitingLineOptions, type WaitingLineOptions } from './waiting-line.ts';

export interface ScryptOptions extends WaitingLineOptions {
  /** Base-2 logarithm of N. From 13 to 20, default 17; a hash fills 128 * blockSize * N bytes. */
  readonly costLog2?: number;
  /** The scrypt parameter r, from 8 to 32. Default: 8. */
  readonly blockSize?: number;
  /**
   * The scrypt parameter p. The default and minimum is 1. For a `costLog2` of 16, 15, 14 or 13, it is 2, 3, 5
   * or 10 respectively, which gives equivalent strength.
   */
  readonly parallelization?: number;
  /** A 32-byte secret that is stored separately from the hashes, or a key set for rotation. Default: none. */
  readonly pepper?: Uint8Array | Peppers;
}

/** The runtime's default is 32 MiB; the parameters are already bounded. */
const memoryBytesMax = 2 ** 31;

export class ScryptSecretHasher extends SaltedHasher implements RecognizingSecretHasher {
  /** Throws a `RangeError` for costs outside the limits, a `TypeError` for unknown options. */
  constructor(options: ScryptOptions = {}) {
    checkOptions(options, ['costLog2', 'blockSize', 'parallelization', 'pepper', ...waitingLineOptions]);
    const algorithm: Algorithm<ScryptCosts> = {
      prefix: '$scrypt$',
      costs: checkScryptCosts(options),
      work: scryptWork,
      costsOf: ({ costLog2, blockSize, parallelization }) => ({ costLog2, blockSize, parallelization }),
      encode: encodeScrypt,
      decode: decodeScrypt,
      derive: (password, salt, { costLog2, blockSize, parallelization }, bytes) => {
        const costs = { N: 2 ** costLog2, r: blockSize, p: parallelization, maxmem: memoryBytesMax };
        return derived((done) => scrypt(password, salt, bytes, costs, done));
      },
    };
    super(algorithm, options, options.pepper);
  }
}
