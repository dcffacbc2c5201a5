/** Deletes a range in several commits, and leaves the last to the caller, who adds the record of the request to it. */
import type { Commit, KvStore, SingleInput } from '@htkv/engine';
import { BYTES_PER_BATCH, KEYS_PER_BATCH, unheld } from '@htkv/store/internal';

import type { RangeDeletion, RequestWriter } from '../data/writer.ts';

/** Resolves with the number of keys that it has deleted, and the commands for the rest. */
export async function deleteAllButLast(
  store: KvStore,
  writer: RequestWriter,
  { parts, prepare, durability }: RangeDeletion,
): Promise<{ readonly removed: number; readonly deletes: readonly SingleInput[] }> {
  await prepare();
  let deletes: SingleInput[] = [];
  let [removed, bytes] = [0, 0];
  for (const part of parts) {
    for await (const key of unheld(store.keys(part))) {
      if (deletes.length === KEYS_PER_BATCH || bytes >= BYTES_PER_BATCH) {
        removed += removedBy(await writer.commit(deletes, { durability }));
        [deletes, bytes] = [[], 0];
      }
      deletes.push({ type: 'delete', key });
      bytes += key.length;
    }
  }
  return { removed, deletes };
}

export function removedBy({ existed }: Commit): number {
  return existed.filter(Boolean).length;
}
