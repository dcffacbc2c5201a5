/** Chooses the values that move to the object store: by age, and by the room that the store takes on disk. */
import type { EntryHead } from '@htkv/engine';
import { joinBytes, startsWith, utf8 } from '@htkv/state';

import type { MovingValue } from '../format/packed-object.ts';
import { enginesOf, holdersOf, type Holder } from '../local/holders.ts';
import type { EngineReads } from '../local/read-ages.ts';
import { moveValues, type MoveReport } from './mover.ts';
import { headGroups } from './scans.ts';
import type { TierParts } from './tier-context.ts';

/** Share of the limit that is in use when values stop to move for want of room. */
const LOW_WATER = 0.8;

/** Moves all values that are at least `ageMs` old. */
export async function migrate(parts: TierParts, ageMs: number): Promise<MoveReport> {
  return moveValues(parts, (holder) => valuesFrom(parts, holder, ageMs));
}

/**
 * The age from which on values have to move so that the store has room again; undefined if it has enough. A full device has
 * no more than the store takes now.
 */
export async function ageToFreeRoom(parts: TierParts): Promise<number | undefined> {
  const stats = enginesOf(parts.store).map((engine) => engine.stats());
  const taken = stats.reduce((sum, { logBytes, valueBytes }) => sum + logBytes + valueBytes, 0);
  const isFull = stats.some(({ readOnlyReason }) => readOnlyReason === 'noSpace');
  const { diskBytesMax } = parts.settings;
  if (taken <= diskBytesMax && !isFull) return undefined;
  const ages = new AgeSizes();
  for (const holder of holdersOf(parts.store)) {
    for await (const group of headGroups(parts, holder)) {
      const ageOf = agesNow(parts, holder);
      for (const [key, head] of group) {
        const age = ageOf(key, head);
        if (age !== undefined) ages.add(age, head.valueBytes);
      }
    }
  }
  return ages.ageWith(taken - LOW_WATER * Math.min(taken, diskBytesMax));
}

/** A value in the engine. */
class LocalValue implements MovingValue {
  readonly #reads: EngineReads;
  readonly key: Uint8Array;
  readonly version: number;
  readonly valueBytes: number;

  constructor(reads: EngineReads, key: Uint8Array, { version, valueBytes }: EntryHead) {
    this.#reads = reads;
    this.key = key;
    this.version = version;
    this.valueBytes = valueBytes;
  }

  copyTo(target: Uint8Array, offset: number): number | undefined {
    return this.#reads.copyUnnoticed(this.key, target, offset);
  }
}

async function* valuesFrom(
  parts: TierParts,
  holder: Holder,
  ageMs: number,
): AsyncGenerator<Iterable<MovingValue>, void, undefined> {
  const reads = parts.reads.of(holder.engine);
  for await (const group of headGroups(parts, holder)) {
    const ageOf = agesNow(parts, holder);
    const old: MovingValue[] = [];
    for (const [key, head] of group) {
      if ((ageOf(key, head) ?? -1) >= ageMs) old.push(new LocalValue(reads, key, head));
    }
    yield old;
  }
}

/** How long ago an entry was written or read, in milliseconds; undefined if its value stays here. */
function agesNow(
  { settings, now, reads: allReads }: TierParts,
  { engine, prefix }: Holder,
): (key: Uint8Array, head: EntryHead) => number | undefined {
  const kept = settings.keep.map((each) => joinBytes(prefix, utf8(each)));
  const reads = allReads.of(engine);
  const time = now();
  reads.advance();
  return (key, { outside, valueBytes, timestamp, expiresAt }) => {
    if (outside === true || valueBytes < settings.valueBytesMin) return undefined;
    // It is gone before it would have been worth the way.
    if (expiresAt !== undefined && expiresAt - time < settings.migrationAgeMs) return undefined;
    if (kept.some((each) => startsWith(key, each))) return undefined;
    return Math.max(0, Math.min(time - timestamp, reads.ageOf(key)));
  };
}

/** How many bytes have which age, on a logarithmic scale. */
class AgeSizes {
  readonly #bytes = new Float64Array(1024);

  add(age: number, bytes: number): void {
    this.#bytes[Math.min(1023, Math.floor(16 * Math.log2(1 + Math.max(0, age))))]! += bytes;
  }

  /** The highest age with at least `bytes` of that age or older; 0 if there are not so many. */
  ageWith(bytes: number): number {
    let found = 0;
    for (let step = 1023; step > 0; step -= 1) {
      found += this.#bytes[step]!;
      if (found >= bytes) return 2 ** (step / 16) - 1;
    }
    return 0;
  }
}
