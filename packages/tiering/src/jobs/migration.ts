/** Chooses the values that move to the object store: by their age, and under pressure the least recently used. */
import { errorCode, type EntryHead, type SingleNodeEngine } from '@htkv/engine';
import { startsWith, utf8 } from '@htkv/state';
import { joinBytes } from '@htkv/state/internal';

import type { MovingValue } from '../format/packed-object.ts';
import { POINTER_BYTES } from '../format/pointer.ts';
import { enginesOf, holdersOf, namespaceHoldersOf, type Holder } from '../local/holders.ts';
import type { UnreadableKeys } from '../base/lost-keys.ts';
import { fetchValues, moveValues, NOTHING_MOVED, type MoveReport } from './mover.ts';
import { changesOf, headerGroups, unlessDamaged } from './scans.ts';
import type { TierContext } from './tier-context.ts';

/** Share of the limit that is in use when values stop moving under pressure. */
const LOW_WATER = 0.8;
/** Ages are grouped on a logarithmic scale, in so many classes for each doubling. */
const CLASSES_PER_DOUBLING = 16;
const AGE_CLASSES = 1024;

/** Whether a value moves that was last written or read `age` milliseconds ago. */
type Choice = (age: number, header: EntryHead) => boolean;

/** What a complete scan for old values has found. */
interface AgeScan {
  readonly at: number;
  readonly changes: number;
  readonly movesNamespaces: boolean;
  /** No value that the scan left local, and that may move, was last used before this time. */
  readonly oldestUse: number;
}

export class Migration {
  readonly #context: TierContext;
  #ageScan: AgeScan | undefined;
  /** The change count at the last scan that left nothing that could move under pressure. */
  #exhaustedAt: number | undefined;
  #timesFull = 0;
  #hasCompacted = false;
  #hasFetchedKept = false;

  constructor(context: TierContext) {
    this.#context = context;
  }

