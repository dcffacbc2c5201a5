/** The operating errors that every store shares. */
import { CodedError } from '@htkv/state';

/** The transaction has ended. Nothing was done. */
export function transactionEnded(): CodedError {
  return new CodedError('ENGINE_TRANSACTION_ENDED', 'the transaction has ended');
}

/** The store cannot do what was asked for; `supports` of a store says what it can do. Nothing was done. */
export function unsupported(what: string): CodedError {
  return new CodedError('ENGINE_UNSUPPORTED', `this store does not support ${what}`);
}

/** Each of `attempts` attempts met a change by another writer. Nothing was done. */
export function tooManyConflicts(attempts: number): CodedError {
  return new CodedError(
    'ENGINE_CONFLICT',
    `not committed: each of ${attempts} attempts met a change by others`,
    {
      details: { attempts },
    },
  );
}
