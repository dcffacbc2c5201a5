/** Reads the current entries of the keys of a write. */
import type { Awaitable } from '@htkv/engine';
import { keyText } from '@htkv/state';

/**
 * The entries by the texts of their keys. Returns no promise if the store does not. A caller that then commits without awaiting cannot be refused by another writer of
 * its thread, so writes of one key share a sync, in the order of their calls.
 */
export function readEntries<Entry>(
  store: { getEntry(key: Uint8Array): Awaitable<Entry | undefined> },
  keys: readonly Uint8Array[],
): Awaitable<ReadonlyMap<string, Entry | undefined>> {
  const entries = new Map<string, Entry | undefined>();
  const readFrom = (first: number): Awaitable<typeof entries> => {
    for (let index = first; index < keys.length; index += 1) {
      const name = keyText(keys[index]!);
      if (entries.has(name)) continue;
      const found = store.getEntry(keys[index]!);
      if (found instanceof Promise) {
        return found.then((entry) => {
          entries.set(name, entry);
          return readFrom(index + 1);
        });
      }
      entries.set(name, found);
    }
    return entries;
  };
  return readFrom(0);
}