  /**
   * Moves the values that are older than `migrationAgeMs`. It scans the store unless the last scan shows that none is; with
   * `restMs`, also not within that time of the last scan, and not for writes with old timestamps of their own.
   */
  async moveDue(lost: UnreadableKeys, restMs?: number): Promise<MoveReport> {
    const { now, settings } = this.#context;
    const last = this.#ageScan;
    const time = now();
    if (last !== undefined && last.at <= time && last.movesNamespaces === (await this.#movesNamespaces())) {
      const isUnchanged = last.changes === changesOf(this.#context);
      const oldestUse = isUnchanged ? last.oldestUse : Math.min(last.oldestUse, last.at);
      const isNoneDue = time - oldestUse < settings.migrationAgeMs;
      if (restMs === undefined ? isNoneDue && isUnchanged : isNoneDue || time - last.at < restMs)
        return NOTHING_MOVED;
    }
    return this.moveOlder(settings.migrationAgeMs, lost);
  }

  /** Brings back values that moved before the settings said that they stay. The settings do not change, so once is enough. */
  async fetchKept(lost: UnreadableKeys): Promise<void> {
    if (this.#hasFetchedKept) return;
    const context = this.#context;
    const { local } = context.backend;
    const lostBefore = lost.added;
    for (const holder of holdersOf(local)) {
      for (const kept of context.settings.keep)
        await fetchValues(context, { ...holder, prefix: joinBytes(holder.prefix, utf8(kept)) }, lost);
    }
    if ((await context.records.settings()).namespaces === false)
      for (const holder of namespaceHoldersOf(local)) await fetchValues(context, holder, lost);
    this.#hasFetchedKept = lost.added === lostBefore;
  }

  /** Moves all values that are at least `ageMs` old, except those that expire within that time. */
  async moveOlder(ageMs: number, lost: UnreadableKeys): Promise<MoveReport> {
    const context = this.#context;
    const scan = {
      at: context.now(),
      changes: changesOf(context),
      movesNamespaces: await this.#movesNamespaces(),
    };
    const lostBefore = lost.added;
    let oldest = Number.NEGATIVE_INFINITY;
    this.#ageScan = undefined;
    const moved = await this.#move(scan.at, lost, (age, { expiresAt = Number.POSITIVE_INFINITY }) => {
      if (expiresAt - scan.at < Math.min(ageMs, context.settings.migrationAgeMs)) return false;
      if (age >= ageMs) return true;
      oldest = Math.max(oldest, age);
      return false;
    });
    // A read mark ages a whole step at a time.
    const { stepMs } = context.reads.of(enginesOf(context.backend.local)[0]!);
    if (lost.added === lostBefore) this.#ageScan = { ...scan, oldestUse: scan.at - oldest - stepMs };
    return moved;
  }

  /**
   * If the store is larger than `diskBytesMax`, or its device was full since the last call, moves the least recently used
   * values until it is at the low-water mark. The limit of a full device is what the store takes now.
   */
  async relievePressure(lost: UnreadableKeys): Promise<MoveReport> {
    const context = this.#context;
    const { diskBytesMax } = context.settings;
    const engines = enginesOf(context.backend.local);
    // An engine counts the values in files of their own from its first compaction on.
    if (!this.#hasCompacted && Number.isFinite(diskBytesMax)) await this.#compact(engines);
    const { bytes, timesFull, isFull } = spaceOf(engines);
    if (bytes <= diskBytesMax && !isFull && timesFull <= this.#timesFull) return NOTHING_MOVED;
    const changes = changesOf(context);
    if (changes === this.#exhaustedAt) return NOTHING_MOVED;
    await this.#compact(engines);
    // Garbage that a snapshot or a watch still needs is removed later without help.
    const excess = spaceOf(engines).liveBytes - LOW_WATER * Math.min(bytes, diskBytesMax);
    const moved = excess > 0 ? await this.#moveLeastRecent(excess, lost) : NOTHING_MOVED;
    if (moved.values > 0) await this.#compact(engines);
    else if (excess > 0) this.#exhaustedAt = changes;
    this.#timesFull = spaceOf(engines).timesFull;
    return moved;
  }

  /** A first scan sums the bytes of each age. The second takes the oldest classes whole, and of the last one what is missing. */
  async #moveLeastRecent(bytes: number, lost: UnreadableKeys): Promise<MoveReport> {
    const time = this.#context.now();
    const saved = new Float64Array(AGE_CLASSES);
    await this.#move(time, lost, (age, { valueBytes }) => {
      saved[classOf(age)]! += Math.max(0, valueBytes - POINTER_BYTES);
      return false;
    });
    if (saved.every((each) => each === 0)) return NOTHING_MOVED;
    let [youngest, missing] = [AGE_CLASSES - 1, bytes];
    for (; youngest > 0 && saved[youngest]! < missing; youngest -= 1) missing -= saved[youngest]!;
    return this.#move(time, lost, (age, { valueBytes }) => {
      if (valueBytes <= POINTER_BYTES || classOf(age) < youngest) return false;
      if (classOf(age) > youngest) return true;
      const isNeeded = missing > 0;
      missing -= valueBytes - POINTER_BYTES;
      return isNeeded;
    });
  }

  async #move(time: number, lost: UnreadableKeys, isChosen: Choice): Promise<MoveReport> {
    const context = this.#context;
    const { backend, settings } = context;
    const ofNamespaces = (await this.#movesNamespaces()) ? namespaceHoldersOf(backend.local) : [];
    function* holders(): Generator<Holder, void, undefined> {
      yield* holdersOf(backend.local);
      yield* ofNamespaces;
    }
    return moveValues(context, holders(), async function* (holder) {
      const { engine, space, prefix } = holder;
      const kept = ofNamespaces.includes(holder)
        ? []
        : settings.keep.map((each) => joinBytes(prefix, utf8(each)));
      const reads = context.reads.of(engine);
      reads.advance();
      for await (const group of headerGroups(context, holder, lost)) {
        const chosen: MovingValue[] = [];
        for (const [key, header] of group) {
          const { outside, version, valueBytes, timestamp } = header;
          if (outside === true || valueBytes < settings.valueBytesMin || valueBytes > backend.valueBytesMax)
            continue;
          if (kept.some((each) => startsWith(key, each))) continue;
          if (!isChosen(Math.max(0, Math.min(time - timestamp, reads.ageOf(space, key))), header)) continue;
          const copyTo = (target: Uint8Array, offset: number): number | undefined =>
            unlessDamaged(key, lost, () => reads.copyUnmarked(space, key, target, offset));
          chosen.push({ key, version, valueBytes, copyTo });
        }
        yield chosen;
      }
    });
  }

  async #movesNamespaces(): Promise<boolean> {
    const { backend, records } = this.#context;
    return backend.movesSystemKeys && (await records.settings()).namespaces === true;
  }

  async #compact(engines: readonly SingleNodeEngine[]): Promise<void> {
    for (const engine of engines) {
      await engine.runCompactionNow().catch((error: unknown) => {
        // Moving values frees space all the same, and the engine reports both by itself.
        if (errorCode(error) !== 'STORAGE_NO_SPACE' && errorCode(error) !== 'STORAGE_CORRUPT') throw error;
      });
    }
    this.#hasCompacted = true;
  }
}

function spaceOf(engines: readonly SingleNodeEngine[]): {
  bytes: number;
  liveBytes: number;
  timesFull: number;
  isFull: boolean;
} {
  const sum = { bytes: 0, liveBytes: 0, timesFull: 0, isFull: false };
  for (const { logBytes, valueBytes, segments, space } of engines.map((each) => each.stats())) {
    sum.bytes += logBytes + valueBytes;
    sum.liveBytes += valueBytes;
    for (const { bytes, garbageBytes, isObsolete } of segments) {
      if (!isObsolete) sum.liveBytes += bytes - garbageBytes;
    }
    sum.timesFull += space.timesFull;
    sum.isFull ||= space.noSpaceSince !== undefined;
  }
  return sum;
}

function classOf(age: number): number {
  return Math.min(AGE_CLASSES - 1, Math.floor(CLASSES_PER_DOUBLING * Math.log2(1 + age)));
}
