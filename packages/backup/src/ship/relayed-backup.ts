/**
 * The backup of a store that several processes have open. The one that has the turn runs the backup of its engine. The others
 * ask it for its figures and for flushes, and start their own when the turn comes to them. A guest hands its
 * options to an owner that runs no backup.
 */
import { isAbsolute } from 'node:path';
import { nodeEnvironment, type Environment } from '@htkv/engine';
import { ShippingPort, type BackupPort, type BackupRequest } from '@htkv/engine/internal';
import { CodedError, errorCode } from '@htkv/state';
import { backOff, realTime } from '@htkv/store/internal';

import { backupFailure, isLoss } from '../base/failure.ts';
import { openBucket } from '../bucket/open-bucket.ts';
import { requireKeys } from '../format/piece.ts';
import type { ShippingProgress } from '../format/progress.ts';
import {
  checkBackupOptions,
  closeTimeoutOf,
  incomplete,
  reporterOf,
  startBackup,
  STARTUP_MS_MAX,
  type BackupStats,
  type ClaimingBackup,
  type ContinuousBackupOptions,
} from './continuous-backup.ts';
import { flushWithin, isPassing } from './flush-within.ts';
import { encodeOptions } from './handed-options.ts';
import { familyIn } from './reconcile.ts';
import { Takeover } from './takeover.ts';

type Failure = NonNullable<BackupStats['failure']>;

/** What the process that has the turn responds with. */
interface Response {
  readonly stats: BackupStats;
  /** Why a flush has failed. */
  readonly refusal?: Failure;
}

const TICK_MS = 1000;
const RETRY_MS_MAX = 30_000;
/** A change of the turn takes less. */
const PATIENCE_MS = 20_000;
/** How long a start waits for an owner that may be starting or ending its own backup. */
const OWNER_WAIT_MS = 5000;
const OWNER_PAUSE_MS = 100;
/** An owner may have to wait out the claim of another store. */
const START_MS_MAX = 90_000;
const MISMATCHES = new Set(['BACKUP_IN_USE', 'BACKUP_UNRELATED', 'BACKUP_WRONG_KEY']);
const STORE_CLOSED = new Set(['CLIENT_CLOSED', 'CLUSTER_CLOSED']);
const NO_STATS: BackupStats = {
  isShipping: false,
  line: undefined,
  lagMs: 0,
  lastSuccessAt: undefined,
  failures: 0,
  failure: undefined,
  objects: 0,
  bytes: 0,
  snapshots: 0,
  gaps: 0,
};

export interface Relay extends ClaimingBackup {
  /**
   * Stops the backup and rejects unless some process of a shared store runs it: with `BACKUP_NOT_RUNNING`, or with the reason why
   * the owner does not ship to this location.
   */
  requireShipper(): Promise<void>;
}

export async function startRelay(port: BackupPort, options: ContinuousBackupOptions): Promise<Relay> {
  checkBackupOptions(options);
  if (port.responder !== undefined)
    throw backupFailure(
      'BACKUP_RUNNING',
      'a continuous backup of this store is already running; close it first',
    );
  const relay = new RelayedBackup(port, options);
  await relay.start();
  return relay;
}

class RelayedBackup implements Relay {
  readonly #port: BackupPort;
  readonly #environment: Environment;
  readonly #report: (error: Error) => void;
  readonly #stopping = new AbortController();
  readonly #takeover: Takeover;
  #options: ContinuousBackupOptions;
  /** The backup of this process's engine, while it has the turn. */
  #own: ClaimingBackup | undefined;
  /** The last figures of the process that ships, and when it was first missed since, by the monotonic clock. */
  #known = NO_STATS;
  #missedAt: number | undefined;
  /** The line of another process that this one has found in its own location. */
  #foundLine: string | undefined;
  /** Why this process cannot ship in its turn, or finds none that does. */
  #failure: Failure | undefined;
  #failures = 0;
  #retryMs = 0;
  #retryAt = 0;
  #claiming: Promise<void> | undefined;
  #stopTimer: (() => void) | undefined;
  #closing: Promise<void> | undefined;

