/** How far the builds and checks of indexes are. It needs only what they have stored, so any process can tell. */
import { utf8 } from '@htkv/state';
import { joinBytes } from '@htkv/state/internal';
import type { KvStore } from '@htkv/store';

import type { Progress } from '../base/long-call.ts';
import { isKept, type IndexCatalog } from '../catalog/catalog.ts';
import { CATALOG, entryPrefixOf, indexPrefixOf, progressKeyOf } from '../catalog/layout.ts';

export interface IndexTask extends Progress {
  readonly kind: 'build' | 'check';
  readonly index: string;
  /** The time of its last stored step. An old one shows that it has failed or paused, or that no process runs it. */
  readonly advancedAt: number;
}

/**
 * Once a check has passed all documents, its progress is this byte and the last entry that it has read, without the index's prefix.
 * No key of a document begins with it, so a build that continues from there finds no more.
 */
export const AMONG_ENTRIES = 0xff;

/** One for each unfinished index of the documents under `prefix`. It counts keys, and reads no documents. */
export async function indexTasks(
  store: KvStore,
  prefix: Uint8Array,
  catalog: IndexCatalog,
): Promise<IndexTask[]> {
  const unfinished = catalog.indexes.filter(({ isComplete }) => !isComplete);
  if (unfinished.length === 0) return [];
  const indexPrefix = indexPrefixOf(prefix);
  const countUpTo = async (start: Uint8Array, last: Uint8Array | undefined): Promise<number> =>
    last === undefined ? 0 : store.count({ prefix: start, lte: joinBytes(start, last) });
  const documents = await store.count({ prefix });
  const tasks: IndexTask[] = [];
  for (const index of unfinished) {
    const progress = await store.getEntry(progressKeyOf(indexPrefix, index.id));
    const position = progress?.value;
    const step = progress ?? (await store.getEntry(joinBytes(indexPrefix, utf8(CATALOG))));
    // The collection was cleared meanwhile.
    if (step === undefined) continue;
    let [done, total] = [await countUpTo(prefix, position), documents];
    if (isKept(index)) {
      const entryPrefix = entryPrefixOf(indexPrefix, index.id);
      if (position?.[0] === AMONG_ENTRIES) done += await countUpTo(entryPrefix, position.subarray(1));
      total += await store.count({ prefix: entryPrefix });
    }
    tasks.push({
      kind: isKept(index) ? 'check' : 'build',
      index: index.name,
      done: Math.min(done, total),
      total,
      advancedAt: step.timestamp,
    });
  }
  return tasks;
}
