/**
 * The engine of one node: the deterministic state machine over a store in a directory. It orders commands itself:
 * `submit` stamps, decides and appends a command in one step, so the order of calls is the order of commits.
 *
 * A write is visible when it is applied, which is before it is durable. Code that must not act on a value that a
 * crash could still undo awaits the write's promise, or `durable(sequence)`.
 */
import type { CommandSubmitter, SnapshotProvider } from '@htkv/replication';
import {
  ArgumentRangeError,
  checkTimestamp,
  VersionCounter,
  type SnapshotChunks,
  type SnapshotSummary,
  type StateView,
} from '@htkv/state';
import { type CompactionReport, type LogStore, type VerifyReport } from '@htkv/storage';

import { Clock } from '../base/clock.ts';
import { nodeEnvironment, type Environment } from '../base/environment.ts';
import { applyFailure, engineFollower } from '../base/failure.ts';
import { ReadMarks } from '../base/read-marks.ts';
import { Committer } from '../commit/committer.ts';
import { checkHandle, HANDLE_KIND, type EngineHandle } from '../config/engine-handle.ts';
import { checkConfig, type CheckedConfig, type StoreConfig } from '../config/store-config.ts';
import { checkReleasedOptions } from '../input/released-options.ts';
import type { Checkpoint } from '../maintenance/checkpointer.ts';
import { commandTime, decidedGraceMs } from '../maintenance/command-time.ts';
import { Maintenance } from '../maintenance/maintenance.ts';
import { runVerify, type VerifyOptions } from '../maintenance/verify.ts';
import { PortableSnapshots, type PortableSnapshot } from '../portable-snapshot/portable-snapshots.ts';
import type { TakeSnapshotOptions } from '../portable-snapshot/replaced-values.ts';
import type { KvSnapshot } from '../read/kv-reader.ts';
import type { ReadingParts } from '../read/reading-engine.ts';
import { Snapshot } from '../read/snapshot.ts';
import { Snapshots } from '../read/snapshots.ts';
import type { KvEngine } from '../store/kv-engine.ts';
import type { KvStore, StoreSupport } from '../store/kv-store.ts';
import type { SyncStore } from '../store/sync-store.ts';
import { CallsUnderWay } from '../transaction/calls-under-way.ts';
import { ChangeFeeds } from '../watch/change-feeds.ts';
import type { CommitLog, Watch, WatchOptions } from '../watch/change.ts';
import { Writes } from '../write/writes.ts';
import type { EngineStats } from './engine-stats.ts';
import { attachEngineStore, openEngineStore } from './open-engine-store.ts';
import { SystemKeys } from './system-keys.ts';
import { WritingEngine, type WritingParts } from './writing-engine.ts';

