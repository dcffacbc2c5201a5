/** Checks of options that several calls share. */
import { ArgumentTypeError } from '@htkv/state/internal';
import { shown } from '@htkv/store/internal';

/** Throws a `TypeError`, or the reason of an aborted signal. */
export function checkSignal(signal: AbortSignal | undefined): void {
  if (signal !== undefined && !(signal instanceof AbortSignal))
    throw new ArgumentTypeError(`signal must be an AbortSignal, received ${shown(signal)}`);
  signal?.throwIfAborted();
}

/** Throws a `TypeError`. */
export function checkBoolean(name: string, value: boolean | undefined): void {
  if (value !== undefined && typeof value !== 'boolean')
    throw new ArgumentTypeError(`${name} must be a boolean, received ${shown(value)}`);
}
