/**
 * Versioning of the values that packages store under system keys. Form 1 has no version number, so every
 * later form begins with a marker that no value of form 1 begins with, followed by its number in one byte.
 * The marker is not valid UTF-8.
 */
import { CodedError } from '@htkv/base';

/** 0xff and `HTKV`. */
const MARK = [0xff, 0x48, 0x54, 0x4b, 0x56] as const;

/**
 * Returns `record` if it is in format 1. Otherwise throws `STATE_RECORD_UNSUPPORTED`, with `what` describing
 * the record in the message.
 */
export function firstForm(record: Uint8Array, what: string): Uint8Array {
  if (MARK.some((byte, index) => record[index] !== byte)) return record;
  const form = record[MARK.length] ?? 0;
  throw new CodedError(
    'STATE_RECORD_UNSUPPORTED',
    `${what} was written by a newer version, in format ${form}; upgrade to read it`,
    { details: { record: what, form } },
  );
}
