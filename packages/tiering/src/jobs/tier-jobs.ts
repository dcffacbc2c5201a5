/**
 * The jobs of a tier, which run one after the other: migration by age and by disk usage, fetching everything back, garbage
 * collection, and verification. The last error is kept for {@link TierStatus}; the next run tries again.
 */
import { setTimeout } from 'node:timers/promises';
import { ArgumentTypeError, errorCode, type SetCommand } from '@htkv/state';

import { Slices } from '../base/slices.ts';
import { readObject } from '../format/object-format.ts';
import { enginesOf, holdersOf, type Holder } from '../local/holders.ts';
import { TIMER_MS_MAX } from '../objects/requests.ts';
import { adoptOrphans, collectGarbage, type GarbageReport } from './garbage.ts';
import { isDamage, LostKeys, withKeys } from './lost-keys.ts';
import { ageToFreeRoom, migrate } from './migration.ts';
import { NOTHING_MOVED, sumOfMoves, type MoveReport } from './mover.ts';
import { claimPrefix, releasePrefix, takePrefix } from './owner.ts';
import { heldPlaces, valuesOutside, type HeldPlace } from './scans.ts';
import type { TierParts } from './tier-context.ts';

export interface TierStatus {
  readonly objects: number;
  readonly objectBytes: number;
  /** Keys whose values lie in objects, and the length of these. */
  readonly values: number;
  readonly valueBytes: number;
  /** Since the tier was opened. */
  readonly moved: MoveReport;
  readonly returned: number;
  readonly requests: number;
  /** The last failure of a job, until one succeeds. */
  readonly failure: { readonly code: string | undefined; readonly message: string } | undefined;
}

export interface TierCheck {
  readonly objects: number;
  readonly values: number;
  /** What is missing or damaged; empty if all is as written. An error that counts missing values has their `keys`. */
  readonly damages: readonly Error[];
}

export class TierJobs {
  readonly #parts: TierParts;
  readonly #ended = new AbortController();
  #last: Promise<unknown> = Promise.resolve();
  #moved: MoveReport = NOTHING_MOVED;
  #failure: unknown;
  /** Values that came back because they were read. */
  returned = 0;

  constructor(parts: TierParts) {
    this.#parts = parts;
    if (parts.settings.intervalMs > 0) void this.#runPeriodically();
  }

