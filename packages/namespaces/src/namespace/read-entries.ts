/** Reads what the keys of a write have now. */
import type { Awaitable, Entry, KvStore } from '@htkv/engine';
import { keyText } from '@htkv/state';

/** By the text of each key. */
export type CurrentEntries = ReadonlyMap<string, Entry | undefined>;

/**
 * Returns no promise if the store does not. A caller that then commits without awaiting cannot be refused by another writer of
 * its thread, so writes of one key share a sync, in the order of their calls.
 */
export function readEntries(
  store: Pick<KvStore, 'getEntry'>,
  keys: readonly Uint8Array[],
): Awaitable<CurrentEntries> {
  const entries = new Map<string, Entry | undefined>();
  const readFrom = (first: number): Awaitable<CurrentEntries> => {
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
