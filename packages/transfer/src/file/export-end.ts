/**
 * Marks the first and the last entry of an export, so that an import can tell if the file is truncated. The marks are
 * members of entries, so that other programs find nothing but entries in the file.
 */
import { counterEntry } from '../counter/version-counter.ts';
import type { TransferEntry } from '../base/transfer-entry.ts';

export interface EndOptions {
  /** How many entries an earlier run has written, if it has not written the last. */
  readonly unended?: number | undefined;
  /** A longer value is not kept in memory while the next one is read. Default: no limit. */
  readonly heldBytesMax?: number;
}

/**
 * Gives the first entry `endOfExport: false` and the last the number of entries; an only entry needs neither. If the last is already
 * written, an entry that an import leaves out follows it.
 */
export async function* withEnd(
  entries: AsyncIterable<TransferEntry>,
  { unended = 0, heldBytesMax = Infinity }: EndOptions,
): AsyncGenerator<TransferEntry, void, undefined> {
  let count = unended;
  let held: TransferEntry | undefined;
  const beforeOthers = (entry: TransferEntry): TransferEntry => {
    count += 1;
    return count > 1 ? entry : { ...entry, endOfExport: false };
  };
  try {
    for await (const entry of entries) {
      if (held !== undefined) yield beforeOthers(held);
      held = entry.value.length <= heldBytesMax ? entry : undefined;
      if (held === undefined) yield beforeOthers(entry);
    }
  } catch (error) {
    if (held !== undefined) yield beforeOthers(held);
    throw error;
  }
  if (count > 0) yield { ...(held ?? counterEntry(1)), endOfExport: count + 1 };
  else if (held !== undefined) yield held;
}
