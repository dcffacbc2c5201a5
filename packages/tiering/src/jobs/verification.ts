/** Checks that the object store has every value that an entry points to. */
import { errorCode } from '@htkv/state';

import { tieringFailure } from '../base/failure.ts';
import { fewAtATime } from '../base/few-at-a-time.ts';
import { readObject } from '../format/object-format.ts';
import type { ObjectRecord } from '../local/records.ts';
import { isDamage, LostKeys, withKeys } from './lost-keys.ts';
import { allHolders, allPointers, offloadedValues, type OffloadedEntry } from './scans.ts';
import type { TierContext } from './tier-context.ts';

export interface TierCheck {
  readonly objects: number;
  readonly values: number;
  /** What is missing or damaged; empty if all is as written. An error that counts missing values has their `keys`. */
  readonly damages: readonly Error[];
}

/** The offsets at which an intact object has values. */
type Offsets = Pick<ReadonlySet<number>, 'has'>;

const ANY_OFFSET: Offsets = { has: () => true };

/** With `isQuick`, only whether each object in use has its length. Rejects if the object store cannot be read. */
export async function verify(context: TierContext, isQuick: boolean): Promise<TierCheck> {
  const lost = new LostKeys();
  const damages: Error[] = [];
  const checked = new Map<string, Offsets | undefined>();
  /** A shard has only some of the records of its store. Such objects are checked value by value. */
  const unrecorded = new Set<string>();
  const check = async (objectId: string, record: ObjectRecord | undefined): Promise<void> => {
    checked.set(objectId, undefined);
    try {
      checked.set(objectId, await offsetsIn(context, objectId, record, isQuick));
      if (record === undefined && !isQuick) unrecorded.add(objectId);
    } catch (error) {
      // An object that cannot be read now is not damaged.
      if (!isDamage(error)) throw error;
      // A backup that has its values in it still knows the objects of its original.
      if (errorCode(error) !== 'TIERING_OBJECT_MISSING' || used.has(objectId)) damages.push(error as Error);
    }
  };

  const known = await context.records.all();
  const used = new Set<string>();
  for await (const { pointer } of allPointers(context, lost)) used.add(pointer.objectId);
  if (isQuick) await fewAtATime([...used], (id) => check(id, known.get(id)));
  else for (const [id, record] of known) if (record.state === 'there') await check(id, record);

  let values = 0;
  const missing: OffloadedEntry[] = [];
  for await (const entry of allPointers(context, lost)) {
    const { objectId, offset } = entry.pointer;
    // The mover of another node or thread may have written the object since.
    if (!checked.has(objectId)) await check(objectId, await context.records.get(objectId));
    values += 1;
    if (checked.get(objectId)?.has(offset) !== true) missing.push(entry);
  }
  for (const [objectId, entries] of Map.groupBy(missing, ({ pointer }) => pointer.objectId)) {
    const keys = entries.map(({ key }) => key);
    damages.push(withKeys(new Error(`object ${objectId}: ${keys.length} values are missing`), keys));
  }
  for (const holder of unrecorded.size === 0 ? [] : allHolders(context)) {
    for await (const _ of offloadedValues(
      context,
      holder,
      ({ pointer }) => unrecorded.has(pointer.objectId),
      lost,
    ));
  }
  const { failure } = lost;
  if (failure !== undefined) damages.push(failure);
  return { objects: [...checked.values()].filter(Boolean).length, values, damages };
}

async function offsetsIn(
  { objects }: TierContext,
  objectId: string,
  record: ObjectRecord | undefined,
  isQuick: boolean,
): Promise<Offsets> {
  if (record === undefined) {
    await objects.read(objectId, 0, 1);
    return ANY_OFFSET;
  }
  const { bytes } = record;
  if (!isQuick) {
    const object = await objects.read(objectId, 0, bytes + 1);
    return new Set(readObject(object, objectId).map(({ offset }) => offset));
  }
  if ((await objects.read(objectId, bytes - 1, 2)).length === 1) return ANY_OFFSET;
  throw tieringFailure('TIERING_CORRUPT', `object ${objectId}: it does not have its ${bytes} bytes`);
}
