/** The error of decoding a command. */

import { CodedError } from '@htkv/base';

/**
 * The error for bytes that do not match the format at `offset`, counted from the start of the encoded command.
 * `expected` and `found` must not contain anything of a key or a value.
 */
export function malformed(
  offset: number,
  expected: string,
  found: string,
): CodedError<'STATE_MALFORMED_COMMAND'> {
  const message = `malformed command at offset ${offset}: expected ${expected}, found ${found}; the data is damaged, or was written by a newer version`;
  return new CodedError('STATE_MALFORMED_COMMAND', message, { details: { offset, expected, found } });
}
