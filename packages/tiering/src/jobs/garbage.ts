/**
 * Garbage collection: removes objects that no entry points to, and rewrites those that are mostly garbage, are small, or have
 * held a deleted value for `eraseWithinMs`. An object is only removed right after a scan of all entries has found no pointer
 * to it, `keepGarbageMs` after the first such scan. So it is safe after a crash, a rollback on a full device, or the restore
 * of a backup.
 */
import { CodedError } from '@htkv/state';

import { bytesInObject, HEADER_BYTES, TRAILER_BYTES } from '../format/object-format.ts';
import { enginesOf, holdersOf } from '../local/holders.ts';
import type { ObjectRecord, ValueCount } from '../local/records.ts';
import type { UnreadableKeys } from '../base/lost-keys.ts';
import { moveValues } from './mover.ts';
import { requireOwnership } from './owner.ts';
import { allHolders, allPointers, changesOf, offloadedValues } from './scans.ts';
import type { TierContext } from './tier-context.ts';

/** An object with less than this share in use is rewritten. */
const USED_SHARE_MIN = 0.5;
/** So many small objects of about one size are merged. Each value is then rewritten only a few times on its way to a full object. */
const MERGED_OBJECTS = 16;
const OBJECT_ID = /^[0-9a-f]{16}$/;

export interface GarbageReport {
  readonly objectsRemoved: number;
  readonly bytesRemoved: number;
  /**
   * The number of objects that were rewritten because they were mostly garbage, were small, or contained
   * deleted values.
   */
  readonly objectsEmptied: number;
}

/** What a scan of all pointers has found. */
export interface Usage extends ValueCount {
  readonly countedAt: number;
  readonly changes: number;
  /** When the first offloaded entry expires. */
  readonly validUntil: number;
  /** What is in use of each object. */
  readonly used: ReadonlyMap<string, { readonly values: number; readonly bytes: number }>;
  /** False if a damaged record may hide a pointer. */
  readonly isComplete: boolean;
}

const NOTHING_COLLECTED: GarbageReport = { objectsRemoved: 0, bytesRemoved: 0, objectsEmptied: 0 };

/** The caller lets nothing else move values while one of its calls runs. */
export class GarbageCollector {
  readonly #context: TierContext;
  readonly #onCounted: (count: ValueCount) => void;
  #usage: Usage | undefined;

  /** `onCounted` is called after each scan. */
  constructor(context: TierContext, onCounted: (count: ValueCount) => void) {
    this.#context = context;
    this.#onCounted = onCounted;
  }

  /** Scans the store, unless nothing has changed since the last scan; with `restMs`, it does nothing within that time of it. */
  async collect(lost: UnreadableKeys, restMs = 0): Promise<GarbageReport> {
    const { records, settings, now } = this.#context;
    const last = this.#usage;
    const time = now();
    if (last !== undefined && last.countedAt <= time && time - last.countedAt < restMs)
      return NOTHING_COLLECTED;
    const objects = await records.all();
    if (objects.size === 0) return NOTHING_COLLECTED;
    const isCurrent =
      last?.isComplete === true &&
      last.changes === changesOf(this.#context) &&
      time < last.validUntil &&
      // Only objects that the scan has seen, and none to remove.
      [...objects].every(([id, { state, since }]) =>
        state === 'there' ? last.used.has(id) : time - since < settings.keepGarbageMs,
      );
    return this.#sweep(objects, isCurrent ? last : await this.scan(lost), settings, lost);
  }

  /** Rewrites every object that holds a deleted value, and removes all garbage, whatever the settings say. */
  async erase(lost: UnreadableKeys): Promise<GarbageReport> {
    let total = NOTHING_COLLECTED;
    // The objects that the first pass has emptied are garbage in the second.
    for (const eraseWithinMs of [0, Number.POSITIVE_INFINITY]) {
      const objects = await this.#context.records.all();
      const report = await this.#sweep(objects, await this.scan(lost), { eraseWithinMs }, lost);
      total = {
        objectsRemoved: total.objectsRemoved + report.objectsRemoved,
        bytesRemoved: total.bytesRemoved + report.bytesRemoved,
        objectsEmptied: total.objectsEmptied + report.objectsEmptied,
      };
    }
    return total;
  }

  /** Counts what is in use. O(entries). */
  async scan(lost: UnreadableKeys): Promise<Usage> {
    const context = this.#context;
    const [countedAt, changes, lostBefore] = [context.now(), changesOf(context), lost.added];
    const used = new Map<string, { values: number; bytes: number }>();
    let [values, valueBytes, validUntil] = [0, 0, Number.POSITIVE_INFINITY];
    for await (const { key, pointer, expiresAt = validUntil } of allPointers(context, lost)) {
      let ofObject = used.get(pointer.objectId);
      if (ofObject === undefined) used.set(pointer.objectId, (ofObject = { values: 0, bytes: 0 }));
      ofObject.values += 1;
      ofObject.bytes += bytesInObject(key, pointer.valueBytes);
      values += 1;
      valueBytes += pointer.valueBytes;
      validUntil = Math.min(validUntil, expiresAt);
    }
    const isComplete = lost.added === lostBefore;
    this.#usage = { values, valueBytes, countedAt, changes, validUntil, used, isComplete };
    this.#onCounted({ values, valueBytes, countedAt });
    return this.#usage;
  }

  /**
   * Removes and rewrites objects. Without `keepGarbageMs`, an object is removed as soon as it is not in use.
   */
  async #sweep(
    objects: ReadonlyMap<string, ObjectRecord>,
    usage: Usage,
    { keepGarbageMs, eraseWithinMs }: { keepGarbageMs?: number; eraseWithinMs: number },
    lost: UnreadableKeys,
  ): Promise<GarbageReport> {
    const context = this.#context;
    const { records, now } = context;
    const emptied = new Set(keepGarbageMs === undefined ? [] : smallObjects(context, objects, usage));
    const doubt = doubtOfScan(context);
    let isWithheld = false;
    let [objectsRemoved, bytesRemoved] = [0, 0];
    for (const [objectId, record] of objects) {
      const used = usage.used.get(objectId);
      if (used !== undefined) {
        const capacity = record.bytes - HEADER_BYTES - TRAILER_BYTES;
        const staleSince = record.staleSince ?? (used.values < record.values ? now() : undefined);
        if (record.state !== 'there' || staleSince !== record.staleSince)
          await records.set(objectId, { ...record, state: 'there', staleSince });
        const isOverdue = staleSince !== undefined && now() - staleSince >= eraseWithinMs;
        if (isOverdue || used.bytes < USED_SHARE_MIN * capacity) emptied.add(objectId);
      } else if (!usage.isComplete) continue;
      else if (doubt !== undefined) isWithheld = true;
      else if (keepGarbageMs !== undefined && record.state === 'there') {
        await records.set(objectId, { ...record, state: 'garbage', since: now() });
      } else if (keepGarbageMs === undefined || now() - record.since >= keepGarbageMs) {
        await remove(context, objectId);
        objectsRemoved += 1;
        bytesRemoved += record.bytes;
      }
    }
    if (emptied.size > 0) {
      const lostBefore = lost.added;
      await moveValues(context, allHolders(context), (holder) =>
        offloadedValues(context, holder, ({ pointer }) => emptied.has(pointer.objectId), lost),
      );
      // Their time as garbage begins now. The scan before their removal still decides.
      for (const objectId of lost.added === lostBefore ? emptied : [])
        await records.set(objectId, { ...objects.get(objectId)!, state: 'garbage', since: now() });
    }
    if (isWithheld) throw doubt!;
    return { objectsRemoved, bytesRemoved, objectsEmptied: emptied.size };
  }
}

