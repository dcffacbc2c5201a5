/** The errors of this package. No message contains a name, a password, a token or any part of one. */
import { CodedError } from '@htkv/engine';

/** The master key is not the one that the store was written with. Nothing was written. */
export function wrongMasterKey(cause: unknown): CodedError {
  return new CodedError(
    'AUTH_MASTER_KEY_WRONG',
    'wrong master key: the users in this store were written with a different key',
    { cause },
  );
}

/** Another user has the name. Nothing was written. */
export function usernameTaken(): CodedError {
  return new CodedError('AUTH_USERNAME_TAKEN', 'the username is already taken');
}

/** There is no user with that id. Nothing was written. */
export function userNotFound(): CodedError {
  return new CodedError('AUTH_USER_NOT_FOUND', 'no user has this id');
}

/** There is no API key with that id. Nothing was written. */
export function apiKeyNotFound(): CodedError {
  return new CodedError('AUTH_API_KEY_NOT_FOUND', 'no API key has this id');
}

/** A new token for this API key would be refused. Nothing was written. */
export function apiKeyExpired(): CodedError {
  return new CodedError(
    'AUTH_API_KEY_EXPIRED',
    'the API key has expired; extend its expiry before you rotate it, or create a new key',
  );
}

/** The policy or the check for known-bad passwords refused the password. Nothing was written. */
export function passwordRefused(expected: string): CodedError {
  return new CodedError('AUTH_PASSWORD_REFUSED', `the password is not allowed: ${expected}`, {
    details: { expected },
  });
}

/** Too many failed attempts under this name, whether or not a user has it. The password was not checked. */
export function throttled(retryAfterMs: number): CodedError {
  return new CodedError('AUTH_THROTTLED', `too many failed attempts: retry in ${retryAfterMs} ms`, {
    details: { retryAfterMs },
  });
}

/** Too many logins wait for others under the same names. Nothing was done. */
export function busy(waitingMax: number): CodedError {
  return new CodedError('AUTH_BUSY', `too many logins are waiting (limit: ${waitingMax}); retry later`, {
    details: { waitingMax },
  });
}

/**
 * The stored record is not one of this package, or was damaged or edited. `record` is the kind of record, not its
 * key.
 */
export function recordCorrupt(record: string, found: string, cause?: unknown): CodedError {
  return new CodedError(
    'AUTH_RECORD_CORRUPT',
    `the stored auth record for ${record} is corrupt (${found}); restore it from a backup`,
    {
      details: { record },
      cause,
    },
  );
}

/** A newer version wrote the record. */
export function recordUnsupported(record: string, version: number): CodedError {
  return new CodedError(
    'AUTH_RECORD_UNSUPPORTED',
    `the stored auth record for ${record} has unsupported format version ${version}; ` +
      'upgrade htkv to read it',
    { details: { record, version } },
  );
}

/** Every attempt to make a change met another change to the same records. Nothing was written. */
export function contended(attempts: number): CodedError {
  return new CodedError(
    'AUTH_CONTENDED',
    `the change failed after ${attempts} consecutive conflicts; ` +
      'check that the store implements conditional writes correctly',
    {
      details: { attempts },
    },
  );
}

/** A `TypeError` with the code `VALIDATION_TYPE`. */
export function wrongType(message: string): TypeError {
  return Object.assign(new TypeError(message), { code: 'VALIDATION_TYPE' as const });
}

/** A `RangeError` with the code `VALIDATION_RANGE`. */
export function outOfRange(message: string): RangeError {
  return Object.assign(new RangeError(message), { code: 'VALIDATION_RANGE' as const });
}

/** The type of an argument, never its content. */
export function kindOf(received: unknown): string {
  if (received === undefined || received === null) return String(received);
  if (Array.isArray(received)) return 'an array';
  return typeof received === 'object' ? 'an object' : `a ${typeof received}`;
}