  constructor(port: BackupPort, options: ContinuousBackupOptions) {
    this.#port = port;
    this.#environment = port.seat ? new ShippingPort(port.seat.replica).environment : nodeEnvironment();
    this.#report = reporterOf(options.onFailure, this.#environment);
    this.#options = { ...options };
    this.#takeover = new Takeover(port, this.#environment, this.#stopping.signal);
    port.responder = (request) => this.#respond(request);
  }

  async start(): Promise<void> {
    try {
      await this.#checkLocation();
      // The other nodes of a cluster serve whether or not the bucket responds, and so does this one.
      await this.#claim().catch((error: Error) => {
        if (this.#port.seat === undefined || !isPassing(error)) throw error;
        this.#fail(error);
      });
    } catch (error) {
      this.#stop();
      throw error;
    }
    void this.#tick();
  }

  async requireShipper(): Promise<void> {
    if (this.#own !== undefined) return;
    let refusal: Error | undefined;
    const refuse = (error: Error): void => void (refusal = error);
    let failure = await flushWithin(
      () => this.#awaitShipper().catch(refuse),
      START_MS_MAX,
      this.#environment,
    );
    failure ??= refusal;
    if (failure === undefined) {
      // A bucket that is unreachable does not stop an existing store.
      failure = await flushWithin(() => this.#flush(), STARTUP_MS_MAX, this.#environment);
      if (!MISMATCHES.has(errorCode(failure) ?? '')) return;
    }
    await this.close({ timeoutMs: 0 }).catch(() => undefined);
    throw failure instanceof CodedError ? failure : notRunning(failure);
  }

  async flush(): Promise<void> {
    if (this.#closing !== undefined) throw closed();
    await this.#flush();
  }

  stats(): BackupStats {
    const { progress, ...stats } = this.#own?.stats() ?? this.#known;
    const missedMs = this.#own === undefined ? this.#monotonic - (this.#missedAt ?? Infinity) : 0;
    return {
      ...stats,
      // An upload ends with its process.
      ...(progress !== undefined && this.#missedAt === undefined && { progress }),
      isShipping: this.#own !== undefined,
      lagMs: stats.lagMs + Math.round(Math.max(0, missedMs)),
      failures: stats.failures + this.#failures,
      failure: this.#failure ?? stats.failure,
    };
  }

  async close(options: { readonly timeoutMs?: number | undefined } = {}): Promise<void> {
    const timeoutMs = closeTimeoutOf(options);
    if (this.#closing === undefined) await (this.#closing = this.#close(timeoutMs));
    else await this.#closing.catch(() => undefined);
  }

  async vacate(): Promise<void> {
    await this.#own?.vacate();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  get #monotonic(): number {
    return this.#environment.monotonicTime();
  }

  get #isStopped(): boolean {
    return this.#stopping.signal.aborted;
  }

  /** Finds a wrong setting now, and not when the turn comes. */
  async #checkLocation(): Promise<void> {
    const { seat } = this.#port;
    const { to } = this.#options;
    const bucket = await openBucket(to, this.#options, seat && new ShippingPort(seat.replica).dataDir);
    try {
      // The working directory may be another one by then.
      if (typeof to === 'string' && isAbsolute(bucket.location))
        this.#options = { ...this.#options, to: bucket.location };
      if (seat === undefined) return;
      const catalog = await bucket.catalog();
      const replica = new ShippingPort(seat.replica);
      const note = replica.record()?.note as ShippingProgress | undefined;
      familyIn(catalog, note?.family ?? '', seat.logId, bucket.location);
    } catch (error) {
      if (!isPassing(error)) throw error;
    } finally {
      bucket.close();
    }
  }

  async #awaitShipper(): Promise<void> {
    for (const deadline = this.#monotonic + OWNER_WAIT_MS; ; await realTime.sleep(OWNER_PAUSE_MS)) {
      await this.#claim();
      if ((await this.#ask('stats')) !== undefined || (await this.#handOver())) return;
      if (this.#monotonic >= deadline) throw notRunning(undefined);
    }
  }

  /** Asks the owner of a shared store to run this backup. Resolves with whether it does, and rejects with its failure to start. */
  async #handOver(): Promise<boolean> {
    const start = this.#port.seat === undefined ? await encodeOptions(this.#options) : undefined;
    const response = start === undefined ? undefined : await this.#ask({ start });
    if (response?.refusal !== undefined) throw errorOf(response.refusal);
    return response !== undefined;
  }

  async #tick(): Promise<void> {
    try {
      if (this.#monotonic >= this.#retryAt) {
        await this.#claim();
        if (this.#own === undefined && this.#missedAt !== undefined)
          await this.#handOver().catch((error: unknown) => this.#retryLater(error));
      }
    } catch (error) {
      if (STORE_CLOSED.has(errorCode(error) ?? '')) return this.#stop();
      this.#fail(error as Error);
    }
    if (this.#own === undefined) await this.#askForStats();
    if (!this.#isStopped) this.#stopTimer = this.#environment.whenever(TICK_MS, () => void this.#tick());
  }

  /** Asks the process that ships for its figures. */
  async #askForStats(): Promise<void> {
    const askedAt = this.#monotonic;
    const response = await this.#ask('stats').catch(() => undefined);
    if (this.#own !== undefined) return;
    if (response !== undefined && (response.stats.isShipping || this.#failure === undefined)) {
      [this.#known, this.#missedAt, this.#failure] = [
        { ...NO_STATS, ...response.stats },
        undefined,
        undefined,
      ];
      this.#takeover.consider(this.#known, this.#options);
      return;
    }
    this.#missedAt ??= askedAt;
    const hasSeenBackup = this.#known !== NO_STATS;
    // Unlike a cluster, the owner of a directory starts its backup as it opens, if at all.
    const patienceMs = hasSeenBackup || this.#port.seat ? PATIENCE_MS : STARTUP_MS_MAX;
    if (this.#failure === undefined && this.#monotonic - this.#missedAt >= patienceMs)
      this.#fail(noShipper());
  }

  /** Starts or ends this process's own backup, as the turn says. Calls at the same time share one attempt. */
  #claim(): Promise<void> {
    return (this.#claiming ??= this.#followTurn().finally(() => (this.#claiming = undefined)));
  }

  async #followTurn(): Promise<void> {
    if (this.#isStopped) throw closed();
    const engine = await this.#port.claim();
    if (engine === undefined) return this.#endOwn(0).catch(() => undefined);
    if (this.#own !== undefined) return;
    try {
      this.#own = await startBackup(engine, this.#options, this.#port.seat);
    } catch (error) {
      // Another node may reach the bucket.
      await this.#port.release().catch(() => undefined);
      this.#retryLater(error);
    }
    [this.#failure, this.#missedAt, this.#retryMs] = [undefined, undefined, 0];
    if (this.#isStopped) await this.#endOwn(0);
  }

  #retryLater(error: unknown): never {
    this.#retryMs = backOff(this.#retryMs, RETRY_MS_MAX) || TICK_MS;
    this.#retryAt = this.#monotonic + this.#retryMs;
    throw error;
  }

  async #endOwn(timeoutMs: number): Promise<void> {
    const own = this.#own;
    if (own === undefined) return;
    this.#own = undefined;
    await own.close({ timeoutMs }).finally(() => (this.#known = own.stats()));
  }

  async #flush(): Promise<void> {
    await this.#claim();
    const response =
      (await this.#ask('flush')) ?? ((await this.#handOver()) ? await this.#ask('flush') : undefined);
    if (response === undefined) throw noShipper();
    if (response.refusal !== undefined) throw errorOf(response.refusal);
    // The nodes of a cluster check their locations at the start, and need not all reach the bucket.
    if (this.#own === undefined && this.#port.seat === undefined) await this.#findLine(response.stats.line);
  }

  /** The owner's options apply. Rejects if those of this process would not restore what it has shipped. */
  async #findLine(line: string | undefined): Promise<void> {
    if (line === this.#foundLine) return;
    const bucket = await openBucket(this.#options.to, this.#options);
    try {
      const { objects } = await bucket.catalog();
      const own = objects.filter((object) => object.line === line && object.kind !== 'part');
      const last = own.findLast(({ kind }) => kind === 'snapshot') ?? own.at(-1);
      if (last === undefined) {
        const message = `the process that owns the store does not back it up to ${bucket.location}: give all processes the same options`;
        throw backupFailure('BACKUP_UNRELATED', message);
      }
      requireKeys(await bucket.lastPiece(last), bucket.keys);
      this.#foundLine = line;
    } catch (error) {
      // The owner may have pruned the object since the listing.
      if (!isLoss(error)) throw error;
    } finally {
      bucket.close();
    }
  }

  #ask(request: BackupRequest): Promise<Response | undefined> {
    return this.#port.ask(request, this.#stopping.signal) as Promise<Response | undefined>;
  }

  async #respond(request: BackupRequest): Promise<Response> {
    try {
      if (request !== 'flush') return { stats: this.stats() };
      await this.#claim();
      const own = this.#own;
      if (own === undefined) throw noShipper();
      await own.flush();
      // This process may have begun to close meanwhile, and the caller looks for the line in its own location.
      return { stats: { ...this.stats(), line: own.stats().line } };
    } catch (error) {
      return { stats: this.stats(), refusal: this.#failureOf(error as Error) };
    }
  }

  async #close(timeoutMs: number): Promise<void> {
    const { later } = this.#environment;
    const deadline = this.#monotonic + timeoutMs;
    const timeIsUp = Promise.withResolvers<void>();
    const stopTimer = later(timeoutMs, timeIsUp.resolve);
    const left = await flushWithin(() => this.#flush(), timeoutMs, this.#environment);
    const hasTurn = this.#own !== undefined;
    this.#stop();
    try {
      await this.#endOwn(Math.max(0, deadline - this.#monotonic));
    } catch (error) {
      // The flush may have used up the time, and knows the reason.
      throw left !== undefined && errorCode(error) === 'BACKUP_INCOMPLETE' ? incomplete(left) : error;
    } finally {
      await Promise.race([this.#port.release().catch(() => undefined), timeIsUp.promise]);
      stopTimer();
    }
    if (left !== undefined && !hasTurn) throw incomplete(left);
  }

  #stop(): void {
    if (this.#isStopped) return;
    this.#stopping.abort(closed());
    this.#stopTimer?.();
    this.#port.responder = undefined;
  }

  #fail(error: Error): void {
    if (this.#isStopped) return;
    this.#failures += 1;
    this.#failure = this.#failureOf(error);
    this.#report(error);
  }

  #failureOf(error: Error): Failure {
    return { code: errorCode(error), message: error.message, at: this.#environment.systemTime() };
  }
}

function closed(): Error {
  return backupFailure('BACKUP_CLOSED', 'the backup is closed');
}

function errorOf({ code = 'BACKUP_INCOMPLETE', message }: Failure): Error {
  return new CodedError(code, message);
}

function notRunning(cause: Error | undefined): Error {
  return backupFailure(
    'BACKUP_NOT_RUNNING',
    'the process that owns the store runs no backup, and cannot start this one; give that process the same backup option, or stop it',
    {},
    cause,
  );
}

function noShipper(): Error {
  return backupFailure(
    'BACKUP_INCOMPLETE',
    'the process responsible for uploads is not responding or has not started a continuous backup; start the backup in every process',
  );
}
