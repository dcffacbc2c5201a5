/** The keys whose values a job could not read. It goes on with the others, and reports these at its end. */
import { errorCode } from '@htkv/state';

import { tieringFailure, type TieringCode } from '../base/failure.ts';

/** Codes of errors that say that values are lost. */
const DAMAGES: ReadonlySet<string | undefined> = new Set(['TIERING_OBJECT_MISSING', 'TIERING_CORRUPT']);
const KEYS_MAX = 10_000;

export function isDamage(error: unknown): boolean {
  return DAMAGES.has(errorCode(error));
}

export class LostKeys {
  readonly #keys: Uint8Array[] = [];
  #count = 0;
  #cause: Error | undefined;

  /** `cause` is an error for which {@link isDamage} is true. */
  add(key: Uint8Array, cause: Error): void {
    this.#cause ??= cause;
    this.#count += 1;
    if (this.#keys.length < KEYS_MAX) this.#keys.push(key);
  }

  /** Throws an error with the code of the first damage, if there was one; see {@link withKeys}. */
  requireNone(): void {
    const cause = this.#cause;
    if (cause === undefined) return;
    const message = `${this.#count} values could not be read, and all others were; the first: ${cause.message}`;
    throw withKeys(tieringFailure(errorCode(cause) as TieringCode, message, cause), this.#keys);
  }
}

/** Adds the first `keys` to an error. They are not enumerable, so that a logged error does not show them. */
export function withKeys(error: Error, keys: readonly Uint8Array[]): Error {
  return Object.defineProperty(error, 'keys', { value: keys.slice(0, KEYS_MAX), configurable: true });
}
