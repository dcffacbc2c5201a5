/** The operating errors that every store shares. */
import { CodedError, errorCode } from '@htkv/state';

/** The transaction has ended. Nothing was done. */
export function transactionEnded(): CodedError {
  return new CodedError(
    'ENGINE_TRANSACTION_ENDED',
    'the transaction has ended; await every call on it before its callback returns',
  );
}

/** The store cannot do what was asked for; `supports` of a store says what it can do. Nothing was done. */
export function unsupported(what: string): CodedError {
  return new CodedError('ENGINE_UNSUPPORTED', `this store does not support ${what}`);
}

/** Far more conflicts than other writers can cause, as each conflict means that one of them has succeeded. */
const ATTEMPTS_MAX = 1_000;

/** Each of `attempts` attempts met a change to what it had read. Nothing was done. */
export function tooManyConflicts(attempts: number): CodedError {
  return new CodedError(
    'ENGINE_CONFLICT',
    `not committed: the data that was read changed during each of ${attempts} attempts; retry later or read fewer keys. ` +
      'If a transaction function changes what it has read outside its transaction, write through tx instead',
    { details: { attempts } },
  );
}

/** Bounds a loop that repeats after conflicts: returns the next number, or throws `ENGINE_CONFLICT` after the last. */
export function nextAttempt(attempt: number): number {
  if (attempt >= ATTEMPTS_MAX) throw tooManyConflicts(attempt);
  return attempt + 1;
}

const LOSSES: ReadonlySet<unknown> = new Set([
  'ENGINE_SNAPSHOT_LOST',
  'ENGINE_SNAPSHOT_DISPOSED',
  'STORAGE_SNAPSHOT_REVOKED',
]);

export function stateLost(cause?: unknown): CodedError {
  return new CodedError(
    'ENGINE_SNAPSHOT_LOST',
    'the snapshot from which this read was taking its results is no longer available; start the read again, ' +
      'or read in pages: page() continues from its cursor, and a range from its last key with gt',
    cause === undefined ? {} : { cause },
  );
}

/** Whether a read of a held state has failed only because that state is gone. */
export function isStateLost(error: unknown): boolean {
  return LOSSES.has(errorCode(error));
}
