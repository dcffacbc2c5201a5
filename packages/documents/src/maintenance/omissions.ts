/** A build skips a document that fails to migrate, and marks it. A query that might miss such a document is refused. */
import { equalBytes, joinBytes } from '@htkv/state/internal';
import { isInside, unheld, type CheckedRange } from '@htkv/store/internal';

import { readEntry, type VersionedReader } from '../base/reads.ts';
import type { Index, IndexLayout } from '../catalog/layout.ts';

interface Selection extends Pick<CheckedRange, 'keys'> {
  readonly term: Uint8Array | undefined;
}

/** Whether the index has marks, which may be outdated. */
export async function hasSkipped(layout: IndexLayout, index: Index): Promise<boolean> {
  if ((await layout.root.count({ prefix: layout.skippedPrefix(index.id), limit: 1 })) > 0) return true;
  if (index.isComplete) layout.wholeIndexes.add(index);
  return false;
}

/** The error for a query that might miss a document of a complete index; by default, for any query. O(skipped documents). */
export async function omissionIn(
  layout: IndexLayout,
  index: Index,
  query?: Selection,
  reader: VersionedReader = layout.root,
): Promise<Error | undefined> {
  if (layout.wholeIndexes.has(index)) return undefined;
  const prefix = layout.skippedPrefix(index.id);
  // A document with unknown terms could only be a duplicate of the one that has the term.
  const isTaken = async (): Promise<boolean> =>
    index.unique &&
    query?.term !== undefined &&
    (await readEntry(reader, joinBytes(index.prefix, query.term))) !== undefined;
  let isWhole = reader === layout.root;
  for await (const mark of unheld(layout.root.keys({ prefix }))) {
    const key = mark.slice(prefix.length);
    const stored = await readEntry(reader, layout.documentKey(key));
    // Its next writer has indexed it.
    if (stored === undefined || layout.codec.draftsOf?.(stored.value) === undefined) continue;
    let entryKeys: Uint8Array[];
    try {
      entryKeys = layout.entryKeysToWrite(index, layout.decodeShared(stored.value, key), key);
    } catch (cause) {
      return (await isTaken()) ? undefined : layout.omits(index, key, cause);
    }
    for (const entryKey of entryKeys) {
      const owner = (await readEntry(reader, entryKey))?.value;
      if (owner !== undefined && equalBytes(owner, key)) continue;
      isWhole = false;
      if (query === undefined || isInside(entryKey.subarray(index.prefix.length), query.keys))
        return layout.omits(index, key, owner && layout.notUnique(index, owner));
    }
  }
  if (isWhole) layout.wholeIndexes.add(index);
  return undefined;
}
