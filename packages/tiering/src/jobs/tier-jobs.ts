/**
 * The jobs of a tier, which run one after the other: migration by age and by disk usage, fetching everything back, garbage
 * collection, and verification. The last error is kept for {@link TierStats}; the next run tries again.
 */
import { isDeepStrictEqual } from 'node:util';
import { checkKnownOptions } from '@htkv/store';
import { errorCode } from '@htkv/state';
import { ArgumentTypeError } from '@htkv/state/internal';
import { realTime, TIMER_MS_MAX, untilAborted } from '@htkv/store/internal';

import { enginesOf } from '../local/holders.ts';
import type { Figures, ValueCount } from '../local/records.ts';
import { adoptOrphans, GarbageCollector, type GarbageReport } from './garbage.ts';
import { storeUncertain } from '../base/failure.ts';
import { isLostValue, UnreadableKeys } from '../base/lost-keys.ts';
import { Migration } from './migration.ts';
import { fetchValues, NOTHING_MOVED, sumOfMoves, type MoveReport } from './mover.ts';
import { claimPrefix, readMarker, releasePrefix, takePrefix } from './owner.ts';
import { allHolders } from './scans.ts';
import type { TierContext } from './tier-context.ts';
import { findLoss, lossOf, verify, type TierCheck } from './verification.ts';

export interface TierStatus {
  readonly objects: number;
  readonly objectBytes: number;
  /** The number of offloaded values, and their total length. */
  readonly values: number;
  readonly valueBytes: number;
  /**
   * Totals of offloaded values since the tier was opened. `returned` and `requests` cover the same period.
   */
  readonly moved: MoveReport;
  readonly returned: number;
  readonly requests: number;
  /**
   * The last job error, cleared when a job succeeds. Otherwise, the error for a lost value, cleared when a
   * verification finds no damage.
   */
  readonly failure: { readonly code: string | undefined; readonly message: string } | undefined;
}

/**
 * Statistics as of the last job. `values` and `valueBytes` do not reflect values that were deleted,
 * overwritten or made local after `countedAt`.
 */
export interface TierStats extends TierStatus {
  /** The part of `objectBytes` that is in unused objects. */
  readonly garbageBytes: number;
  /** The time of the last scan that counted the values, in milliseconds since the epoch. */
  readonly countedAt: number | undefined;
  /** When a job that contacts the object store last succeeded. */
  readonly lastSuccessAt: number | undefined;
  /** The number of failed jobs and detected losses since the tier was opened. */
  readonly failures: number;
}

const DAY_MS = 86_400_000;
/** The periodic job scans at most so often in the shortest of its times, and in a day. */
const SCANS_PER_PERIOD = 8;
/** On a cluster, the mover keeps its turn for so many intervals. */
const INTERVALS_PER_TURN = 2.5;

export class TierJobs {
  readonly #context: TierContext;
  readonly #migration: Migration;
  readonly #collector: GarbageCollector;
  readonly #ended = new AbortController();
  #last: Promise<unknown> = Promise.resolve();
  #moved: MoveReport = NOTHING_MOVED;
  /** The figures as the last job has left them. */
  #figures: Figures;
  /** The count of offloaded values, as the running job knows it. */
  #count: ValueCount;
  #failure: unknown;
  #loss: Error | undefined;
  #failures = 0;
  #lastSuccessAt: number | undefined;
  /** The number of offloaded values that became local again because they were read. */
  returned = 0;

