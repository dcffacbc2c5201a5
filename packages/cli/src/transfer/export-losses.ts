/** What an export could not read, and what it makes of that at its end. */
import { CodedError, type SkippedKeys } from '@htkv/engine';
import { isLostValue } from '@htkv/tiering/internal';
import { LostValues } from '@htkv/transfer/internal';

import { reportedCode } from '../terminal/failure.ts';

const HINT = 'use --skip-damaged to accept an incomplete export';
const OWNER_EPOCH = /^auth\/apikey_by_user\/usr-\w+$/;
const OWNER_LIST = /^auth\/apikey_by_user\/usr-\w+\//;

export class ExportLosses extends LostValues {
  /** Keys of the hash index that the export has not come to. */
  missing = 0;
  uncertainUpToVersion: number | undefined;
  /** API keys that the export has made invalid. */
  apiKeysEnded = 0;
  #hasLostRevocation = false;

  constructor() {
    super(isLostValue);
  }

  override add(key: Uint8Array, cause: Error): void {
    this.#hasLostRevocation ||= OWNER_EPOCH.test(textOf(key));
    super.add(key, cause);
  }

  /**
   * Whether to leave out `key`, without which an API key is invalid, because its revocation may be lost. The record that
   * revokes all keys of a user comes just before that user's list.
   */
  endsApiKey(key: Uint8Array): boolean {
    const isInDoubt = this.#hasLostRevocation || this.missing > 0 || this.uncertainUpToVersion !== undefined;
    if (!isInDoubt || !OWNER_LIST.test(textOf(key))) return false;
    this.apiKeysEnded += 1;
    return true;
  }

  /** Undefined if nothing is lost. */
  get skipped(): SkippedKeys | undefined {
    const { keys, count, missing, uncertainUpToVersion } = this;
    if (count + missing === 0 && uncertainUpToVersion === undefined) return undefined;
    return {
      keys: keys.map((key) => ({ key })),
      unnamed: missing + count - keys.length,
      uncertainUpToVersion,
    };
  }

  /** Throws an error with the lost `keys`, if there is any loss. */
  requireNone(): void {
    const { cause, keys, message, missing } = this;
    if (this.skipped === undefined) return;
    const reasons = [
      ...(cause === undefined ? [] : [`${message}; first error: ${cause.message}`]),
      ...(missing === 0 ? [] : [`the store is damaged: ${missing} of its keys could not be listed`]),
      ...(this.uncertainUpToVersion === undefined
        ? []
        : ['the store is damaged and has lost writes to unknown keys']),
    ];
    const code = cause === undefined ? 'STORAGE_CORRUPT' : reportedCode(cause);
    throw Object.assign(new CodedError(code, [...reasons, HINT].join('; '), { cause }), { keys });
  }
}

function textOf(key: Uint8Array): string {
  return Buffer.from(key).toString('latin1');
}
