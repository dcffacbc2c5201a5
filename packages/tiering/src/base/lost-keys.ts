/** The keys whose values a job could not read. It continues with the others, and reports these at its end. */
import { isDamage } from '@htkv/engine/internal';
import { CodedError, errorCode } from '@htkv/state';
import { keyText } from '@htkv/state/internal';

/** Codes of errors that say that values are lost. */
const DAMAGES: ReadonlySet<string | undefined> = new Set([
  'TIERING_OBJECT_MISSING',
  'TIERING_CORRUPT',
  'TIERING_ARCHIVED',
  'STORAGE_CORRUPT',
]);
/** How many keys an error names. */
export const KEYS_MAX = 10_000;

export function isLostValue(error: unknown): boolean {
  return DAMAGES.has(errorCode(error)) || isDamage(error);
}

export class UnreadableKeys {
  /** The keys by their texts, because several scans of a job may meet the same key. */
  readonly #keys = new Map<string, Uint8Array>();
  #cause: Error | undefined;
  /** Calls of {@link add} so far. */
  added = 0;

  /** `cause` is an error for which {@link isLostValue} is true. */
  add(key: Uint8Array, cause: Error): void {
    this.#cause ??= cause;
    this.added += 1;
    if (this.#keys.size < KEYS_MAX) this.#keys.set(keyText(key), key);
  }

  /** An error with the code of the first damage, and with `keys`; undefined if there was none. */
  get failure(): Error | undefined {
    const cause = this.#cause;
    if (cause === undefined) return undefined;
    const { size } = this.#keys;
    const count = size === KEYS_MAX ? `at least ${size}` : size;
    const message = `${count} values could not be read and were skipped; first error: ${cause.message}`;
    return withKeys(new CodedError(errorCode(cause)!, message, { cause }), [...this.#keys.values()]);
  }
}

/** Adds the first `keys` to an error. They are not enumerable, so that a logged error does not show them. */
export function withKeys(error: Error, keys: readonly Uint8Array[]): Error {
  return Object.defineProperty(error, 'keys', { value: keys.slice(0, KEYS_MAX), configurable: true });
}