  /** @internal */
  constructor(context: TierContext, figures: Figures) {
    this.#context = context;
    this.#figures = figures;
    this.#count = figures.count;
    this.#migration = new Migration(this.#context);
    this.#collector = new GarbageCollector(this.#context, (count) => (this.#count = count));
    if (this.#context.settings.intervalMs > 0 && !this.#isUncertain) void this.#runPeriodically();
  }

  /**
   * Offloads the values that were unused for `ageMs` (default: `migrationAgeMs`), and more under disk
   * pressure. Rejects with a `TIERING_*` code; values offloaded before the failure stay offloaded.
   */
  async migrate(ageMs?: number): Promise<MoveReport> {
    // Options in place of the age would compare as NaN.
    if (typeof ageMs === 'object' && Number.isNaN(Number(ageMs))) {
      throw new ArgumentTypeError('ageMs must be a number, received an object');
    }
    return this.#asOwner((lost) => this.#migrate(lost, ageMs ?? undefined));
  }

  /** Tests the object store. Rejects with a `TIERING_*` code if values cannot be offloaded. */
  reach(): Promise<void> {
    if (this.#isUncertain) return this.#next(async () => void (await readMarker(this.#context)));
    return this.#next(() => this.#inTurn(() => claimPrefix(this.#context, false)));
  }

  /**
   * Makes a restored or copied store the owner of its prefix; the former owner can then only read. Objects
   * unknown to this store become garbage, and the result is their number. If values cannot be read, rejects
   * with their `keys`.
   */
  takeOver(): Promise<number> {
    return this.#asMover(async () => {
      await takePrefix(this.#context);
      return adoptOrphans(this.#context);
    });
  }

  /** Removes objects that have been garbage for `keepGarbageMs`, and rewrites those that are mostly garbage. */
  collectGarbage(): Promise<GarbageReport> {
    return this.#asOwner((lost) => this.#collector.collect(lost));
  }

  /**
   * Immediately erases all deleted, overwritten and expired values, and all unknown objects under the prefix,
   * ignoring `keepGarbageMs`. Earlier backups lose the values in the removed objects.
   */
  erase(): Promise<GarbageReport> {
    return this.#asOwner(async (lost) => {
      const loss = await findLoss(this.#context);
      // Objects that the store does not know hold deleted values too. While its own are missing, they may be the only copies.
      if (loss === undefined) await adoptOrphans(this.#context);
      const report = await this.#collector.erase(lost);
      if (loss !== undefined) throw loss;
      return report;
    });
  }

  /**
   * Downloads all offloaded values into the store, and resolves with their number once they are durable. If
   * some are missing or damaged, downloads the rest and rejects with an error whose `keys` property lists the
   * first 10,000.
   */
  fetchAll(): Promise<number> {
    return this.#asMover((lost) => this.#fetchAll(lost));
  }

  /**
   * Downloads all values as {@link fetchAll} does, then removes the tier's system keys from the store and its
   * ownership claim from the bucket. The objects are kept for backups. To remove all traces of the tier from
   * the log, then call the engine's `runCompactionNow({ whole: true })`.
   */
  retire(): Promise<number> {
    return this.#asMover(async (lost) => {
      const count = await this.#fetchAll(lost);
      if (lost.added > 0) return count;
      // Credentials that only read are enough to leave. A claim that stays is named when the prefix is next used.
      await releasePrefix(this.#context).catch(() => undefined);
      await this.#context.records.clear();
      this.#count = await this.#context.records.count();
      return count;
    });
  }

  /**
   * Downloads all objects and verifies every value. With `quick`, only checks the existence and length of the
   * objects in use. Rejects if the object store cannot be read.
   */
  async verify(options: { readonly quick?: boolean | undefined } = {}): Promise<TierCheck> {
    checkKnownOptions(options, ['quick'], 'options');
    const { quick = false } = options;
    if (typeof quick !== 'boolean') throw new ArgumentTypeError('quick must be a boolean');
    return this.#next(async () => {
      const check = await verify(this.#context, quick);
      const loss = lossOf(check);
      if (loss !== undefined) this.recordLoss(loss);
      else if (!quick || errorCode(this.#loss) === 'TIERING_OBJECT_MISSING') this.#loss = undefined;
      return check;
    }, false);
  }

  /** @internal Makes a value that cannot be read the tier's failure, until a verification finds no damage. */
  recordLoss(error: Error): void {
    if (!isLostValue(error)) return;
    if (this.#loss === undefined) this.#failures += 1;
    this.#loss = error;
  }

  /** Totals of offloaded values since the tier was opened. */
  get moved(): MoveReport {
    return this.#moved;
  }

  /** The number of requests for values since the tier was opened. */
  get requests(): number {
    return this.#context.values.requests;
  }

  /** Scans all entries and resolves with exact statistics. Does not contact the object store. */
  async status(): Promise<TierStatus> {
    const { objects, objectBytes } = await this.#context.records.figures();
    const { values, valueBytes } = await new GarbageCollector(this.#context, () => {}).scan(
      new UnreadableKeys(),
    );
    const { moved, returned, requests, failure } = this.stats();
    return { objects, objectBytes, values, valueBytes, moved, returned, requests, failure };
  }

  /** Statistics as of the last job. O(1). */
  stats(): TierStats {
    const failure = this.#failure ?? this.#loss;
    const { count, ...objects } = this.#figures;
    return {
      ...objects,
      countedAt: undefined,
      ...count,
      moved: this.#moved,
      returned: this.returned,
      requests: this.requests,
      lastSuccessAt: this.#lastSuccessAt,
      failures: this.#failures,
      failure:
        failure === undefined ? undefined : { code: errorCode(failure), message: (failure as Error).message },
    };
  }

  /** Stops the running job after its current step. */
  async close(): Promise<void> {
    this.#ended.abort();
    await this.#last;
  }

  /** A store that has lost writes does not know which objects are in use, so nothing in the object store may change. */
  get #isUncertain(): boolean {
    return this.#context.backend.local.supports.uncertainUpToVersion !== undefined;
  }

  async #migrate(lost: UnreadableKeys, ageMs: number | undefined, restMs?: number): Promise<MoveReport> {
    const { backend, reads } = this.#context;
    for (const engine of enginesOf(backend.local)) reads.of(engine).fit();
    const migration = this.#migration;
    await migration.fetchKept(lost);
    const old = await (ageMs === undefined
      ? migration.moveDue(lost, restMs)
      : migration.moveOlder(ageMs, lost));
    this.#add(old);
    const underPressure = await migration.relievePressure(lost);
    this.#add(underPressure);
    return sumOfMoves(old, underPressure);
  }

  #add(moved: MoveReport): void {
    const { values, valueBytes } = this.#count;
    this.#moved = sumOfMoves(this.#moved, moved);
    this.#count = { ...this.#count, values: values + moved.values, valueBytes: valueBytes + moved.bytes };
  }

