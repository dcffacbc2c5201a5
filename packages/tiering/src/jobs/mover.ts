/**
 * Moves values into objects. The steps, each durable before the next begins:
 *
 * 1. a record names the object that will be written;
 * 2. the object is uploaded, and its end read back and compared;
 * 3. the record says that the object is there;
 * 4. the engine replaces each value by its place, where the key still has the version that was packed.
 *
 * A crash before 3 leaves an object that a record names, and all values here. A crash during 4 leaves some values here
 * and in the object, which is only garbage there. So no value is ever without a home, and no place without its value.
 */
import { randomBytes } from 'node:crypto';
import type { SingleNodeEngine } from '@htkv/engine';
import { equalBytes, type SetCommand } from '@htkv/state';

import { tieringFailure } from '../base/failure.ts';
import { Slices } from '../base/slices.ts';
import { TRAILER_BYTES } from '../format/object-format.ts';
import { PackedObject, type MovingValue } from '../format/packed-object.ts';
import { encodePlace } from '../format/pointer.ts';
import { holdersOf, type Holder } from '../local/holders.ts';
import type { TierParts } from './tier-context.ts';

export interface MoveReport {
  /** Values that lie in objects now. */
  readonly values: number;
  readonly bytes: number;
  readonly objects: number;
}

/** Values replaced under one hold of the writer lock. */
const VALUES_PER_BATCH = 256;
/** Objects that are packed or uploaded at a time. */
const UPLOADS_MAX = 2;

/** Values in groups, by their keys in the engine. */
export type ValueSource = AsyncIterable<Iterable<MovingValue>>;

export const NOTHING_MOVED: MoveReport = { values: 0, bytes: 0, objects: 0 };

export function sumOfMoves(one: MoveReport, other: MoveReport): MoveReport {
  return {
    values: one.values + other.values,
    bytes: one.bytes + other.bytes,
    objects: one.objects + other.objects,
  };
}

/** Moves the values that `choose` names of each holder. Rejects with what an upload rejects with, once all have ended. */
export async function moveValues(
  parts: TierParts,
  choose: (holder: Holder) => ValueSource,
): Promise<MoveReport> {
  let moved = NOTHING_MOVED;
  for (const holder of holdersOf(parts.store)) {
    moved = sumOfMoves(moved, await new Mover(parts, holder.engine).move(choose(holder)));
  }
  return moved;
}

/** Moves values of one engine: versions of different engines cannot be compared. */
class Mover {
  readonly #parts: TierParts;
  readonly #engine: SingleNodeEngine;
  readonly #slices = new Slices();
  /** Resolves when the object that is being packed is complete. Values are only replaced then, so that uploads go on. */
  #packing = Promise.withResolvers<void>();
  #values = 0;
  #bytes = 0;
  #objects = 0;

  constructor(parts: TierParts, engine: SingleNodeEngine) {
    this.#parts = parts;
    this.#engine = engine;
  }

  /** Packs the values in their order, and moves them. */
  async move(source: ValueSource): Promise<MoveReport> {
    const uploads = new Set<Promise<void>>();
    let failure: Error | undefined;
    const begin = async (packed: PackedObject): Promise<void> => {
      const upload = this.#store(packed)
        .catch((error: Error) => void (failure ??= error))
        .finally(() => uploads.delete(upload));
      uploads.add(upload);
      this.#packing.resolve();
      if (uploads.size >= UPLOADS_MAX) await Promise.race(uploads);
      this.#packing = Promise.withResolvers();
    };
    let packed: PackedObject | undefined;
    try {
      for await (const group of source) {
        for (const value of group) {
          if (packed?.add(value) !== true) {
            if (packed !== undefined) await begin(packed);
            packed = this.#newObject();
            packed.add(value);
          }
          if (this.#slices.isOver) await this.#slices.pause();
        }
        if (failure !== undefined) break;
      }
      if (packed !== undefined && failure === undefined) await begin(packed);
    } finally {
      this.#packing.resolve();
      await Promise.all(uploads);
    }
    if (failure !== undefined) throw failure;
    return { values: this.#values, bytes: this.#bytes, objects: this.#objects };
  }

  #newObject(): PackedObject {
    const objectId = randomBytes(8).toString('hex');
    return new PackedObject(objectId, this.#parts.settings.objectBytes, this.#parts.spare);
  }

  async #store(packed: PackedObject): Promise<void> {
    const { records, objects, now, onStep, requireOpen } = this.#parts;
    const { objectId, count } = packed;
    const bytes = packed.finish();
    const record = { bytes: bytes.length, values: count };
    requireOpen();
    onStep('before the record');
    await records.set(objectId, { ...record, state: 'writing', since: now() });
    onStep('before the upload');
    await objects.put(objectId, bytes);
    onStep('before the look at the end');
    const from = bytes.length - TRAILER_BYTES;
    const end = await objects.read(objectId, from, TRAILER_BYTES + 1);
    if (!equalBytes(end, bytes.subarray(from))) {
      throw tieringFailure('TIERING_CORRUPT', `object ${objectId}: it does not end as it was written`);
    }
    packed.release();
    onStep('before the object counts');
    requireOpen();
    await records.set(objectId, { ...record, state: 'there', since: now() });
    this.#objects += 1;
    // Records may lie in another shard. A write is durable before its value leaves, or a crash could take it from watches.
    await this.#engine.durable(this.#engine.latestSequence());
    await this.#packing.promise;
    await this.#replaceValues(packed);
  }

  async #replaceValues(packed: PackedObject): Promise<void> {
    const { onStep, requireOpen } = this.#parts;
    for (const group of packed.groups(VALUES_PER_BATCH)) {
      requireOpen();
      onStep('before values are replaced');
      const commands = group.map((entry): SetCommand => {
        const value = encodePlace(packed.placeOf(entry));
        return { type: 'set', key: entry.key, value, ifVersion: entry.version, move: 'outside' };
      });
      this.#engine.submitBatchSync(commands).forEach((outcome, index) => {
        if (outcome !== 'applied') return;
        this.#values += 1;
        this.#bytes += group[index]!.valueBytes;
      });
      if (this.#slices.isOver) await this.#slices.pause();
    }
  }
}
