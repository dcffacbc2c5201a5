/**
 * Moves values into objects, and back. The steps into an object, each durable before the next begins:
 *
 * 1. a record names the object that will be written;
 * 2. the object is uploaded, and its end read back and compared;
 * 3. the record says that the object is there;
 * 4. the engine replaces each value by its pointer, where the key still has the version that was packed.
 *
 * A crash before 3 leaves an object that a record names, and all values local. A crash during 4 leaves some
 * values both local and in the object, which is only garbage there. So every value is always stored, and no
 * pointer lacks its value.
 */
import { randomBytes } from 'node:crypto';
import { tieringFailure } from '@htkv/object-store/internal';
import type { SetCommand } from '@htkv/state';
import { equalBytes } from '@htkv/state/internal';
import { Slices } from '@htkv/store/internal';

import { TRAILER_BYTES } from '../format/object-format.ts';
import { PackedObject, type MovingValue } from '../format/packed-object.ts';
import { encodePointer } from '../format/pointer.ts';
import type { Holder } from '../local/holders.ts';
import type { UnreadableKeys } from '../base/lost-keys.ts';
import { offloadedValues } from './scans.ts';
import type { TierContext } from './tier-context.ts';

export interface MoveReport {
  /** The number of values offloaded. */
  readonly values: number;
  readonly bytes: number;
  readonly objects: number;
}

/** Values replaced under one hold of the writer lock. */
const VALUES_PER_BATCH = 256;
/** The bytes of values that are made local in one batch. */
const BYTES_PER_BATCH = 64 * 1024;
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
  context: TierContext,
  holders: Iterable<Holder>,
  choose: (holder: Holder) => ValueSource,
): Promise<MoveReport> {
  let moved = NOTHING_MOVED;
  for (const holder of holders) {
    moved = sumOfMoves(moved, await new Mover(context, holder).move(choose(holder)));
  }
  return moved;
}

/** Brings the values of a holder back, and resolves with their number. */
export async function fetchValues(
  context: TierContext,
  holder: Holder,
  lost: UnreadableKeys,
): Promise<number> {
  const slices = new Slices();
  let count = 0;
  for await (const group of offloadedValues(context, holder, () => true, lost)) {
    for (let next = 0; next < group.length;) {
      const moves: SetCommand[] = [];
      for (let bytes = 0; next < group.length && moves.length < VALUES_PER_BATCH; next += 1) {
        const { key, version, value } = group[next]!;
        bytes += key.length + value.length;
        if (bytes > BYTES_PER_BATCH && moves.length > 0) break;
        moves.push({ type: 'set', key, value, ifVersion: version, move: 'inside' });
      }
      context.reads.of(holder.engine).countReturn();
      count += (await context.backend.move(holder, moves)).filter((each) => each === 'applied').length;
      if (slices.isOver) await slices.pause();
    }
  }
  return count;
}

/** Moves values of one holder: versions of different engines cannot be compared. */
class Mover {
  readonly #context: TierContext;
  readonly #holder: Holder;
  readonly #slices = new Slices();
  /**
   * Resolves when the object that is being packed is complete. Values are only replaced then, so that uploads
   * continue.
   */
  #packing = Promise.withResolvers<void>();
  #values = 0;
  #bytes = 0;
  #objects = 0;

  constructor(context: TierContext, holder: Holder) {
    this.#context = context;
    this.#holder = holder;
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
      if (packed !== undefined && packed.count > 0 && failure === undefined) await begin(packed);
    } finally {
      this.#packing.resolve();
      await Promise.all(uploads);
    }
    if (failure !== undefined) throw failure;
    return { values: this.#values, bytes: this.#bytes, objects: this.#objects };
  }

  #newObject(): PackedObject {
    const objectId = randomBytes(8).toString('hex');
    return new PackedObject(objectId, this.#context.settings.objectBytes, this.#context.spare);
  }

  async #store(packed: PackedObject): Promise<void> {
    const { records, objects, now, onStep, requireOpen } = this.#context;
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
      throw tieringFailure(
        'TIERING_CORRUPT',
        `the upload of bucket object ${objectId} failed verification, ` +
          'because the bucket returned different data; ' +
          'the values remain on local disk. If this recurs, check the object store and any proxy',
      );
    }
    packed.release();
    onStep('before the object counts');
    requireOpen();
    await records.set(objectId, { ...record, state: 'there', since: now() });
    this.#objects += 1;
    // The tier's records may be in another shard, so this engine is synced itself: a write must be durable
    // before its value is offloaded, or a crash could hide it from watches.
    const { engine } = this.#holder;
    await engine.durable(engine.latestSequence());
    await this.#packing.promise;
    await this.#replaceValues(packed);
  }

  async #replaceValues(packed: PackedObject): Promise<void> {
    const { backend, onStep, requireOpen } = this.#context;
    for (const group of packed.groups(VALUES_PER_BATCH)) {
      requireOpen();
      onStep('before values are replaced');
      const commands = group.map((entry): SetCommand => {
        const value = encodePointer(packed.pointerOf(entry));
        return { type: 'set', key: entry.key, value, ifVersion: entry.version, move: 'outside' };
      });
      (await backend.move(this.#holder, commands)).forEach((outcome, index) => {
        if (outcome !== 'applied') return;
        this.#values += 1;
        this.#bytes += group[index]!.valueBytes;
      });
      if (this.#slices.isOver) await this.#slices.pause();
    }
  }
}