  async #fetchAll(lost: UnreadableKeys): Promise<number> {
    const context = this.#context;
    let count = 0;
    for (const holder of allHolders(context)) count += await fetchValues(context, holder, lost);
    await context.backend.sync();
    await this.#collector.scan(lost);
    return count;
  }

  #asOwner<Result>(job: (lost: UnreadableKeys) => Promise<Result>): Promise<Result> {
    return this.#asMover(async (lost) => {
      await claimPrefix(this.#context, true);
      return job(lost);
    });
  }

  #asMover<Result>(job: (lost: UnreadableKeys) => Promise<Result>): Promise<Result> {
    return this.#next(() => this.#context.backend.asMover(() => this.#writing(job)));
  }

  /**
   * Runs `job` unless it is the turn of another node. Then this one only checks that it reaches the bucket.
   */
  async #inTurn(job: (lost: UnreadableKeys) => Promise<void>): Promise<void> {
    const { backend, settings } = this.#context;
    try {
      await backend.asMover(() => this.#writing(job), INTERVALS_PER_TURN * settings.intervalMs);
    } catch (error) {
      if (errorCode(error) !== 'TIERING_OTHER_MOVER') throw error;
      this.#figures = await this.#context.records.figures();
      await readMarker(this.#context);
    }
  }

  /** Stores the count of values for other programs and nodes. Rejects for the keys that `job` could not read, once it is done. */
  async #writing<Result>(job: (lost: UnreadableKeys) => Promise<Result>): Promise<Result> {
    if (this.#isUncertain) throw storeUncertain();
    const { records } = this.#context;
    const lost = new UnreadableKeys();
    this.#count = await records.count();
    try {
      const result = await job(lost);
      if (!isDeepStrictEqual(this.#count, await records.count())) await records.setCount(this.#count);
      const { failure } = lost;
      if (failure !== undefined) throw failure;
      return result;
    } finally {
      this.#figures = await records.figures().catch(() => this.#figures);
    }
  }

  /** Runs jobs one after the other. The success of one that only reads does not show that values can move. */
  #next<Result>(job: () => Promise<Result>, showsHealth = true): Promise<Result> {
    const done = this.#last.then(() => {
      this.#context.requireOpen();
      return job();
    });
    const recordSuccess = (): void => {
      this.#failure = undefined;
      this.#lastSuccessAt = this.#context.now();
    };
    const recordFailure = (error: unknown): void => {
      if (errorCode(error) === 'TIERING_OTHER_MOVER') return;
      this.#failure = error;
      this.#failures += 1;
    };
    this.#last = done.then(showsHealth ? recordSuccess : undefined, recordFailure);
    return done;
  }

  async #runPeriodically(): Promise<void> {
    const { signal } = this.#ended;
    const { settings, onFailure } = this.#context;
    const { intervalMs, migrationAgeMs, keepGarbageMs, eraseWithinMs } = settings;
    const run = async (lost: UnreadableKeys): Promise<void> => {
      await claimPrefix(this.#context, true);
      await this.#migrate(lost, undefined, Math.min(migrationAgeMs, DAY_MS) / SCANS_PER_PERIOD);
      const periodMs = Math.min(migrationAgeMs, keepGarbageMs, eraseWithinMs, DAY_MS);
      await this.#collector.collect(lost, periodMs / SCANS_PER_PERIOD);
    };
    while (!signal.aborted) {
      try {
        for (let left = intervalMs; left > 0; left -= TIMER_MS_MAX) {
          const { promise, resolve } = Promise.withResolvers<void>();
          await untilAborted(promise, signal).finally(
            realTime.whenever(Math.min(left, TIMER_MS_MAX), resolve),
          );
        }
        await this.#next(() => this.#inTurn(run));
      } catch (error) {
        // The next run tries again. A listener that throws must not end the runs.
        if (!signal.aborted) queueMicrotask(() => onFailure(error as Error));
      }
    }
  }
}
