/**
 * How the records that packages store can change. Their first form has no version, so every later one begins with a
 * mark that no record of the first form begins with, and a byte with its number. The mark is no valid UTF-8.
 */
import { CodedError } from '@htkv/base';

/** 0xff and `HTKV`. */
const MARK = [0xff, 0x48, 0x54, 0x4b, 0x56] as const;

/** Returns `record` if it has the first form; else throws `STATE_RECORD_UNSUPPORTED`, which names it as `what`. */
export function firstForm(record: Uint8Array, what: string): Uint8Array {
  if (MARK.some((byte, index) => record[index] !== byte)) return record;
  const form = record[MARK.length] ?? 0;
  throw new CodedError(
    'STATE_RECORD_UNSUPPORTED',
    `expected ${what} in form 1, found form ${form}, which a newer version has written`,
    { details: { record: what, form } },
  );
}