export class SingleNodeEngine
  extends WritingEngine
  implements KvEngine, KvStore, CommandSubmitter, SnapshotProvider
{
  readonly #config: CheckedConfig;
  readonly #store: LogStore;
  readonly #counter: VersionCounter;
  readonly #writes: Writes;
  readonly #portable: PortableSnapshots;
  readonly #environment: Environment;
  readonly #maintenance: Maintenance;
  readonly #snapshots: Snapshots;
  readonly #feeds: ChangeFeeds;
  #system: SystemKeys | undefined;
  /** Removes the exit handler, which commits the last writes when the program ends. */
  #removeExitHandler: (() => void) | undefined;

  private constructor(config: CheckedConfig, store: LogStore, environment: Environment, marks?: ReadMarks) {
    const clock = new Clock(environment.systemTime, store, config.clock);
    const committer = new Committer(store, environment, config.fsyncIntervalMs);
    const counter = new VersionCounter(store.progress.highestVersion);
    const writes = new Writes({
      store,
      counter,
      clock,
      // The fast path stamps by the last reading, which is only right for the system's clock.
      systemTime: config.clock === undefined ? environment.systemTime : () => Number.NaN,
      committer,
      graceMs: decidedGraceMs(config),
      wrapVersions: config.wrapVersions,
      requireOpen: () => this.requireOpen(),
      requireLeader: () => {
        if (config.follower) throw engineFollower();
      },
      beforeBatch:
        config.tombstoneGraceBy === 'commands'
          ? (batch, now) => this.#maintenance.compaction.noteCommandTime(commandTime(batch, now))
          : undefined,
      afterWrites: (count, isBatch) => this.#maintenance.afterWrites(count, isBatch),
    });
    const calls = new CallsUnderWay(environment.later);
    const { durability } = config;
    super({ store, clock, committer, writes, calls, durability, marks } satisfies WritingParts &
      ReadingParts);
    this.#config = config;
    this.#store = store;
    this.#counter = counter;
    this.#writes = writes;
    this.#portable = new PortableSnapshots(store, clock, environment.soon, () => this.requireOpen());
    this.#maintenance = new Maintenance(store, committer, clock, environment, config);
    this.#environment = environment;
    const requireOpen = (): void => this.requireOpen();
    this.#snapshots = new Snapshots(store, clock, requireOpen);
    const isOpen = (): boolean => !this.isClosed && !store.hasEnded;
    this.#feeds = new ChangeFeeds(store.feed, environment, { requireOpen, isOpen });
  }

  /**
   * Opens the store in `config.dataDir`, and creates it by default if there is none. Rejects with a `TypeError` or
   * `RangeError` for a wrong configuration, else with `STORAGE_LOCKED`, `STORAGE_NOT_FOUND`, `STORAGE_EXISTS`,
   * `STORAGE_FOREIGN_FILE`, `STORAGE_INCOMPLETE`, `STORAGE_CORRUPT`, `STORAGE_FORMAT_UNSUPPORTED`, `STORAGE_NO_SPACE`
   * or `STORAGE_IO`. `environment` is for tests and simulations. O(log).
   */
  static async open(config?: StoreConfig, environment?: Environment): Promise<SingleNodeEngine> {
    return SingleNodeEngine.openSync(config, environment);
  }

  /** As {@link open}, and throws where it rejects. */
  static openSync(config?: StoreConfig, environment: Environment = nodeEnvironment()): SingleNodeEngine {
    const checked = checkConfig(config);
    const engine = new SingleNodeEngine(checked, openEngineStore(checked, environment), environment);
    engine.#maintenance.start();
    if (!checked.readOnly) engine.#removeExitHandler = environment.atExit?.(() => engine.#endWithProgram());
    return engine;
  }

  /**
   * Attaches a worker thread to the engine whose {@link share} returned `handle`. It uses the same store, through
   * shared memory and without messages, and has the whole interface. The main thread's event loop has to run during
   * the call. Throws a `TypeError` for anything but a handle, and `STORAGE_NOT_SHARED`, `STORAGE_TOO_MANY_THREADS` or
   * `STORAGE_ENDED`.
   */
  static attach(handle: EngineHandle): SingleNodeEngine {
    checkHandle(handle);
    const environment = nodeEnvironment();
    const store = attachEngineStore(handle, environment);
    // It goes by the latest time that the store has noted.
    const config = handle.hasClock ? { ...handle.config, clock: () => 0 } : handle.config;
    const engine = new SingleNodeEngine(config, store, environment, new ReadMarks(handle.marks));
    engine.#writes.isShared = true;
    return engine;
  }

  /**
   * The handle for {@link attach} in a worker thread. It can be passed by structured cloning, as in `workerData` and
   * messages, which shares the memory. Only for an engine that the main thread has opened, with a commit thread; else
   * throws `STORAGE_NOT_SHARED`.
   */
  share(): EngineHandle {
    this.requireOpen();
    const store = this.#store.share();
    this.#maintenance.share();
    this.#writes.isShared = true;
    this.#store.onThreadGone(() => this.writing.committer.commitAbandoned());
    const { clock } = this.#config;
    return {
      kind: HANDLE_KIND,
      config: { ...this.#config, clock: undefined },
      hasClock: clock !== undefined,
      store,
      marks: this.readMarks().memory,
    };
  }

  get supports(): StoreSupport {
    const { readOnly, follower, ordered } = this.#config;
    return {
      writes: !readOnly && !follower,
      ranges: ordered,
      watch: true,
      synchronous: true,
      systemKeys: true,
      receipts: true,
    };
  }

  /** See {@link KvStore.system}. */
  system(name: string): SyncStore {
    this.requireOpen();
    this.#system ??= new SystemKeys({
      store: this.#store,
      writing: this.writing,
      environment: this.#environment,
      supports: this.supports,
      requireOpen: () => this.requireOpen(),
      alone: (step) => this.alone(step),
      withLock: (step) => this.withLock(step),
    });
    return this.#system.system(name);
  }

  snapshot(): KvSnapshot {
    this.requireOpen();
    return this.#snapshots.take();
  }

  watch(options?: WatchOptions): Watch {
    return this.#feeds.watch(options);
  }

  get commitLog(): CommitLog {
    return this.#feeds;
  }

  async flush(): Promise<void> {
    this.requireOpen();
    this.#store.refresh();
    await this.writing.committer.flush();
  }

  async durable(sequence: number): Promise<void> {
    this.requireOpen();
    checkTimestamp(sequence, 'sequence');
    this.#store.refresh();
    const { lastSequence } = this.#store.progress;
    if (sequence > lastSequence) {
      throw new ArgumentRangeError(`expected sequence to be at most ${lastSequence}, got ${sequence}`);
    }
    await this.writing.committer.whenDurable(sequence);
  }

  /**
   * Saves the index beside the log, so that the next opening reads only the log behind it. Resolves when that is
   * durable; reads and writes go on. Rejects with `STORAGE_NOT_OPENER` in an attached thread, and as `flush`.
   */
  async checkpoint(): Promise<Checkpoint> {
    this.requireOpen();
    return this.#translated(() => this.#maintenance.checkpointer.take());
  }

  latestSequence(): number {
    this.requireOpen();
    return this.#store.progress.appliedSequence;
  }

  latestVersion(): number {
    this.requireOpen();
    this.#store.refresh();
    return this.#store.progress.highestVersion;
  }

  /**
   * Runs a full compaction pass, and resolves when the freed space is durable. Reads and writes go on. Rejects as a
   * write does, and with `ENGINE_CLOSED` if the engine is closed before the end.
   *
   * `whole` writes all of the log anew: afterwards older versions open the store, unless it still uses what they do not know.
   */
  async runCompactionNow(options: { readonly whole?: boolean | undefined } = {}): Promise<CompactionReport> {
    this.requireOpen();
    checkReleasedOptions(options, 'runCompactionNow', { known: ['whole'] });
    this.#store.noteTime(this.writing.clock.now());
    return this.#translated(() => {
      this.#store.requireWritable();
      return this.#maintenance.compaction.runNow((options as typeof options | null)?.whole === true);
    });
  }

  /**
   * Sets the engine's time back to that of its clock, after a clock that was ahead has moved it into the future; see
   * `stats().clockAheadMs`. Entries that only the wrong time had expired are present again, unless they were removed
   * meanwhile. Resolves with the milliseconds that it went back, when that is durable. Rejects as {@link checkpoint}.
   */
  async resetClock(): Promise<number> {
    this.requireOpen();
    return this.#translated(() => this.#maintenance.clockReset.run());
  }

  snapshotState(): StateView {
    this.requireOpen();
    return this.#portable.copy();
  }

  async takeSnapshot(options?: TakeSnapshotOptions): Promise<PortableSnapshot> {
    this.requireOpen();
    this.#store.refresh();
    const { committer } = this.writing;
    // Writes that a full device has rolled back before are no part of the snapshot.
    const isRolledBack = committer.lost.failureOf(this.#store.progress.lastSequence) !== undefined;
    const settled = isRolledBack ? this.#store.progress.lastSequence : undefined;
    if (isRolledBack && this.#store.progress.isDirty) committer.commitNow('disk');
    return this.#portable.take(async (sequence) => {
      if (sequence !== settled) await committer.whenDurable(sequence);
    }, options);
  }

  async installSnapshot(chunks: SnapshotChunks): Promise<SnapshotSummary> {
    this.requireOpen();
    const summary = await this.writing.calls.add(this.#portable.install(chunks));
    this.#counter.observe(summary.latestVersion);
    return summary;
  }

  stats(): EngineStats {
    this.requireOpen();
    const stats = this.#store.stats(this.now());
    return {
      ...stats,
      latestVersion: stats.highestVersion,
      scrub: this.#maintenance.scrubber.stats,
      sweep: this.#maintenance.sweeper.stats,
      background: this.#maintenance.tasks.stats,
      // An attached thread does not have the `clock` of the configuration.
      clockAheadMs: this.#store.isJoined && this.#config.clock ? 0 : this.writing.clock.aheadMs,
      forgottenSnapshots: this.#snapshots.forgotten,
    };
  }

  /**
   * Verifies all checksums on disk, a mebibyte at a time, while the store is in use, and resolves with its findings:
   * damage is reported, never thrown. O(log).
   */
  async verify(options: VerifyOptions = {}): Promise<VerifyReport> {
    return runVerify(this.#store, options, this.#environment, () => this.requireOpen());
  }

  /**
   * Makes everything durable, marks the store as cleanly closed, and releases the directory. Idempotent. Throws as
   * `flush` rejects.
   */
  closeSync(): void {
    if (this.isClosed) return;
    this.#maintenance.pause();
    const mayWrite = !this.#config.readOnly && !this.#store.hasEnded;
    let missing: Error | undefined;
    try {
      if (mayWrite) missing = this.#store.missingFile();
      if (mayWrite && this.#store.poison === undefined) this.writing.committer.commitNow('disk');
    } finally {
      this.isClosed = true;
      this.#removeExitHandler?.();
      this.#writes.end();
      this.#maintenance.close();
      this.writing.committer.close();
      this.#store.close();
    }
    const loss = missing ?? this.writing.committer.takeLoss();
    if (loss !== undefined) throw loss;
  }

  /** Writes of later exit listeners are committed call by call. */
  #endWithProgram(): void {
    this.#writes.end();
    this.writing.committer.end();
  }

  /** Translates the error of a call that writes to the store. */
  async #translated<Result>(call: () => Promise<Result>): Promise<Result> {
    try {
      return await call();
    } catch (error) {
      throw applyFailure(error as Error, this.#store.poison !== undefined);
    }
  }

  protected override alone<Result>(step: () => Result): Result {
    return this.#writes.isShared ? this.withLock(step) : step();
  }

  protected override withLock<Result>(step: () => Result): Result {
    this.requireOpen();
    return this.#store.withLock(step);
  }

  protected override briefSnapshot(): KvSnapshot {
    this.requireOpen();
    return this.#snapshots.takeBriefly();
  }

  protected override isLatest(view: KvSnapshot): boolean {
    return view instanceof Snapshot && view.isLatest(this.#store.progress.lastSequence, () => this.now());
  }

  protected override now(): number {
    return this.writing.clock.now();
  }
}
