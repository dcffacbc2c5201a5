/** Finds the lost values that an earlier run of an export has skipped, since its file has no trace of them. */
import type { RangeOptions } from '@htkv/engine';
import { unheld } from '@htkv/store/internal';
import type { EntrySource, LostValues } from '@htkv/transfer/internal';

import type { WrittenEntry } from './begun-file.ts';

/** Reads each key of `range` that `written` lacks, and adds it to `lost` if that fails for a loss. Both are in key order. */
export async function findSkippedKeys(
  source: EntrySource,
  range: RangeOptions,
  written: AsyncGenerator<WrittenEntry, void, undefined>,
  lost: LostValues,
): Promise<void> {
  try {
    let next = await written.next();
    for await (const key of unheld(source.keys(range))) {
      while (next.done !== true && Buffer.compare(next.value.entry.key, key) < 0) next = await written.next();
      if (next.done !== true && Buffer.compare(next.value.entry.key, key) === 0) continue;
      try {
        await source.getEntry(key);
      } catch (error) {
        if (!lost.isLoss(error)) throw error;
        lost.add(key, error as Error);
      }
    }
  } finally {
    await written.return();
  }
}
