/** Scans of the entries below a tier, in key order: their headers, their pointers, and the values that these point to. */
import { errorCode, type EntryHead } from '@htkv/engine';
import type { KeySpace } from '@htkv/engine/internal';
import { checkRange, PagedRange } from '@htkv/store/internal';

import type { MovingValue } from '../format/packed-object.ts';
import { decodePlace, isPointer, type Place } from '../format/pointer.ts';
import { enginesOf, holdersOf, namespaceHoldersOf, type Holder } from '../local/holders.ts';
import { isLostValue, type UnreadableKeys } from '../base/lost-keys.ts';
import type { TierContext } from './tier-context.ts';

export interface OffloadedEntry {
  readonly key: Uint8Array;
  readonly version: number;
  readonly expiresAt: number | undefined;
  readonly pointer: Place;
}

type KeyHeader = readonly [key: Uint8Array, header: EntryHead];

/** Entries that are read at once: some may come from the disk. */
const ENTRIES_PER_GROUP = 64;
/** Values that are read from objects at a time. */
const BYTES_AT_ONCE = 8 * 1024 * 1024;
const VALUES_AT_ONCE = 4096;

/** Changes whenever a scan may find something else than before, unless the tier's own jobs have moved values out. */
export function changesOf({ backend, reads }: TierContext): number {
  return enginesOf(backend.local).reduce((sum, engine) => sum + reads.of(engine).returns, backend.writes);
}

/** Every holder that may have pointers. */
export function* allHolders({ backend }: TierContext): Generator<Holder, void, undefined> {
  yield* holdersOf(backend.local);
  yield* namespaceHoldersOf(backend.local);
}

/** Builds the ordered index, which a store may not have done yet, in steps between which the event loop runs. */
export async function buildOrderedIndex(space: KeySpace): Promise<void> {
  for await (const _ of space.keys({ limit: 1 })) return;
}

/** The headers of a holder's entries, by their keys in the engine. The keys of damaged records go to `lost`. */
export async function* headerGroups(
  { requireOpen }: TierContext,
  { space, prefix }: Holder,
  lost: UnreadableKeys,
): AsyncGenerator<readonly KeyHeader[], void, undefined> {
  await buildOrderedIndex(space);
  const groups = new PagedRange<KeyHeader>(checkRange({ prefix }), ENTRIES_PER_GROUP, (range) => {
    requireOpen();
    try {
      const items = space.heads(range).toArray();
      return { items, last: items[range.limit - 1]?.[0] };
    } catch (error) {
      if (!isLostValue(error)) throw error;
      const keys = space.keys(range).toArray();
      const items = keys.flatMap(
        (key) => unlessDamaged(key, lost, () => space.heads({ gte: key, lte: key }).toArray()) ?? [],
      );
      return { items, last: keys[range.limit - 1] };
    }
  });
  for await (const group of groups.pages()) if (group.length > 0) yield group;
}

/** What `read` returns; undefined if the local record of `key` is damaged. */
export function unlessDamaged<Result>(
  key: Uint8Array,
  lost: UnreadableKeys,
  read: () => Result,
): Result | undefined {
  try {
    return read();
  } catch (error) {
    if (!isLostValue(error)) throw error;
    lost.add(key, error as Error);
    return undefined;
  }
}

/** All entries with offloaded values. The entry of a key that moves to another shard may come twice. */
export async function* allPointers(
  context: TierContext,
  lost: UnreadableKeys,
): AsyncGenerator<OffloadedEntry, void, undefined> {
  for (const holder of allHolders(context)) yield* pointersIn(context, holder, lost);
}

async function* pointersIn(
  context: TierContext,
  holder: Holder,
  lost: UnreadableKeys,
): AsyncGenerator<OffloadedEntry, void, undefined> {
  if (!holder.engine.stats().hasValuesOutside) return;
  for await (const group of headerGroups(context, holder, lost)) {
    for (const [key, { outside }] of group) {
      const entry = outside === true ? unlessDamaged(key, lost, () => holder.space.getHeld(key)) : undefined;
      if (entry === undefined || !isPointer(entry)) continue;
      yield { key, version: entry.version, expiresAt: entry.expiresAt, pointer: decodePlace(entry.value) };
    }
  }
}

/** A value that was read from an object. */
export class FetchedValue implements MovingValue {
  readonly key: Uint8Array;
  readonly version: number;
  readonly value: Uint8Array;

  constructor({ key, version }: OffloadedEntry, value: Uint8Array) {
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

/** The offloaded values of the entries for which `isWanted` is true, in groups. The keys of missing or damaged ones go to `lost`. */
export async function* offloadedValues(
  context: TierContext,
  holder: Holder,
  isWanted: (entry: OffloadedEntry) => boolean,
  lost: UnreadableKeys,
): AsyncGenerator<FetchedValue[], void, undefined> {
  let entries: OffloadedEntry[] = [];
  let bytes = 0;
  for await (const entry of pointersIn(context, holder, lost)) {
    if (!isWanted(entry)) continue;
    entries.push(entry);
    bytes += entry.pointer.valueBytes;
    if (bytes < BYTES_AT_ONCE && entries.length < VALUES_AT_ONCE) continue;
    yield await valuesOf(context, entries, lost);
    entries = [];
    bytes = 0;
  }
  yield await valuesOf(context, entries, lost);
}

/**
 * Reads the values of `entries`. After damage it bisects them, but reads nothing more of an object that is
 * missing.
 */
async function valuesOf(
  context: TierContext,
  entries: readonly OffloadedEntry[],
  lost: UnreadableKeys,
): Promise<FetchedValue[]> {
  try {
    const found = await context.values.readAll(entries.map(({ pointer }) => pointer));
    return entries.map((entry, index) => new FetchedValue(entry, found[index]!));
  } catch (error) {
    if (!isLostValue(error)) throw error;
    const objectIds = [...new Set(entries.map(({ pointer }) => pointer.objectId))];
    if (entries.length === 1 || (objectIds.length === 1 && errorCode(error) !== 'TIERING_CORRUPT')) {
      for (const { key } of entries) lost.add(key, error as Error);
      return [];
    }
    const firstIds = new Set(objectIds.slice(0, objectIds.length / 2));
    const isFirst = ({ pointer }: OffloadedEntry, index: number): boolean =>
      firstIds.size > 0 ? firstIds.has(pointer.objectId) : index < entries.length / 2;
    const second = entries.filter((entry, index) => !isFirst(entry, index));
    return [
      ...(await valuesOf(context, entries.filter(isFirst), lost)),
      ...(await valuesOf(context, second, lost)),
    ];
  }
}
