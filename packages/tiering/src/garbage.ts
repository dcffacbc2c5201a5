/**
 * Garbage collection: removes objects that no entry refers to, and rewrites objects that are mostly garbage. An object is only
 * removed if a scan of all entries finds no reference to it, `keepGarbageMs` after the first such scan. So it is safe after
 * a crash, a rollback on a full device, or the restore of a backup.
 */
import { heldPlaces, valuesOutside } from './held-values.ts';
import { bytesInObject } from './object-format.ts';
import { moveValues } from './mover.ts';
import type { ObjectRecord } from './records.ts';
import type { TierParts } from './tier-parts.ts';

/** An object with less in use is written anew. */
const USED_SHARE_MIN = 0.5;

export interface GarbageReport {
  readonly objectsRemoved: number;
  readonly bytesRemoved: number;
  /** Objects that were mostly garbage, and whose other values were moved. */
  readonly objectsEmptied: number;
}

/** The caller lets nothing else move values meanwhile. */
export async function collectGarbage(parts: TierParts): Promise<GarbageReport> {
  const objects = await parts.records.all();
  const used = await bytesUsed(parts);
  let objectsRemoved = 0;
  let bytesRemoved = 0;
  const sparse = new Set<string>();
  for (const [objectId, record] of objects) {
    const inUse = used.get(objectId) ?? 0;
    if (inUse > 0) {
      if (record.state === 'garbage') await parts.records.set(objectId, changed(parts, record, 'there'));
      if (inUse < USED_SHARE_MIN * record.bytes) sparse.add(objectId);
    } else if (record.state === 'there') {
      await parts.records.set(objectId, changed(parts, record, 'garbage'));
    } else if (parts.now() - record.since >= parts.settings.keepGarbageMs) {
      await remove(parts, objectId);
      objectsRemoved += 1;
      bytesRemoved += record.bytes;
    }
  }
  if (sparse.size > 0) {
    await moveValues(parts, (holder) => valuesOutside(parts, holder, ({ objectId }) => sparse.has(objectId)));
  }
  return { objectsRemoved, bytesRemoved, objectsEmptied: sparse.size };
}

async function remove(
  { objects, records, settings, onStep, within }: TierParts,
  objectId: string,
): Promise<void> {
  // A crash must not bring a place back whose object is gone.
  await records.settle();
  onStep('before an object is removed');
  await objects.remove(objectId, within(settings.writeTimeoutMs));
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
