/**
 * Garbage collection: removes objects that no entry refers to, and rewrites those that are mostly garbage, or small. An object is only
 * removed if a scan of all entries finds no reference to it, `keepGarbageMs` after the first such scan. So it is safe after
 * a crash, a rollback on a full device, or the restore of a backup.
 */
import { bytesInObject, HEADER_BYTES, TRAILER_BYTES } from '../format/object-format.ts';
import { holdersOf } from '../local/holders.ts';
import type { ObjectRecord } from '../local/records.ts';
import { LostKeys } from './lost-keys.ts';
import { moveValues } from './mover.ts';
import { requireOwnership } from './owner.ts';
import { heldPlaces, valuesOutside } from './scans.ts';
import type { TierParts } from './tier-context.ts';

/** An object with less in use is written anew. */
const USED_SHARE_MIN = 0.5;
/** So many small objects of about one size are merged. Each value is then rewritten only a few times on its way to a full object. */
const MERGED_OBJECTS = 16;
const OBJECT_ID = /^[0-9a-f]{16}$/;

export interface GarbageReport {
  readonly objectsRemoved: number;
  readonly bytesRemoved: number;
  /** Objects that were mostly garbage or small, and whose values were moved to others. */
  readonly objectsEmptied: number;
}

/** The caller lets nothing else move values meanwhile. Rejects as {@link LostKeys.requireNone} throws, once the rest is done. */
export async function collectGarbage(parts: TierParts): Promise<GarbageReport> {
  const objects = await parts.records.all();
  const used = await bytesUsed(parts);
  let objectsRemoved = 0;
  let bytesRemoved = 0;
  const sparse = new Set(smallObjects(parts, objects, used));
  for (const [objectId, record] of objects) {
    const inUse = used.get(objectId) ?? 0;
    if (inUse > 0) {
      if (record.state === 'garbage') await parts.records.set(objectId, changed(parts, record, 'there'));
      if (inUse < USED_SHARE_MIN * (record.bytes - HEADER_BYTES - TRAILER_BYTES)) sparse.add(objectId);
    } else if (record.state === 'there') {
      await parts.records.set(objectId, changed(parts, record, 'garbage'));
    } else if (parts.now() - record.since >= parts.settings.keepGarbageMs) {
      await remove(parts, objectId);
      objectsRemoved += 1;
      bytesRemoved += record.bytes;
    }
  }
  const lost = new LostKeys();
  if (sparse.size > 0) {
    await moveValues(parts, (holder) =>
      valuesOutside(parts, holder, ({ objectId }) => sparse.has(objectId), lost),
    );
  }
  lost.requireNone();
  return { objectsRemoved, bytesRemoved, objectsEmptied: sparse.size };
}

/** Records the objects in the bucket that the store does not know as garbage, and returns their number. */
export async function adoptOrphans({ objects, records, now }: TierParts): Promise<number> {
  const known = await records.all();
  let count = 0;
  for await (const [name, bytes] of objects.list()) {
    if (!OBJECT_ID.test(name) || known.has(name)) continue;
    await records.set(name, { state: 'garbage', since: now(), bytes, values: 0 });
    count += 1;
  }
  return count;
}

/** Objects in use that are due to be merged: each run of the job writes one, however little has moved. */
function smallObjects(
  { settings, store }: TierParts,
  objects: ReadonlyMap<string, ObjectRecord>,
  used: ReadonlyMap<string, number>,
): string[] {
  const small = [...objects].filter(
    ([id, { bytes }]) => used.has(id) && bytes * MERGED_OBJECTS <= settings.objectBytes,
  );
  const bySize = Map.groupBy(small, ([, { bytes }]) =>
    Math.floor(Math.log(bytes) / Math.log(MERGED_OBJECTS)),
  );
  // Values of different engines never share an object.
  const least = MERGED_OBJECTS * [...holdersOf(store)].length;
  return [...bySize.values()].flatMap((alike) => (alike.length < least ? [] : alike.map(([id]) => id)));
}

async function remove(parts: TierParts, objectId: string): Promise<void> {
  const { objects, records, onStep } = parts;
  // A crash must not bring a place back whose object is gone.
  await records.settle();
  onStep('before an object is removed');
  await requireOwnership(parts);
  await objects.remove(objectId);
  onStep('before the record of an object is removed');
  await records.remove(objectId);
}

async function bytesUsed(parts: TierParts): Promise<Map<string, number>> {
  const used = new Map<string, number>();
  for await (const { key, place } of heldPlaces(parts)) {
    used.set(place.objectId, (used.get(place.objectId) ?? 0) + bytesInObject(key, place.valueBytes));
  }
  return used;
}

function changed({ now }: TierParts, record: ObjectRecord, state: ObjectRecord['state']): ObjectRecord {
  return { ...record, state, since: now() };
}
