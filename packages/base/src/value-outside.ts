/** The error for a read that needs an offloaded value, of which the store has only the tier pointer. */
import { CodedError } from './coded-error.ts';

export function valueOutside(): CodedError<'STORAGE_VALUE_OUTSIDE'> {
  return new CodedError(
    'STORAGE_VALUE_OUTSIDE',
    'the value of this key is offloaded to object storage; ' +
      'read it through the cold tier, not directly from the engine',
  );
}
