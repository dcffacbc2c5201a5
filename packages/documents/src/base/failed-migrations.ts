/** A document that fails to migrate must not affect the others: queries and index builds skip it, with a warning. */
import { CodedError, errorCode } from '@htkv/state';
import { keyText } from '@htkv/state/internal';

/** Each collection warns of this many documents per interval. */
const WARNINGS_MAX = 10;
const INTERVAL_MS = 600_000;

/** These errors may be the application's own, so no code identifies them. */
export const migrationFailures: WeakSet<object> = new WeakSet();

export function isMigrationFailure(error: unknown): error is Error {
  return migrationFailures.has(error as object);
}

export class SkipWarnings {
  readonly #prefix: Uint8Array;
  readonly #decodeKey: (key: Uint8Array) => unknown;
  readonly #reported = new Set<string>();
  #since = 0;

  constructor(prefix: Uint8Array, decodeKey: (key: Uint8Array) => unknown) {
    this.#prefix = prefix;
    this.#decodeKey = decodeKey;
  }

  /** Keys may be secret, so the warning has the key as a hidden property, as errors do. */
  report(key: Uint8Array, cause: unknown): void {
    if (performance.now() - this.#since >= INTERVAL_MS) this.#reported.clear();
    if (this.#reported.size === WARNINGS_MAX || this.#reported.has(keyText(key))) return;
    if (this.#reported.size === 0) this.#since = performance.now();
    this.#reported.add(keyText(key));
    const reason = (cause as Partial<Error> | undefined)?.message ?? 'unknown reason';
    const documents = new TextDecoder().decode(this.#prefix);
    const message =
      (errorCode(cause) === 'DOCUMENTS_NOT_UNIQUE'
        ? `an index omits a document in ${documents} that is a duplicate after its migration `
        : `queries skip a document in ${documents} that failed to migrate `) +
      `(${reason}). Call verify() to find its key, then correct or delete it`;
    const warning = new CodedError('HTKV_DOCUMENT_SKIPPED', message, { cause });
    warning.name = 'Warning';
    process.emitWarning(Object.defineProperty(warning, 'key', { value: this.#decodeKey(key) }));
  }
}
