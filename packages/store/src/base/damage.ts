/** Damaged keys. Such a key is listed but cannot be read, and only a write without a condition replaces it. */
import { errorCode, type CodedError, type SingleCommand } from '@htkv/state';
import { hasCondition } from '@htkv/state/internal';

import { isPromise, type Awaitable } from './awaitable.ts';

/**
 * Whether the record of a key has wrong bytes, or bytes that the device does not return. The error may have come over a socket, and
 * so without its cause: every failed read counts. Storage's `isDamage` has the cause, and takes only a bad sector.
 */
export function isUnreadableKey(error: unknown): error is Error {
  const code = errorCode(error);
  if (code !== 'STORAGE_IO') return code === 'STORAGE_CORRUPT';
  return (error as Partial<CodedError>).details?.['operation'] === 'read';
}

/** The result of `call`, or that of `fallback` if it meets a damaged key. No promise unless one of them returns one. */
export function catchDamage<Result, Other>(
  call: () => Awaitable<Result>,
  fallback: (damage: Error) => Awaitable<Other>,
): Awaitable<Result | Other> {
  const recover = (error: unknown): Awaitable<Other> => {
    if (!isUnreadableKey(error)) throw error;
    return fallback(error);
  };
  try {
    const result = call();
    return isPromise(result) ? result.then(undefined, recover) : result;
  } catch (error) {
    return recover(error);
  }
}

/** Whether the outcome of a command depends on what its key has, so that it fails for a damaged one. */
export function mayBeRefused(command: SingleCommand): boolean {
  return command.version !== undefined || hasCondition(command);
}
