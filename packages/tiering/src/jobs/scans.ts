/** What an engine holds of the entries of a store, and the values behind the places, in the order of the keys. */
import { errorCode, type EntryHead, type SingleNodeEngine } from '@htkv/engine';

import { Slices } from '../base/slices.ts';
import type { MovingValue } from '../format/packed-object.ts';
import { decodePlace, type Place } from '../format/pointer.ts';
import { holdersOf, type Holder } from '../local/holders.ts';
import { isDamage, type LostKeys } from './lost-keys.ts';
import type { TierParts } from './tier-context.ts';

export interface HeldPlace {
  readonly key: Uint8Array;
  readonly version: number;
  readonly place: Place;
}

/** Entries that are read at once: some may come from the disk. */
const ENTRIES_PER_GROUP = 64;
/** Values that are read from objects at a time. */
const BYTES_AT_ONCE = 8 * 1024 * 1024;
const VALUES_AT_ONCE = 4096;

/** Puts all keys in order, which a store may not have done yet, in steps between which the event loop runs. */
export async function keysInOrder(engine: SingleNodeEngine): Promise<void> {
  for await (const _ of engine.keys({ limit: 1 })) return;
}

/** What is known of a holder's entries without their values, by their keys in the engine. The event loop runs in between. */
export async function* headGroups(
  { requireOpen }: TierParts,
  { engine, prefix }: Holder,
): AsyncGenerator<readonly (readonly [key: Uint8Array, head: EntryHead])[], void, undefined> {
  const slices = new Slices();
  await keysInOrder(engine);
  for (let last: Uint8Array | undefined; ;) {
    requireOpen();
    const group = engine.heads({ prefix, gt: last, limit: ENTRIES_PER_GROUP }).toArray();
    if (group.length > 0) yield group;
    if (group.length < ENTRIES_PER_GROUP) return;
    last = group.at(-1)![0];
    if (slices.isOver) await slices.pause();
  }
}

/** The places of all values that lie outside. That of a key which moves to another shard may come twice. */
export async function* heldPlaces(parts: TierParts): AsyncGenerator<HeldPlace, void, undefined> {
  for (const holder of holdersOf(parts.store)) yield* placesIn(parts, holder);
}

async function* placesIn(parts: TierParts, holder: Holder): AsyncGenerator<HeldPlace, void, undefined> {
  for await (const group of headGroups(parts, holder)) {
    for (const [key, { outside }] of group) {
      const entry = outside === true ? holder.engine.getHeld(key) : undefined;
      if (entry?.outside !== true) continue;
      yield { key, version: entry.version, place: decodePlace(entry.value) };
    }
  }
}

/** A value that was read from an object. */
export class FetchedValue implements MovingValue {
  readonly key: Uint8Array;
  readonly version: number;
  readonly value: Uint8Array;

  constructor({ key, version }: HeldPlace, value: Uint8Array) {
    this.key = key;
    this.version = version;
    this.value = value;
  }

  get valueBytes(): number {
    return this.value.length;
  }

  copyTo(target: Uint8Array, offset: number): number {
    target.set(this.value, offset);
    return this.value.length;
  }
}

/** The values at the places for which `isWanted` is true, in groups. The keys of missing or damaged ones go to `lost`. */
export async function* valuesOutside(
  parts: TierParts,
  holder: Holder,
  isWanted: (place: Place) => boolean,
  lost: LostKeys,
): AsyncGenerator<FetchedValue[], void, undefined> {
  let held: HeldPlace[] = [];
  let bytes = 0;
  for await (const each of placesIn(parts, holder)) {
    if (!isWanted(each.place)) continue;
    held.push(each);
    bytes += each.place.valueBytes;
    if (bytes < BYTES_AT_ONCE && held.length < VALUES_AT_ONCE) continue;
    yield await valuesOf(parts, held, lost);
    held = [];
    bytes = 0;
  }
  yield await valuesOf(parts, held, lost);
}

/** After damage, it reads each half by itself, but nothing more of an object that is missing. */
async function valuesOf(
  parts: TierParts,
  held: readonly HeldPlace[],
  lost: LostKeys,
): Promise<FetchedValue[]> {
  try {
    const found = await parts.values.readAll(held.map(({ place }) => place));
    return held.map((each, index) => new FetchedValue(each, found[index]!));
  } catch (error) {
    if (!isDamage(error)) throw error;
    const objectIds = [...new Set(held.map(({ place }) => place.objectId))];
    if (held.length === 1 || (objectIds.length === 1 && errorCode(error) === 'TIERING_OBJECT_MISSING')) {
      for (const { key } of held) lost.add(key, error as Error);
      return [];
    }
    const firstIds = new Set(objectIds.slice(0, objectIds.length / 2));
    const isFirst = ({ place }: HeldPlace, index: number): boolean =>
      firstIds.size > 0 ? firstIds.has(place.objectId) : index < held.length / 2;
    const first = await valuesOf(parts, held.filter(isFirst), lost);
    return [
      ...first,
      ...(await valuesOf(
        parts,
        held.filter((each, index) => !isFirst(each, index)),
        lost,
      )),
    ];
  }
}
