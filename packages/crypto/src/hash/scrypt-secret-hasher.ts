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
