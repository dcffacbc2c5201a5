/**
 * Numbers the entries of each collection and queue in an export, so that an import can tell if one is missing. The entries
 * themselves do not show that: an index may leave out documents, and a collection may have no index.
 */
import { managedFolderOf, PLAIN_VALUES_FOLDER } from '@htkv/store/internal';
import type { TransferEntry } from '@htkv/transfer/internal';

type Pair = readonly [key: Uint8Array, entry: Omit<TransferEntry, 'key'>];

/** The `cut` folders get no total. `lastMember` is the last entry of any folder that an earlier run has written. */
export async function* withOrdinals(
  entries: AsyncIterable<Pair>,
  cut: readonly string[],
  lastMember: TransferEntry | undefined,
): AsyncGenerator<Pair, void, undefined> {
  let folder = lastMember && managedFolderOf(lastMember.key);
  // Undefined in a folder that is not numbered.
  let ordinal = lastMember?.ordinal;
  // It may be the last of its folder. If only a foreign key comes between, a later total replaces its own.
  let held: Pair | undefined;
  const asLast = ([key, entry]: Pair): Pair => [
    key,
    cut.includes(folder!) ? entry : { ...entry, total: entry.ordinal },
  ];
  try {
    for await (const [key, entry] of entries) {
      const own = managedFolderOf(key);
      if (held !== undefined) yield own === folder ? held : asLast(held);
      held = undefined;
      if (own !== undefined && own !== folder)
        [folder, ordinal] = [own, own === PLAIN_VALUES_FOLDER ? undefined : 0];
      if (own === undefined || ordinal === undefined) yield [key, entry];
      else held = [key, { ...entry, ordinal: (ordinal += 1) }];
    }
  } catch (error) {
    if (held !== undefined) yield held;
    throw error;
  }
  if (held !== undefined) yield asLast(held);
}
