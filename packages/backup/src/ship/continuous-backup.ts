/** A running backup: when its rounds run, what it reports, and how it ends. */
import type { Environment, SingleNodeEngine } from '@htkv/engine';
import { ShippingPort, type ClusterSeat } from '@htkv/engine/internal';
import { errorCode } from '@htkv/state';
import { checkKnownOptions } from '@htkv/store';
import { backOff, checkFunction, checkNumber, SHARD_KEYS, TIMER_MS_MAX } from '@htkv/store/internal';

import { checkBoolean } from '../base/check-options.ts';
import { backupFailure } from '../base/failure.ts';
import {
  BUCKET_OPTION_NAMES,
  openBucket,
  type BackupLocation,
  type Bucket,
  type BucketOptions,
} from '../bucket/open-bucket.ts';
import { prepareLocation } from '../bucket/prepare-location.ts';
import { OBJECT_BYTES } from '../format/piece.ts';
import { KEEP_MS } from '../timelines/expiry.ts';
import { Claim, holderOf, holderOfDirectory } from './claim.ts';
import { hasOwnTimeline } from './progress-record.ts';
import type { Job, ShipperContext } from './shipper-context.ts';
import { Shipper } from './shipper.ts';

export interface ContinuousBackupOptions extends BucketOptions {
  readonly to: BackupLocation;
  /** How often changes are shipped. Default: one second. */
  readonly intervalMs?: number | undefined;
  /** The retention period for point-in-time restores. Default: seven days. */
  readonly keepMs?: number | undefined;
  /** Also deletes the timelines of earlier stores once they are older than `keepMs`. Default: false. */
  readonly prune?: boolean | undefined;
  /**
   * Called for each failure, gap, lost object or conflict. Default: a process warning, at most once a minute
   * for each error code.
   */
  readonly onFailure?: ((error: Error) => void) | undefined;
}

/** Times are milliseconds since the epoch, by the store's clock. Counts are since the start of this backup. */
export interface BackupStats {
  /** Whether this process ships. The other processes of a shared store or a cluster report the figures of the one that does. */
  readonly isShipping: boolean;
  /** The timeline of this store. */
  readonly line: string | undefined;
  /** The age of the oldest unprotected write, accurate to one interval; 0 if there is none. */
  readonly lagMs: number;
  /** When all writes were last known to be shipped. */
  readonly lastSuccessAt: number | undefined;
  readonly failures: number;
  /** The current problem: a failure, a conflict of timelines, or `BACKUP_INCOMPLETE` while new writes cannot be restored yet. */
  readonly failure:
    | { readonly code: string | undefined; readonly message: string; readonly at: number }
    | undefined;
  /** The number of change objects uploaded; `bytes` is their total size. */
  readonly objects: number;
  readonly bytes: number;
  readonly snapshots: number;
  /** The number of snapshots taken because unshipped changes were no longer in the log. */
  readonly gaps: number;
  /** The keys uploaded so far of a snapshot without which new writes cannot be restored, such as the first. Otherwise absent. */
  readonly progress?: { readonly done: number; readonly total: number } | undefined;
}

export interface ContinuousBackup extends AsyncDisposable {
  /** Resolves when all writes so far can be restored. Rejects with the reason if one attempt fails; shipping continues. */
  flush(): Promise<void>;
  stats(): BackupStats;
  /**
   * Ships the remaining writes and stops, within `timeoutMs` (default: 10 seconds). Rejects with
   * `BACKUP_INCOMPLETE` if some were not shipped; the store's next backup ships them. Call this before
   * closing the engine.
   */
  close(options?: { readonly timeoutMs?: number | undefined }): Promise<void>;
}

/** How long a store that was backed up before waits for its bucket at the start. */
const START_WAIT_MS = 5000;
/** How long a start waits for the upload of its claim, and an end for its removal. */
const CLAIM_WAIT_MS = 1000;
const RETRY_MS_MAX = 30_000;
const WARNING_PAUSE_MS = 60_000;
const CLOSE_TIMEOUT_MS = 10_000;
const CLOSE_RETRY_MS = 250;
/** Once all writes are shipped, `close` abandons a request after this time, or a fifth of its timeout if that is more. */
const STALL_MS_MIN = 2000;
/** A requested compaction stops waiting for a request after this time. */
const COMPACTION_STALL_MS = 5000;
/** A backup that has protected no new write for this long reports a failure. */
const UNPROTECTED_MS_MAX = 1000;
/** Within this time after its start, a backup either works or has reported a failure. */
export const STARTUP_MS_MAX: number = 2 * UNPROTECTED_MS_MAX;
const UNPROTECTED = {
  code: 'BACKUP_INCOMPLETE',
  message:
    'new writes are not protected yet, because the backup is waiting for its bucket or for the upload of a snapshot; keep the store running and its directory intact',
};

