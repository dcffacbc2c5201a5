/** A store knows where its objects are. Values that moved to a second location would split it: no setting would read them all. */
import { tieringFailure } from '@htkv/object-store/internal';
import { errorCode } from '@htkv/state';

import { fewAtATime } from '../base/few-at-a-time.ts';
import { UnreadableKeys } from '../base/lost-keys.ts';
import { allPointers } from './scans.ts';
import type { TierContext } from './tier-context.ts';

/**
 * Rejects with `TIERING_WRONG_LOCATION` if the object store is at another location than before, and lacks objects that
 * are in use; else records the location. If that was not known, it is right if the store `hasClaim` there, or finds any object.
 */
export async function requireObjects(context: TierContext, hasClaim: boolean): Promise<void> {
  const { objects, records } = context;
  const { location } = objects;
  const known = await records.location();
  if (location !== undefined && location === known) return;
  const isKnown = location !== undefined && known !== undefined;
  if (isKnown || !hasClaim) {
    const used = new Set<string>();
    for await (const { pointer } of allPointers(context, new UnreadableKeys())) used.add(pointer.objectId);
    const missing = await countMissing(context, [...used]);
    if (missing > 0 && (isKnown || missing === used.size))
      throw wrongLocation(missing, used.size, location, known);
  }
  if (location !== undefined) await records.setLocation(location);
}

/** For a store whose `count` objects are all missing. Rejects with `TIERING_WRONG_LOCATION` if it has used another location. */
export async function requireSameLocation(
  { objects: { location }, records }: TierContext,
  count: number,
): Promise<void> {
  const known = await records.location();
  if (location !== undefined && known !== undefined && location !== known)
    throw wrongLocation(count, count, location, known);
}

function wrongLocation(
  missing: number,
  count: number,
  location: string | undefined,
  known: string | undefined,
): Error {
  return tieringFailure(
    'TIERING_WRONG_LOCATION',
    "the cold tier's location appears to be wrong, because " +
      `${missing} of the store's ${count} objects are not in ${location ?? 'this object store'}: ` +
      `use ${known ?? 'the previous bucket and prefix'}, ` +
      'or copy the objects to the new location first',
  );
}

async function countMissing({ objects }: TierContext, objectIds: readonly string[]): Promise<number> {
  let missing = 0;
  await fewAtATime(objectIds, async (objectId) => {
    try {
      await objects.read(objectId, 0, 1);
    } catch (error) {
      if (errorCode(error) !== 'TIERING_OBJECT_MISSING') throw error;
      missing += 1;
    }
  });
  return missing;
}
