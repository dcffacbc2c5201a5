/**
 * bcrypt for passwords, for existing hashes and for users who need bcrypt.
 *
 * bcrypt uses 72 bytes, and repeats its input as a string that ends with NUL. A new hash is only made of
 * input that fits: with a NUL inside, `a` and `a NUL a` would have the same hash. Other programs made hashes
 * of the first 72 bytes of longer passwords, so these are verified as they were made. The computation runs on
 * a worker thread. The format of a hash, `$2b$cost$salt+hash`, has no field for a pepper.
 */

import { randomFillSync } from 'node:crypto';
import { utf8 } from '@htkv/base';
import { encodeBase64 } from 'bcryptjs';
import { checkInteger, checkOptions } from '../keys/check-options.ts';
import { equalConstantTime } from '../keys/equal-constant-time.ts';
import { refused, SECRET_BYTES_MAX, secretBytes } from '../keys/secret-bytes.ts';
import { BCRYPT_COST_MAX, decodeBcrypt } from './bcrypt-parameters.ts';
import { computeOnThread } from './hash-threads.ts';
import type { RecognizingSecretHasher } from './migrating-secret-hasher.ts';
import { WaitingLine, type WaitingLineOptions, waitingLineOptions } from './waiting-line.ts';

export interface BcryptOptions extends WaitingLineOptions {
  /** Base-2 logarithm of the rounds. From 10 to 15, default 12; one more doubles the time. */
  readonly cost?: number;
}

/** Maximum length of a secret for a new hash, in bytes as UTF-8. */
export const BCRYPT_SECRET_BYTES_MAX = 72;

const costFloor = 10;
const saltBytes = 16;

export class BcryptSecretHasher implements RecognizingSecretHasher {
  readonly #cost: number;
  readonly #queue: WaitingLine;

  /** Throws a `RangeError` for costs outside the limits, a `TypeError` for unknown options. */
  constructor(options: BcryptOptions = {}) {
    checkOptions(options, ['cost', ...waitingLineOptions]);
    this.#cost = checkInteger('cost', options.cost ?? 12, costFloor, BCRYPT_COST_MAX);
    this.#queue = new WaitingLine(options);
  }

  /**
   * Rejects with `CRYPTO_SECRET_REFUSED` for more than 72 bytes, for a NUL, and for bytes that are not UTF-8.
   */
  async hash(secret: string | Uint8Array, replaced?: string): Promise<string> {
    const text = secretText(secret, BCRYPT_SECRET_BYTES_MAX);
    const salt = encodeBase64([...randomFillSync(new Uint8Array(saltBytes))], saltBytes);
    const costBefore = replaced !== undefined && this.recognizes(replaced) ? decodeBcrypt(replaced).cost : 0;
    return await this.#compute(text, `$2b$${Math.max(this.#cost, costBefore)}$${salt}`);
  }

  /** Rejects with `CRYPTO_SECRET_REFUSED` for a NUL, and for bytes that are not UTF-8. */
  async verify(secret: string | Uint8Array, hash: string): Promise<boolean> {
    const { settings } = decodeBcrypt(hash);
    const text = secretText(secret, SECRET_BYTES_MAX);
    return equalConstantTime(utf8(await this.#compute(text, settings)), utf8(hash));
  }

  needsRehash(hash: string): boolean {
    try {
      return decodeBcrypt(hash).cost < this.#cost;
    } catch {
      return true;
    }
  }

  /** Whether `hash` has a bcrypt prefix. */
  recognizes(hash: string): boolean {
    return /^\$2[aby]\$/.test(hash);
  }

  async #compute(password: string, salt: string): Promise<string> {
    return await this.#queue.run(
      async () => (await computeOnThread({ type: 'bcrypt', password, salt })) as string,
    );
  }
}

function secretText(secret: string | Uint8Array, bytesMax: number): string {
  const bytes = secretBytes(secret, bytesMax);
  try {
    if (bytes.includes(0)) throw refused('no NUL');
    if (typeof secret === 'string') return secret;
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch (error) {
    throw error instanceof TypeError ? refused('valid UTF-8') : error;
  } finally {
    bytes.fill(0);
  }
}
