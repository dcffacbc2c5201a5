/** Compares two records of a user or API key. It loads a CBOR decoder, so it is imported only when needed. */
import { isDeepStrictEqual } from 'node:util';
import { Decoder } from 'cbor-x';

const decoder = new Decoder({ useRecords: false, mapsAsObjects: true });

/** Whether they are equal, except for the time of the last use. */
export function isSameAccess(one: Uint8Array, other: Uint8Array): boolean {
  return isDeepStrictEqual(withoutLastUse(one), withoutLastUse(other));
}

function withoutLastUse(record: Uint8Array): unknown {
  try {
    return { ...(decoder.decode(record.slice()) as object), lastLogin: undefined, lastUsed: undefined };
  } catch {
    return record;
  }
}
