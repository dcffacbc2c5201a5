/** The error of a tier over a damaged store. */
import { CodedError } from '@htkv/state';

export function storeUncertain(): CodedError {
  return new CodedError(
    'STORAGE_READ_ONLY',
    'the cold tier is read-only, because the store is damaged and has lost writes; ' +
      'restore the store from a backup, or salvage it',
  );
}
