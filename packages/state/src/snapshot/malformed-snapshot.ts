/** The errors of reading a snapshot: malformed bytes, or an unsupported format. */

import { CodedError } from '@htkv/base';

/**
 * The error for bytes that do not match the format at `offset`, counted from the start of the snapshot. `expected`
 * and `found` must not contain anything of a key or a value.
 */
export function malformedSnapshot(
  offset: number,
  expected: string,
  found: string,
): CodedError<'STATE_MALFORMED_SNAPSHOT'> {
  const message =
    `malformed snapshot at offset ${offset}: expected ${expected}, found ${found}; ` +
    'the data is damaged, incomplete or not a snapshot, so use another copy';
  return new CodedError('STATE_MALFORMED_SNAPSHOT', message, { details: { offset, expected, found } });
}

/** The error for a valid header of a format or with features that this version does not support. */
export function unsupportedSnapshot(
  formatVersion: number,
  features: number,
): CodedError<'STATE_SNAPSHOT_UNSUPPORTED'> {
  const message =
    `unsupported snapshot format ${formatVersion} with feature bits 0x${features.toString(16)}; ` +
    'upgrade to read it';
  return new CodedError('STATE_SNAPSHOT_UNSUPPORTED', message, { details: { formatVersion, features } });
}
