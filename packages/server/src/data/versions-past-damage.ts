/** Lists keys past a damaged record, so that a client can find out which key it is, and read all others. */
import type { KvStore, RangeOptions } from '@htkv/engine';
import { isDamage } from '@htkv/engine/internal';

/** No entry has this version. */
const DAMAGED = 0;

/**
 * The keys and versions of `range`, with the version 0 for each key whose record is damaged. It reads the
 * versions one by one, since a range fails at such a record. The caller stops at the range's limit.
 */
export async function* versionsPastDamage(
  store: KvStore,
  range: RangeOptions,
): AsyncGenerator<readonly [key: Uint8Array, version: number], void, undefined> {
  // Without the limit: keys that are deleted meanwhile must not count towards it.
  for await (const key of store.keys({ ...range, limit: undefined })) {
    try {
      yield* await store.versions({ gte: key, lte: key }).toArray();
    } catch (error) {
      if (!isDamage(error)) throw error;
      yield [key, DAMAGED];
    }
  }
}
