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
const USE_TRANSACTION = 'write through tx, as in tx.put(...) or collection.in(tx).put(...)';

/** Each of `attempts` attempts met a change to what it had read. Nothing was done. */
export function tooManyConflicts(attempts: number): CodedError {
  return new CodedError(
    'ENGINE_CONFLICT',
    `not committed: the data that was read changed during each of ${attempts} attempts; retry later or read fewer keys. ` +
      `If a transaction function writes outside its transaction, ${USE_TRANSACTION}`,
    { details: { attempts } },
  );
}

/** Bounds a loop that repeats after conflicts: returns the next number, or throws `ENGINE_CONFLICT` after the last. */
export function nextAttempt(attempt: number): number {
  if (attempt >= ATTEMPTS_MAX) throw tooManyConflicts(attempt);
  return attempt + 1;
}

/** The function of a transaction has changed what it had read, outside the transaction. Only those writes were applied. */
export function selfConflict(attempts: number): CodedError {
  return new CodedError(
    'ENGINE_CONFLICT',
    `not committed: the function conflicts with its own write outside the transaction; ${USE_TRANSACTION}. ` +
      `It ran ${attempts} times, and its outside writes were not rolled back`,
    { details: { attempts, outsideWrite: true } },
  );
}

/** Whether `error` is a conflict that more attempts may resolve. */
export function isContention(error: unknown): boolean {
  return (
    errorCode(error) === 'ENGINE_CONFLICT' &&
    (error as Partial<CodedError>).details?.['outsideWrite'] !== true
  );
}
