/** Checks that the object store has every value that an entry points to. */
import { tieringFailure } from '@htkv/object-store/internal';
import { CodedError, errorCode } from '@htkv/state';

import { fewAtATime } from '../base/few-at-a-time.ts';
import { readObject } from '../format/object-format.ts';
import type { ObjectRecord } from '../local/records.ts';
import { requireSameLocation } from './location.ts';
import { isLostValue, UnreadableKeys, withKeys } from '../base/lost-keys.ts';
import { allHolders, allPointers, offloadedValues, type OffloadedEntry } from './scans.ts';
import type { TierContext } from './tier-context.ts';

export interface TierCheck {
  readonly objects: number;
  readonly values: number;
  /**
   * Errors for missing or damaged data; empty if everything is intact. An error about missing values lists
   * them in its `keys` property.
   */
  readonly damages: readonly Error[];
}

/** The offsets at which an intact object has values. */
type Offsets = Pick<ReadonlySet<number>, 'has'>;

const ANY_OFFSET: Offsets = { has: () => true };

/**
 * With `isQuick`, only whether each object in use has its length. Rejects if the object store cannot be read, and with
 * `TIERING_WRONG_LOCATION` if it is another one than before and has none of the objects.
 */
export async function verify(context: TierContext, isQuick: boolean): Promise<TierCheck> {
  const lost = new UnreadableKeys();
  const damages: Error[] = [];
  /** Undefined for an object of which no value can be read. */
  const checked = new Map<string, Offsets | undefined>();
  /** Objects whose values are checked one by one: damaged ones, and those whose records are in another shard. */
  const doubtful = new Set<string>();
  let intact = 0;
  const check = async (objectId: string, record: ObjectRecord | undefined): Promise<void> => {
    checked.set(objectId, undefined);
    try {
      checked.set(objectId, await offsetsIn(context, objectId, record, isQuick));
      intact += 1;
      if (record === undefined && !isQuick) doubtful.add(objectId);
    } catch (error) {
      // An object that cannot be read now is not damaged.
      if (!isLostValue(error)) throw error;
      // A backup that has its values in it still knows the objects of its original.
      if (errorCode(error) !== 'TIERING_OBJECT_MISSING' || used.has(objectId)) damages.push(error as Error);
      if (errorCode(error) !== 'TIERING_CORRUPT') return;
      checked.set(objectId, ANY_OFFSET);
      doubtful.add(objectId);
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
  if (values > 0 && missing.length === values) await requireSameLocation(context, used.size);
  for (const [objectId, entries] of Map.groupBy(missing, ({ pointer }) => pointer.objectId)) {
    const keys = entries.map(({ key }) => key);
    const message =
      `${keys.length} values are missing from bucket object ${objectId}; ` +
      'restore the object from a copy of the bucket, or overwrite or delete their keys';
    damages.push(withKeys(new Error(message), keys));
  }
  const isDoubtful = ({ pointer }: OffloadedEntry): boolean => doubtful.has(pointer.objectId);
  for (const holder of doubtful.size === 0 ? [] : allHolders(context)) {
    for await (const _ of offloadedValues(context, holder, isDoubtful, lost));
  }
  const { failure } = lost;
  if (failure !== undefined) damages.push(failure);
  return { objects: intact, values, damages };
}

/** An error with the `keys` whose objects are gone or truncated; undefined if all are there. */
export async function findLoss(context: TierContext): Promise<Error | undefined> {
  const check = await verify(context, true);
  return check.damages.some((damage) => 'keys' in damage) ? lossOf(check) : undefined;
}

/** All damages of a check as one error. */
export function lossOf({ damages }: TierCheck): Error | undefined {
  const [first] = damages;
  if (first === undefined) return undefined;
  const keys = damages.flatMap((damage) => (damage as { keys?: Uint8Array[] }).keys ?? []);
  const message = `${keys.length} values cannot be read; first error: ${first.message}`;
  return withKeys(new CodedError(errorCode(first) ?? 'TIERING_OBJECT_MISSING', message), keys);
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
  throw tieringFailure(
    'TIERING_CORRUPT',
    `bucket object ${objectId}: its length is not the expected ${bytes} bytes; ` +
      'restore it from a copy of the bucket',
  );
}