  /**
   * Moves the values that were neither written nor read for `ageMs`, by default those that are due, and then as many as it
   * takes to have room. Rejects with a code of `TIERING_*`; what was moved by then stays there.
   */
  migrate(ageMs?: number): Promise<MoveReport> {
    return this.#next(async () => {
      // Options in place of the age would compare as NaN.
      if (typeof ageMs === 'object' && Number.isNaN(Number(ageMs))) {
        throw new ArgumentTypeError('expected ageMs to be a number, got an object');
      }
      await claimPrefix(this.#parts, true);
      return this.#migrate(ageMs ?? this.#parts.settings.migrationAgeMs);
    });
  }

  /** Asks the object store. Rejects with a code of `TIERING_*` that says why values cannot move there now. */
  reach(): Promise<void> {
    return this.#next(() => claimPrefix(this.#parts, false));
  }

  /**
   * Makes this store the owner of its prefix, for a restored backup or a copy whose original is gone: the former owner moves
   * and removes nothing from then on. Objects there that this store does not know become garbage; resolves with their number.
   */
  takeOver(): Promise<number> {
    return this.#next(async () => {
      await takePrefix(this.#parts);
      return adoptOrphans(this.#parts);
    });
  }

  /** Removes what is garbage in the object store; see `garbage.ts`. */
  collectGarbage(): Promise<GarbageReport> {
    return this.#next(async () => {
      await claimPrefix(this.#parts, true);
      return collectGarbage(this.#parts);
    });
  }

  /**
   * Brings all values back into the store. Resolves with their number, once they are durable. If some are missing or damaged,
   * it brings back the others, and rejects with an error that has the `keys` of the first 10,000.
   */
  fetchAll(): Promise<number> {
    return this.#next(() => this.#fetchAll());
  }

  /**
   * As {@link fetchAll}, and then removes the tier's records from the store, and its claim from the bucket. The objects stay, for
   * backups. After `runCompactionNow({ whole: true })` of the engine, nothing in the log says that there was a tier.
   */
  retire(): Promise<number> {
    return this.#next(async () => {
      const count = await this.#fetchAll();
      // Credentials that only read are enough to leave. A claim that stays is named when the prefix is next used.
      await releasePrefix(this.#parts).catch(() => undefined);
      await this.#parts.records.clear();
      return count;
    });
  }

  /**
   * Reads all objects whole, and looks for each place in them. Rejects if the object store cannot be read. O(bytes in the object
   * store).
   */
  verify(): Promise<TierCheck> {
    return this.#next(async () => {
      const { objects, records } = this.#parts;
      const damages: Error[] = [];
      const known = await records.all();
      const starts = new Map<string, ReadonlySet<number>>();
      for (const [objectId, { state, bytes }] of known) {
        if (state !== 'there') continue;
        try {
          const object = await objects.read(objectId, 0, bytes + 1);
          starts.set(objectId, new Set(readObject(object, objectId).map(({ offset }) => offset)));
        } catch (error) {
          // An object that cannot be read now is not damaged.
          if (!isDamage(error)) throw error;
          damages.push(error as Error);
        }
      }
      let values = 0;
      const lost: HeldPlace[] = [];
      for await (const held of heldPlaces(this.#parts)) {
        values += 1;
        if (starts.get(held.place.objectId)?.has(held.place.offset) !== true) lost.push(held);
      }
      for (const [objectId, held] of Map.groupBy(lost, ({ place }) => place.objectId)) {
        const keys = held.map(({ key }) => key);
        damages.push(withKeys(new Error(`object ${objectId}: ${keys.length} values are missing`), keys));
      }
      return { objects: starts.size, values, damages };
    });
  }

  /** What was moved since the tier was opened. */
  get moved(): MoveReport {
    return this.#moved;
  }

  /** Requests for values since then. */
  get requests(): number {
    return this.#parts.values.requests;
  }

  async status(): Promise<TierStatus> {
    const known = [...(await this.#parts.records.all()).values()];
    let values = 0;
    let valueBytes = 0;
    for await (const { place } of heldPlaces(this.#parts)) {
      values += 1;
      valueBytes += place.valueBytes;
    }
    const failure = this.#failure;
    return {
      objects: known.length,
      objectBytes: known.reduce((bytes, record) => bytes + record.bytes, 0),
      values,
      valueBytes,
      moved: this.#moved,
      returned: this.returned,
      requests: this.#parts.values.requests,
      failure:
        failure === undefined ? undefined : { code: errorCode(failure), message: (failure as Error).message },
    };
  }

  /** Resolves when the running job has ended, which it does at its next step. */
  async close(): Promise<void> {
    this.#ended.abort();
    await this.#last;
  }

  async #migrate(ageMs: number): Promise<MoveReport> {
    let moved = await migrate(this.#parts, ageMs);
    const age = await ageToFreeRoom(this.#parts);
    if (age !== undefined) {
      moved = sumOfMoves(moved, await migrate(this.#parts, age));
      for (const engine of enginesOf(this.#parts.store)) await engine.runCompactionNow();
    }
    this.#moved = sumOfMoves(this.#moved, moved);
    return moved;
  }

  async #fetchAll(): Promise<number> {
    let count = 0;
    const lost = new LostKeys();
    for (const holder of holdersOf(this.#parts.store)) count += await this.#fetchInto(holder, lost);
    await this.#parts.records.settle();
    lost.requireNone();
    return count;
  }

  async #fetchInto(holder: Holder, lost: LostKeys): Promise<number> {
    const slices = new Slices();
    let count = 0;
    for await (const group of valuesOutside(this.#parts, holder, () => true, lost)) {
      for (const { key, version, value } of group) {
        const command: SetCommand = { type: 'set', key, value, ifVersion: version, move: 'inside' };
        if (holder.engine.submitSync(command) === 'applied') count += 1;
        if (slices.isOver) await slices.pause();
      }
    }
    return count;
  }

  /** Runs jobs one after the other. */
  #next<Result>(job: () => Promise<Result>): Promise<Result> {
    const done = this.#last.then(() => {
      this.#parts.requireOpen();
      return job();
    });
    this.#last = done.then(
      () => void (this.#failure = undefined),
      (error: unknown) => void (this.#failure = error),
    );
    return done;
  }

  async #runPeriodically(): Promise<void> {
    const { signal } = this.#ended;
    const { settings, onFailure } = this.#parts;
    while (!signal.aborted) {
      try {
        for (let left = settings.intervalMs; left > 0; left -= TIMER_MS_MAX) {
          await setTimeout(Math.min(left, TIMER_MS_MAX), undefined, { ref: false, signal });
        }
        await this.#next(async () => {
          await claimPrefix(this.#parts, true);
          await this.#migrate(settings.migrationAgeMs);
          await collectGarbage(this.#parts);
        });
      } catch (error) {
        // The next run tries again. A listener that throws must not end the runs.
        if (!signal.aborted) queueMicrotask(() => onFailure(error as Error));
      }
    }
  }
}
