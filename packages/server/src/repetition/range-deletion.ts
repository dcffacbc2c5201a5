/** Deletes a range in several commits, and leaves the last to the caller, who adds the record of the request to it. */
import type { Commit, KvStore, SingleInput } from '@htkv/engine';

import type { RangeDeletion, RequestWriter } from '../data/writer.ts';

/** Keys that one commit deletes. */
const KEYS_AT_ONCE = 1024;

/** Resolves with the number of keys that it has deleted, and the commands for the rest. */
export async function deleteAllButLast(
  store: KvStore,
  writer: RequestWriter,
  { parts, prepare, durability }: RangeDeletion,
): Promise<{ readonly removed: number; readonly deletes: readonly SingleInput[] }> {
  await prepare();
  let deletes: SingleInput[] = [];
  let removed = 0;
  for (const part of parts) {
    for await (const key of store.keys(part)) {
      if (deletes.length === KEYS_AT_ONCE) {
        removed += removedBy(await writer.commit(deletes, { durability }));
        deletes = [];
      }
      deletes.push({ type: 'delete', key });
    }
  }
  return { removed, deletes };
}

export function removedBy({ existed }: Commit): number {
  return existed.filter(Boolean).length;
}