const running = new WeakSet<SingleNodeEngine>();

/** With a `seat`, `engine` is the replica of that node. */
export async function startBackup(
  engine: SingleNodeEngine,
  options: ContinuousBackupOptions,
  seat?: ClusterSeat,
): Promise<ClaimingBackup> {
  checkBackupOptions(options);
  const { intervalMs = 1000, keepMs = KEEP_MS, prune = false, onFailure } = options;
  const port = requireShippable(engine, seat);
  if (running.has(engine))
    throw backupFailure(
      'BACKUP_RUNNING',
      'a continuous backup of this store is already running; close it first',
    );
  running.add(engine);
  let bucket: Bucket | undefined;
  try {
    const isResuming = seat === undefined && hasOwnTimeline(port);
    if (isResuming)
      await prepareLocation(options.to, options, port.dataDir).catch((error: unknown) => {
        // The first listing reports it.
        if (errorCode(error) !== 'TIERING_BUCKET_MISSING') throw error;
      });
    bucket = await openBucket(options.to, options, isResuming ? undefined : port.dataDir);
    const holder = seat === undefined ? holderOfDirectory(port.dataDir) : holderOf(seat.logId);
    const claim = new Claim(bucket, { holder, environment: port.environment }, intervalMs);
    const backup = new RunningBackup({
      engine,
      port,
      bucket,
      claim,
      seat,
      keepMs,
      prune,
      intervalMs,
      onFailure,
    });
    await backup.start(isResuming);
    return backup;
  } catch (error) {
    bucket?.close();
    running.delete(engine);
    throw error;
  }
}

/** Throws `BACKUP_UNSUPPORTED`. */
export function requireShippable(engine: SingleNodeEngine, seat: ClusterSeat | undefined): ShippingPort {
  const port = new ShippingPort(engine);
  if (port.obstacle !== undefined) throw unsupported(port.obstacle);
  if (port.isReplica !== (seat !== undefined))
    throw unsupported(
      "a cluster node's directory that is opened as a plain store; back up the cluster instead",
    );
  if (engine.system(SHARD_KEYS.system).has(SHARD_KEYS.identity)) throw unsupported('shards');
  return port;
}

/** A backup of this package, which has one call more than the public type. */
export interface ClaimingBackup extends ContinuousBackup {
  /** Releases the location for a process that is about to exit. If it continues, the next round claims it again. */
  vacate(): Promise<void>;
}

interface Setup extends Omit<ShipperContext, 'onResult' | 'onNotice'> {
  readonly intervalMs: number;
  readonly onFailure: ((error: Error) => void) | undefined;
}

class RunningBackup implements ClaimingBackup {
  readonly #setup: Setup;
  readonly #shipper: Shipper;
  readonly #failing = new Map<Job, NonNullable<BackupStats['failure']>>();
  readonly #report: (error: Error) => void;
  #failures = 0;
  #lastSuccessAt: number | undefined;
  /** When the oldest write that is not in the bucket may have been made, by the monotonic clock. */
  #waitingSince: number;
  /** The round that runs, which never rejects, and the one that waits for it. */
  #round: Promise<unknown> | undefined;
  #nextRound: Promise<void> | undefined;
  #retryMs = 0;
  #retryAt = 0;
  /** The last request that was pending for too long. */
  #stalled: object | undefined;
  #stopTimer: (() => void) | undefined;
  #stopGuard: (() => void) | undefined;
  #closing: Promise<void> | undefined;
  #isStopped = false;
  /** Resolves when the bucket is closed. */
  #ending: Promise<void> | undefined;

