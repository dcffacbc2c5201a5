/** The error of a tier over a damaged store. */
import { CodedError } from '@htkv/state';

export function storeUncertain(): CodedError {
  return new CodedError(
    'STORAGE_READ_ONLY',
    'the store has lost writes of unknown keys, so its cold tier is read-only',
  );
}
