/**
 * Argon2id for passwords, the recommended hasher.
 *
 * The default costs are the lowest that current recommendations allow, so that a hash is fast everywhere, even if the
 * runtime has no Argon2 of its own. `docs/reference/crypto.md` says when to raise them.
 */

import { checkInteger, checkOptions } from '../keys/check-options.ts';
import type { Peppers } from '../keys/key-set.ts';
import { argon2Engine } from './argon2-engine.ts';
import {
  argon2Work,
  checkArgon2Costs,
  decodeArgon2,
  encodeArgon2,
  MEMORY_KIB_MAX,
  type Argon2Costs,
} from './argon2-parameters.ts';
import type { RecognizingSecretHasher } from './migrating-secret-hasher.ts';
import { SaltedHasher, type Algorithm } from './salted-hasher.ts';
import { waitingLineOptions, type WaitingLineOptions } from './waiting-line.ts';

export interface Argon2Options extends WaitingLineOptions {
  /**
   * Memory of a hash in KiB. Default: 19,456 (19 MiB), which is also the minimum with 2 passes. With 1, 3, 4, 5 passes
   * the minimum is 47,104, 12,288, 9,216, 7,168.
   */
  readonly memoryKiB?: number;
  /**
   * The number of passes over the memory. At most 64, and passes times memory must not exceed 4 GiB.
   * Default: 2.
   */
  readonly passes?: number;
  /** Lanes. They change the result, but do not make it faster here. Default 1, at most 255. */
  readonly lanes?: number;
  /**
   * The memory limit for new and stored hashes, in KiB. It can be raised to 2 GiB, which the first
   * recommendation of RFC 9106 requires. Default: 1,048,576 (1 GiB).
   */
  readonly memoryKiBMax?: number;
  /** A 32-byte secret that is stored separately from the hashes, or a key set for rotation. Default: none. */
  readonly pepper?: Uint8Array | Peppers;
}

const optionNames = ['memoryKiB', 'passes', 'lanes', 'memoryKiBMax', 'pepper', ...waitingLineOptions];

export class Argon2SecretHasher extends SaltedHasher implements RecognizingSecretHasher {
  /** Throws a `RangeError` for costs outside the limits, a `TypeError` for unknown options. */
  constructor(options: Argon2Options = {}) {
    const { memoryKiBMax = MEMORY_KIB_MAX } = options;
    checkOptions(options, optionNames);
    checkInteger('memoryKiBMax', memoryKiBMax, MEMORY_KIB_MAX, 2 * MEMORY_KIB_MAX);
    const algorithm: Algorithm<Argon2Costs> = {
      prefix: '$argon2id$',
      costs: checkArgon2Costs(options, memoryKiBMax),
      work: argon2Work,
      costsOf: ({ memoryKiB, passes, lanes }) => ({ memoryKiB, passes, lanes }),
      encode: encodeArgon2,
      decode: (hash) => decodeArgon2(hash, memoryKiBMax),
      derive: async (password, salt, { memoryKiB, passes, lanes }, tagBytes) => {
        const engine = await argon2Engine();
        return await engine({ type: 'argon2id', password, salt, memoryKiB, passes, lanes, tagBytes });
      },
    };
    super(algorithm, options, options.pepper);
  }
}