  constructor(setup: Setup) {
    this.#setup = setup;
    this.#report = reporterOf(setup.onFailure, setup.port.environment);
    this.#waitingSince = this.#monotonic;
    this.#shipper = new Shipper({
      ...setup,
      onResult: (job, error) => this.#noteResult(job, error),
      onNotice: (error) => this.#report(error),
    });
  }

  /** A store that `isResuming` its own backup also starts while its location is missing. */
  async start(isResuming: boolean): Promise<void> {
    const { hasRun } = this.#shipper;
    const { claim, port } = this.#setup;
    const patience = Promise.withResolvers<void>();
    let stopTimer: (() => void) | undefined;
    // A bucket that hangs does not hold up the start, but the claim of another store does.
    const limitWait = (delayMs: number, wasWaiting = false): void => {
      stopTimer?.();
      stopTimer = port.environment.later(delayMs, () =>
        claim.isWaiting || wasWaiting ? limitWait(delayMs, claim.isWaiting) : patience.resolve(),
      );
    };
    if (hasRun) limitWait(START_WAIT_MS);
    let isAwaited = true;
    const started = this.#shipper
      .start()
      .then(() => {
        if (isAwaited) limitWait(CLAIM_WAIT_MS);
        // The first round reports a failed upload.
        return claim.acquire().catch((error: unknown) => {
          if (errorCode(error) === 'BACKUP_IN_USE') throw error;
        });
      })
      .catch((error: Error) => {
        const code = errorCode(error) ?? '';
        const mayPass =
          (hasRun && ['TIERING_UNAVAILABLE', 'BACKUP_INCOMPLETE'].includes(code)) ||
          (isResuming && code === 'TIERING_BUCKET_MISSING');
        if (isAwaited && !mayPass) throw error;
        this.#noteResult('changes', error);
      })
      .finally(() => {
        stopTimer?.();
        this.#round = undefined;
      });
    this.#round = started.catch(() => undefined);
    await Promise.race([started, patience.promise]);
    isAwaited = false;
    this.#setup.port.onCompaction((sequence) => this.#beforeCompaction(sequence));
    this.#guard();
    this.#tick();
  }

  async flush(): Promise<void> {
    if (this.#closing !== undefined) throw backupFailure('BACKUP_CLOSED', 'the backup is closed');
    await this.#flush();
  }

  stats(): BackupStats {
    const { line, counts, isUnsafe, sampledAt, progress } = this.#shipper;
    const lagMs = this.#isCaughtUp ? 0 : Math.round(this.#monotonic - this.#waitingSince);
    const failure =
      this.#failing.get('changes') ??
      this.#failing.values().next().value ??
      (isUnsafe && lagMs >= UNPROTECTED_MS_MAX ? { ...UNPROTECTED, at: sampledAt } : undefined);
    return {
      isShipping: !this.#isStopped,
      line,
      lagMs,
      lastSuccessAt: this.#lastSuccessAt,
      failures: this.#failures,
      failure,
      ...counts,
      ...(progress !== undefined && { progress }),
    };
  }

  async close(options: { readonly timeoutMs?: number | undefined } = {}): Promise<void> {
    const timeoutMs = closeTimeoutOf(options);
    // Only the first call reports what was left.
    if (this.#closing === undefined) await (this.#closing = this.#close(timeoutMs));
    else await this.#closing.catch(() => undefined);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  vacate(): Promise<void> {
    return this.#setup.claim.release();
  }

  /** @internal For simulations, whose clock must not outrun it. */
  get runningUpkeep(): Promise<unknown> | undefined {
    return this.#shipper.runningUpkeep;
  }

  get #monotonic(): number {
    return this.#setup.port.environment.monotonicTime();
  }

  get #isCaughtUp(): boolean {
    const shipper = this.#shipper;
    return !shipper.isUnsafe && shipper.hasShipped;
  }

  #tick(): void {
    const { port, intervalMs } = this.#setup;
    try {
      this.#shipper.sampleClock();
    } catch (error) {
      if (errorCode(error) === 'ENGINE_CLOSED') return this.#endWithEngine(error as Error);
    }
    this.#stopTimer = port.environment.whenever(intervalMs, () => this.#tick());
    if (this.#monotonic >= this.#retryAt) this.#catchUp().catch(() => undefined);
  }

  /** A lapsed claim is regained even if rounds are rare. */
  #guard(): void {
    const { port, claim } = this.#setup;
    this.#stopGuard = port.environment.whenever(claim.renewalMs, () => {
      this.#guard();
      try {
        // Throws once the engine is closed, whose claim must not be renewed.
        port.record();
      } catch (error) {
        if (errorCode(error) === 'ENGINE_CLOSED') return this.#endWithEngine(error as Error);
      }
      if (!claim.isHeld && this.#monotonic >= this.#retryAt) this.#catchUp().catch(() => undefined);
    });
  }

  /** One round, and more while each is large: a pause would save no request then, and only add to the lag. */
  async #catchUp(): Promise<void> {
    const { counts } = this.#shipper;
    for (let isLarge = true; isLarge && this.#isFree;) {
      const { bytes } = counts;
      await this.#run(false);
      isLarge = counts.bytes - bytes >= OBJECT_BYTES / 2;
    }
  }

  /** One round has all that is durable now, however much is written meanwhile. */
  #beforeCompaction(sequence: number): Promise<void> | undefined {
    const isStalled = this.#stalled !== undefined && this.#stalled === this.#setup.bucket.oldestPending;
    if (isStalled || this.#shipper.hasShippedUpTo(sequence)) return undefined;
    // The round reports its own failure.
    return this.#unlessStalled(this.#runNext(), COMPACTION_STALL_MS).catch(() => undefined);
  }

  get #isFree(): boolean {
    return this.#round === undefined && this.#closing === undefined && !this.#isStopped;
  }

  #endWithEngine(cause: Error): void {
    if (!this.#isCaughtUp) this.#noteResult('changes', incomplete(cause));
    this.#stop();
  }

  async #flush(): Promise<void> {
    for (;;) {
      await this.#runNext();
      if (!this.#shipper.isUnsafe) return;
      await this.#shipper.snapshotDone();
    }
  }

  /** A round that begins after this call. Callers that wait at the same time share it. */
  #runNext(): Promise<void> {
    this.#nextRound ??= (async () => {
      do await this.#round;
      while (this.#round !== undefined);
      this.#nextRound = undefined;
      await this.#run(true);
    })();
    return this.#nextRound;
  }

  #run(isAwaited: boolean): Promise<void> {
    const round = this.#ship(isAwaited).finally(() => (this.#round = undefined));
    this.#round = round.catch(() => undefined);
    return round;
  }

  async #ship(isAwaited: boolean): Promise<void> {
    const { port, intervalMs } = this.#setup;
    const begun = this.#monotonic;
    try {
      await this.#shipper.round(isAwaited);
    } catch (error) {
      this.#retryMs = backOff(this.#retryMs || intervalMs / 4, RETRY_MS_MAX);
      this.#retryAt = this.#monotonic + this.#retryMs;
      this.#noteResult('changes', error as Error);
      throw error;
    }
    [this.#retryMs, this.#retryAt] = [0, 0];
    this.#noteResult('changes', undefined);
    if (this.#shipper.isUnsafe) return;
    this.#waitingSince = begun;
    this.#lastSuccessAt = port.now();
  }

  async #close(timeoutMs: number): Promise<void> {
    this.#stopTimer?.();
    const { later, whenever } = this.#setup.port.environment;
    const timeIsUp = Promise.withResolvers<void>();
    const stopTimer = later(timeoutMs, timeIsUp.resolve);
    let failure: unknown = new Error(`timed out after ${timeoutMs} ms`);
    const finish = async (): Promise<void> => {
      while (failure !== undefined && !this.#isStopped) {
        try {
          await this.#flush();
          failure = undefined;
        } catch (error) {
          failure = error;
          if (errorCode(error) !== 'TIERING_UNAVAILABLE') return;
          await new Promise<void>((resolve) => void whenever(CLOSE_RETRY_MS, resolve));
        }
      }
      await this.#unlessStalled(this.#shipper.finish(), Math.max(STALL_MS_MIN, timeoutMs / 5));
    };
    const lost = new Error('uploaded objects are missing or damaged');
    const finishAndRepair = async (): Promise<void> => {
      await finish();
      if (failure !== undefined || !this.#shipper.isUnsafe) return;
      failure = lost;
      await finish();
    };
    // What fails after the flush loses nothing.
    await Promise.race([finishAndRepair().catch(() => undefined), timeIsUp.promise]);
    stopTimer();
    if (this.#shipper.isUnsafe) failure ??= lost;
    const isLeft = failure !== undefined && !this.#isCaughtUp;
    this.#stop();
    await this.#ending;
    if (isLeft) throw incomplete(failure as Error);
  }

  /** Waits for `work`, but only until one request has been pending for `limitMs`, or the backup has stopped. */
  async #unlessStalled(work: Promise<void>, limitMs: number): Promise<void> {
    const { bucket, port } = this.#setup;
    const done = work.then(() => true);
    for (let waitedMs = 0; waitedMs < limitMs;) {
      const request = bucket.oldestPending;
      const pause = Promise.withResolvers<boolean>();
      const cancel = port.environment.later(CLOSE_RETRY_MS, () => pause.resolve(this.#isStopped));
      if (await Promise.race([done, pause.promise]).finally(cancel)) return;
      waitedMs = request !== undefined && request === bucket.oldestPending ? waitedMs + CLOSE_RETRY_MS : 0;
    }
    this.#stalled = bucket.oldestPending;
  }

  #stop(): void {
    if (this.#isStopped) return;
    this.#isStopped = true;
    this.#stopGuard?.();
    this.#setup.port.onCompaction(undefined);
    this.#shipper.stop();
    const { bucket, claim, port } = this.#setup;
    const timeIsUp = Promise.withResolvers<void>();
    const stopTimer = port.environment.later(CLAIM_WAIT_MS, timeIsUp.resolve);
    this.#ending = Promise.race([claim.close(), timeIsUp.promise]).finally(() => {
      stopTimer();
      bucket.close();
    });
    running.delete(this.#setup.engine);
  }

  #noteResult(job: Job, error: Error | undefined): void {
    if (this.#isStopped) return;
    if (error === undefined) return void this.#failing.delete(job);
    this.#failures += 1;
    this.#failing.set(job, { code: errorCode(error), message: error.message, at: this.#shipper.sampledAt });
    this.#report(error);
  }
}

/** Throws a `TypeError` or `RangeError`. */
export function checkBackupOptions(options: ContinuousBackupOptions): void {
  checkKnownOptions(
    options,
    ['to', 'intervalMs', 'keepMs', 'prune', 'onFailure', ...BUCKET_OPTION_NAMES],
    'options',
  );
  const { intervalMs, keepMs, onFailure } = options;
  if (intervalMs !== undefined) checkNumber('intervalMs', intervalMs, 1, TIMER_MS_MAX);
  if (keepMs !== undefined) checkNumber('keepMs', keepMs, 0, Infinity);
  checkBoolean('prune', options.prune);
  if (onFailure !== undefined) checkFunction(onFailure, 'onFailure');
}

/** The time that `close` may take. Throws a `TypeError` or `RangeError`. */
export function closeTimeoutOf(options: { readonly timeoutMs?: number | undefined }): number {
  checkKnownOptions(options, ['timeoutMs'], 'options');
  const { timeoutMs = CLOSE_TIMEOUT_MS } = options;
  checkNumber('timeoutMs', timeoutMs, 0, Infinity);
  return Math.min(timeoutMs, TIMER_MS_MAX);
}

export function reporterOf(
  onFailure: ContinuousBackupOptions['onFailure'],
  { monotonicTime, warn }: Environment,
): (error: Error) => void {
  if (onFailure !== undefined) return (error) => queueMicrotask(() => onFailure(error));
  const warnedAt = new Map<string | undefined, number>();
  return (error) => {
    const code = errorCode(error);
    if (monotonicTime() - (warnedAt.get(code) ?? -Infinity) < WARNING_PAUSE_MS) return;
    warnedAt.set(code, monotonicTime());
    warn?.(`continuous backup: ${error.message}`, code ?? 'BACKUP_INCOMPLETE');
  };
}

export function unsupported(what: string): Error {
  return backupFailure('BACKUP_UNSUPPORTED', `continuous backup does not support ${what}`);
}

export function incomplete(cause: Error): Error {
  const message = `the backup stopped before all writes were uploaded: ${cause.message}. Once that is resolved, start it again on the same directory to upload the rest; if the directory is lost, restore the backup`;
  return backupFailure('BACKUP_INCOMPLETE', message, {}, cause);
}
