/**
 * Argon2id for passwords, the recommended hasher.
 *
 * The default costs are the lowest that current recommendations allow, so that a hash is fast everywhere, even if the
 * runtime has no Argon2 of its own. `docs/crypto.md` has the figures and says when to raise them.
 */

import { randomFillSync } from 'node:crypto';
import { checkInteger, checkOptions } from '../keys/check-options.ts';
import { equalConstantTime } from '../keys/equal-constant-time.ts';
import type { Peppers } from '../keys/key-set.ts';
import { secretBytes } from '../keys/secret-bytes.ts';
import { argon2Engine } from './argon2-engine.ts';
import {
  type Argon2Costs,
  type Argon2Hash,
  argon2Work,
  checkArgon2Costs,
  decodeArgon2,
  encodeArgon2,
  MEMORY_KIB_MAX,
} from './argon2-parameters.ts';
import type { RecognizingSecretHasher } from './migrating-secret-hasher.ts';
import { Pepper } from './pepper.ts';
import { WaitingLine, type WaitingLineOptions, waitingLineOptions } from './waiting-line.ts';

export interface Argon2Options extends WaitingLineOptions {
  /**
   * Memory of a hash in KiB. Default: 19,456 (19 MiB), which is also the minimum with 2 passes. With 1, 3, 4, 5 passes
   * the minimum is 47,104, 12,288, 9,216, 7,168.
   */
  readonly memoryKiB?: number;
  /** Passes over the memory. Default 2. At most 64, and at most 4 GiB in total with the memory. */
  readonly passes?: number;
  /** Lanes. They change the result, but do not make it faster here. Default 1, at most 255. */
  readonly lanes?: number;
  /**
   * The most memory that a hash may take, new or stored, in KiB. Default 1,048,576 (1 GiB), at most twice that, which
   * the first recommendation of RFC 9106 needs.
   */
  readonly memoryKiBMax?: number;
  /**
   * A key of 32 bytes that is stored apart from the hashes, or a set of keys of which one is used for new
   * hashes. Default: none.
   */
  readonly pepper?: Uint8Array | Peppers;
}

const optionNames = ['memoryKiB', 'passes', 'lanes', 'memoryKiBMax', 'pepper', ...waitingLineOptions];
const saltBytes = 16;
const tagBytes = 32;

export class Argon2SecretHasher implements RecognizingSecretHasher {
  readonly #costs: Argon2Costs;
  readonly #memoryKiBMax: number;
  readonly #pepper: Pepper;
  readonly #queue: WaitingLine;

  /** Throws a `RangeError` for costs outside the limits, a `TypeError` for unknown options. */
  constructor(options: Argon2Options = {}) {
    const { memoryKiBMax = MEMORY_KIB_MAX } = options;
    checkOptions(options, optionNames);
    this.#memoryKiBMax = checkInteger('memoryKiBMax', memoryKiBMax, MEMORY_KIB_MAX, 2 * MEMORY_KIB_MAX);
    this.#costs = checkArgon2Costs(options, memoryKiBMax);
    this.#pepper = new Pepper(options.pepper);
    this.#queue = new WaitingLine(options);
  }

  async hash(secret: string | Uint8Array, replaced?: string): Promise<string> {
    const bytes = secretBytes(secret);
    const salt = randomFillSync(new Uint8Array(saltBytes));
    const parameters = { ...this.#costsToReplace(replaced), keyId: this.#pepper.writingKeyId, salt };
    return encodeArgon2({ ...parameters, tag: await this.#compute(bytes, parameters, tagBytes) });
  }

  async verify(secret: string | Uint8Array, hash: string): Promise<boolean> {
    const stored = decodeArgon2(hash, this.#memoryKiBMax);
    this.#pepper.check(stored.keyId);
    const tag = await this.#compute(secretBytes(secret), stored, stored.tag.byteLength);
    return equalConstantTime(tag, stored.tag);
  }

  needsRehash(hash: string): boolean {
    try {
      const stored = decodeArgon2(hash, this.#memoryKiBMax);
      return (
        argon2Work(stored) < argon2Work(this.#costs) ||
        stored.salt.byteLength < saltBytes ||
        stored.tag.byteLength < tagBytes ||
        stored.keyId !== this.#pepper.writingKeyId
      );
    } catch {
      return true;
    }
  }

  /** Whether `hash` begins like one of Argon2id. */
  recognizes(hash: string): boolean {
    return hash.startsWith('$argon2id$');
  }

  /** The costs of a new hash: those of the hash that it replaces, if these are higher. */
  #costsToReplace(replaced: string | undefined): Argon2Costs {
    if (replaced === undefined || !this.recognizes(replaced)) return this.#costs;
    const { memoryKiB, passes, lanes } = decodeArgon2(replaced, this.#memoryKiBMax);
    const costs = { memoryKiB, passes, lanes };
    return argon2Work(costs) > argon2Work(this.#costs) ? costs : this.#costs;
  }

  /** Takes ownership of `secret`, and clears it. */
  async #compute(
    secret: Uint8Array,
    { memoryKiB, passes, lanes, keyId, salt }: Omit<Argon2Hash, 'tag'>,
    bytes: number,
  ): Promise<Uint8Array> {
    const password = this.#pepper.apply(secret, keyId);
    try {
      return await this.#queue.run(async () => {
        const engine = await argon2Engine();
        return await engine({ type: 'argon2id', password, salt, memoryKiB, passes, lanes, tagBytes: bytes });
      });
    } finally {
      password.fill(0);
    }
  }
}
