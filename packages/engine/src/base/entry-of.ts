/** Makes the entries that readers get from stored records. */
import { valueOutside, type Entry } from '@htkv/state';
import type { EntryHead } from '@htkv/storage';

/** Throws `STORAGE_VALUE_OUTSIDE` if the value lies outside of the store. */
export function entryOf(head: EntryHead, value: Uint8Array): Entry {
  const { version, timestamp, expiresAt } = head;
  valueOf(head, value);
  return expiresAt === undefined ? { value, version, timestamp } : { value, version, timestamp, expiresAt };
}

/** As {@link entryOf}; of a value that lies outside of the store, its place. */
export function heldEntryOf(head: EntryHead, value: Uint8Array): Entry {
  const { outside, version, timestamp, expiresAt } = head;
  if (outside !== true) return entryOf(head, value);
  const entry = { value, version, timestamp, outside };
  return expiresAt === undefined ? entry : { ...entry, expiresAt };
}

/** The value of an entry. Throws as {@link entryOf} does. */
export function valueOf({ outside }: EntryHead, value: Uint8Array): Uint8Array {
  if (outside === true) throw valueOutside();
  return value;
}
