/** Makes the entries that readers get from stored records. */
import type { Entry } from '@htkv/state';
import { valueOutside } from '@htkv/state/internal';
import type { EntryHead } from '@htkv/storage/internal';

/** Throws `STORAGE_VALUE_OUTSIDE` if the value was offloaded to a tier. */
export function entryOf(header: EntryHead, value: Uint8Array): Entry {
  const { version, timestamp, expiresAt } = header;
  valueOf(header, value);
  return expiresAt === undefined ? { value, version, timestamp } : { value, version, timestamp, expiresAt };
}

/** The entry as it is stored locally: where the value was offloaded, with the tier's pointer and `outside`. */
export function localEntryOf(header: EntryHead, value: Uint8Array): Entry {
  const { outside, version, timestamp, expiresAt } = header;
  if (outside !== true) return entryOf(header, value);
  const entry = { value, version, timestamp, outside };
  return expiresAt === undefined ? entry : { ...entry, expiresAt };
}

/** The value of an entry. Throws `STORAGE_VALUE_OUTSIDE` if it was offloaded. */
export function valueOf({ outside }: EntryHead, value: Uint8Array): Uint8Array {
  if (outside === true) throw valueOutside();
  return value;
}