/** Records the objects in the bucket that the store does not know as garbage, and returns their number. */
export async function adoptOrphans({ objects, records, now }: TierContext): Promise<number> {
  const known = await records.all();
  let count = 0;
  for await (const [name, bytes] of objects.list()) {
    if (!OBJECT_ID.test(name) || known.has(name)) continue;
    await records.set(name, { state: 'garbage', since: now(), bytes, values: 0 });
    count += 1;
  }
  return count;
}

/**
 * An error if an engine knows of damage that can hide a key from a scan without failing it: a record that may be the newest of
 * its key, or an ordered index that lacks keys. The absence of a pointer then proves nothing.
 */
function doubtOfScan({ backend }: TierContext): Error | undefined {
  const finding = enginesOf(backend.local)
    .flatMap((engine) => engine.stats().damage?.findings ?? [])
    .find(({ path, affectedKeys }) =>
      /segment-\d+$/.test(path) ? affectedKeys !== 0 : !/(value|manifest|checkpoint)-\d+$/.test(path),
    );
  if (finding === undefined) return undefined;
  const { path, offset } = finding;
  const message =
    `cannot remove unused objects from the cold tier's bucket while ${path} is damaged, ` +
    'because a damaged key may refer to them; repair and verify the store';
  return new CodedError('STORAGE_CORRUPT', message, { details: { path, offset } });
}

/** Objects in use that are due to be merged: each run of the job writes one, however little has moved. */
function smallObjects(
  context: TierContext,
  objects: ReadonlyMap<string, ObjectRecord>,
  usage: Usage,
): string[] {
  const small = [...objects].filter(
    ([id, { bytes }]) => usage.used.has(id) && bytes * MERGED_OBJECTS <= context.settings.objectBytes,
  );
  const bySize = Map.groupBy(small, ([, { bytes }]) =>
    Math.floor(Math.log(bytes) / Math.log(MERGED_OBJECTS)),
  );
  // Values of different engines never share an object.
  const least = MERGED_OBJECTS * [...holdersOf(context.backend.local)].length;
  return [...bySize.values()].flatMap((alike) => (alike.length < least ? [] : alike.map(([id]) => id)));
}

async function remove(context: TierContext, objectId: string): Promise<void> {
  const { backend, objects, records, onStep } = context;
  // A crash must not bring a pointer back whose object is gone.
  await backend.sync();
  onStep('before an object is removed');
  await requireOwnership(context);
  await objects.remove(objectId);
  onStep('before the record of an object is removed');
  await records.remove(objectId);
}
