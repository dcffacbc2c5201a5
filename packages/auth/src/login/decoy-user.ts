/**
 * A decoy for logins with an unknown name: a user record like any other, with the hash of a random password, made by
 * the same hasher. So an unknown name takes as long as a wrong password.
 */
import type { SecretHasher } from '@htkv/crypto';

import { hex } from '../base/identifier.ts';
import type { CheckedOptions } from '../options/auth-options.ts';
import { encodeUser } from '../records/user-record.ts';

const DECOY_ID = 'usr-0000000000000000';

export class DecoyUser {
  readonly #hasher: SecretHasher;
  readonly #options: CheckedOptions;
  #bytes: Promise<Uint8Array> | undefined;

  constructor(hasher: SecretHasher, options: CheckedOptions) {
    this.#hasher = hasher;
    this.#options = options;
  }

  /**
   * The encoded record, to be decoded for each login as a user's record is. It is made on the first call, for which
   * every login waits, with a known name or not.
   */
  async bytes(): Promise<Uint8Array> {
    this.#bytes ??= this.#make();
    try {
      return await this.#bytes;
    } catch (error) {
      this.#bytes = undefined;
      throw error;
    }
  }

  async #make(): Promise<Uint8Array> {
    const { randomBytes, passwordForm, now } = this.#options;
    // The random password is hex text, because some hashers refuse zero bytes.
    const passwordHash = await this.#hasher.hash(hex(randomBytes(32)));
    return encodeUser({
      userId: DECOY_ID,
      username: 'nobody',
      passwordHash,
      passwordForm,
      createdAt: now(),
      lastLogin: now(),
    });
  }
}
