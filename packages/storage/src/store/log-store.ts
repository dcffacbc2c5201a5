/**
 * The store: a log, an index of the newest record of each key, and what keeps both consistent after failures.
 *
 * It handles records, not policies: versions, conflicts between writes and expiry are decided above. All
 * calls are synchronous. Reads take no lock, and any thread that has the store open can make them; one thread
 * at a time writes, in `withLock`. Writes are visible when `apply` returns and durable when `commit(true)`
 * returns. Until then they form one group, which survives a crash completely or not at all.
 *
 * Failures. No space (`STORAGE_NO_SPACE`): the open group is rolled back; reads continue, and writes too as
 * soon as there is space, in a new segment (`space/store-space.ts`). Any other failed write or sync
 * (`STORAGE_IO`): the state of the last group is unknown, and the store refuses writes until it is opened
 * again (`STORAGE_POISONED`); reads continue.
 */
import { assert, type CodedError } from '@htkv/base';

import { EarlierNames } from '../compat/earlier-names.ts';
import { PlainPut } from '../compat/plain-put.ts';
import { CheckpointKeeper } from '../checkpoint/checkpoint-keeper.ts';
import type { CheckpointRun } from '../checkpoint/checkpoint-run.ts';
import { Compactor } from '../compaction/compactor.ts';
import type { ControlBlock } from '../threads/control-block.ts';
import { Field } from '../threads/store-fields.ts';
import { LogFeed } from '../feed/log-feed.ts';
import type { KeyRange } from '../index/ordered/key-tree/key-range.ts';
import type { BackgroundCommit, BegunCommit } from '../commit/background-commit.ts';
import type { OnSettled } from '../commit/sync-soon.ts';
import { finishStore, leaveStore } from './finish-store.ts';
import { logOwner } from './log-owner.ts';
import { missingFile } from './missing-file.ts';
import { newBackgroundCommit } from './new-background-commit.ts';
import { newStoreSession } from './new-store-session.ts';
import { HybridLog } from '../log/hybrid-log.ts';
import { LogPreload } from '../log/log-preload.ts';
import type { CollectedEntries } from '../read/collected-entries.ts';
import type { EntryQuery } from '../read/entry-collector.ts';
import { ManyReader } from '../read/many-reader.ts';
import { RangeReads } from '../read/range-reads.ts';
import { RecordView } from '../read/record-view.ts';
import { SystemKeys } from './system-keys.ts';
import type { RecoveryReport } from '../recovery/recovery-report.ts';
import { TailRewriter } from '../recovery/tail-rewriter.ts';
import { SegmentSealing } from '../index/cold/segment-sealing.ts';
import { OpenSnapshots } from '../read/open-snapshots.ts';
import type { StoreSession } from '../threads/store-session.ts';
import { StoreSharing } from './store-sharing.ts';
import type { StoreSnapshot } from '../read/store-snapshot.ts';
import type { StoreSpace } from '../space/store-space.ts';
import type { StoreHandle } from '../store-options.ts';
import type { StoreParts } from '../store-parts.ts';
import { StoreProgress } from '../log/store-progress.ts';
import { statsOf, type StoreStats } from './store-stats.ts';
import type { RecordWrite, StoredEntry, StoredValueHead } from '../format/stored-record.ts';
import { StoreCheck } from '../check/store-check.ts';
import { FailureSettler } from '../write/settle-failure.ts';
import { StoreFilling } from '../write/store-filling.ts';
import { StoreTime } from '../write/store-time.ts';
import { LockedWrites } from '../write/locked-writes.ts';

export class LogStore extends EarlierNames {
  readonly #parts: StoreParts;
  readonly #control: ControlBlock;
  readonly #log: HybridLog;
  readonly #snapshots: OpenSnapshots;
  readonly #background: BackgroundCommit | undefined;
  readonly #failures: FailureSettler;
  readonly #session: StoreSession;
  readonly #ranges: RangeReads;
  readonly #sharing: StoreSharing;
  readonly #progress: StoreProgress;
  readonly checkpoints: CheckpointKeeper;
  readonly report: RecoveryReport;
  /** Turns writes into records; under the writer lock. */
  readonly writing: LockedWrites;
  readonly plain: PlainPut;
  /** Reads single keys; any thread may use it at any time. */
  readonly view: RecordView;
  readonly many: ManyReader;
  /** The same for system keys. */
  readonly system: SystemKeys;
  /** Removes obsolete data. */
  readonly compactor: Compactor;
  /** Seals segments that were closed without footer. Only for the thread that opened the store. */
  readonly sealing: SegmentSealing;
  readonly filling: StoreFilling;
  readonly time: StoreTime;
  /** The space on the device; use it in {@link withLock}. */
  readonly space: StoreSpace;
  /** The writes of the log, for readers that follow it. */
  readonly feed: LogFeed;
  /** For recovery, before the store is used. */
  readonly rewriter: TailRewriter;
  #isClosed = false;
  /** The latest time that the manifest records. */
  readonly #clockHighWaterKept: number;

  /** For `openStore` and `attachStore`, with {@link StoreParts}, which the type hides as internal. */
  constructor(made: object) {
    super();
    const parts = (this.#parts = made as StoreParts);
    this.#control = parts.control.block;
    this.report = parts.report;
    this.space = parts.space;
    this.#clockHighWaterKept = parts.clock.highWater;
    this.view = new RecordView(parts);
    this.many = new ManyReader(parts, this.view);
    this.#snapshots = new OpenSnapshots(parts, this.view);
    this.system = new SystemKeys(this, parts, this.#snapshots);
    const finishWriting = (): void => this.#background?.finish();
    const owner = logOwner(parts, () => this.rewriter.sequence, finishWriting);
    this.#log = new HybridLog({ ...parts, control: this.#control }, parts.identity.maxSegmentSize, owner);
    this.#failures = new FailureSettler(parts, this.#log, finishWriting);
    this.#session = newStoreSession(parts, this.#log, this.#failures, {
      background: () => this.#background,
      end: () => this.#progress.keep(),
    });
    this.#ranges = new RangeReads(parts, this.#session);
    const publishSoon = (): Promise<void> => parts.catalog.publishSoon((end) => this.#endSoon(end));
    this.writing = new LockedWrites(parts, this.#log, this.#failures, this.#session, () => this.compactor);
    const { writer } = this.writing;
    this.plain = new PlainPut(writer);
    this.rewriter = new TailRewriter(this.#log, writer, parts.catalog);
    this.compactor = new Compactor(parts, this.#log, writer, parts.identity.compaction, {
      withLock: (step) => this.writing.run(step),
      publishSoon,
    });
    this.sealing = new SegmentSealing(parts, (step) => this.withLock(step));
    this.#sharing = new StoreSharing(parts, this.#session);
    this.feed = new LogFeed(parts, (step) => this.withLock(step));
    this.filling = new StoreFilling(parts, this, this.writing);
    this.#progress = new StoreProgress(this.#control, this.#log, () => this.#session.isOpenToOthers);
    const settle = (error: unknown): Error => this.#failures.settle(error);
    this.checkpoints = new CheckpointKeeper(parts, this, settle, publishSoon);
    this.time = new StoreTime(parts, this, this.#log, settle);
    if (parts.leave !== undefined) this.refresh();
    const committing = { ...owner, settle, isClosed: () => this.#isClosed };
    this.#background = newBackgroundCommit(parts, this.#log, this.#session, this, committing);
  }

  /** How far the store has come, as this thread sees it; see {@link StoreProgress}. Borrowed. */
  get progress(): Readonly<StoreProgress> {
    return this.#progress;
  }

  /** The failure that ended writing, if there was one. */
  get poison(): CodedError | undefined {
    return this.#parts.poison.failure;
  }

  /** Ends writing in all threads until the store is opened again, because of `error`. */
  endWriting(error: unknown): void {
    this.#parts.poison.setByCause(error);
  }

  /** Whether the thread that opened the store has closed it. */
  get hasEnded(): boolean {
    return this.#isClosed || this.#control.get(Field.isClosed) === 1;
  }

  /** Whether another thread has opened the store, and this one has attached to it. */
  get isJoined(): boolean {
    return this.#parts.leave !== undefined;
  }

  /** Grows by one with each new segment. */
  get segmentsBegun(): number {
    return this.#control.peek(Field.nextSegmentId);
  }

  /** The latest time passed to {@link noteTime}, kept across restarts; milliseconds since the epoch. */
  get clockHighWater(): number {
    return this.#parts.clock.highWater;
  }

  /** Records that the caller has used time `now`. Kept over a clean close. */
  noteTime(now: number): void {
    this.#parts.clock.note(now);
  }

  /** Takes the writer lock, as {@link withLock} does, until {@link unlock}. Throws `STORAGE_BUSY`. */
  lock(): void {
    this.#session.enter();
  }

  /** As {@link lock}, only to append; see {@link StoreSession.tryEnter}. */
  tryLock(): boolean {
    return this.#session.tryEnter();
  }

  unlock(): void {
    this.#session.leave();
  }

  /**
   * Runs `step` under the writer lock; it may call everything. What it reads does not change until it ends.
   * Throws `STORAGE_BUSY`, with nothing done, and what `step` throws.
   */
  withLock<Result>(step: () => Result): Result {
    return this.#session.run(step);
  }

  /** Prefetches what a write to `key` will read; changes nothing. */
  prefetch(key: Uint8Array, system?: true): void {
    this.#parts.index.find(key, system);
  }

  /** Header of the newest record of `key`, deletes included. Any thread may call it at any time. */
  head(key: Uint8Array): StoredValueHead | undefined {
    return this.view.head(key);
  }

  /** Newest record of `key` with value, or delete. O(value). Throws `STORAGE_CORRUPT`, `STORAGE_IO`. */
  read(key: Uint8Array): StoredEntry | undefined {
    return this.view.entry(key);
  }

  /** A snapshot of the store, taken at time `now`. O(1). Throws `STORAGE_BUSY`. */
  snapshot(now: number): StoreSnapshot {
    return this.withLock(() => this.#snapshots.take(now));
  }

  /** Keys that are neither deleted nor expired at `now`. O(keys with an expiry time). */
  liveKeys(now: number, system?: true): number {
    return this.withLock(() => this.#parts.index.liveKeys(now, system));
  }

  /** See {@link RangeReads.keys}. */
  collectKeys(range: KeyRange, reverse: boolean, limit: number, since = 0): readonly Uint8Array[] {
    return this.#ranges.keys(range, reverse, limit, since);
  }

  /** See {@link RangeReads.entries}. */
  collectEntries(range: KeyRange, reverse: boolean, limit: number, query: EntryQuery): CollectedEntries {
    return this.#ranges.entries(range, reverse, limit, query);
  }

  /** See {@link RangeReads.advance}. */
  advanceOrder(settles = false): boolean {
    return this.#ranges.advance(settles);
  }

  /** All keys ever written, in no order. O(keys). Throws `STORAGE_CORRUPT`, `STORAGE_IO`, `STORAGE_BUSY`. */
  allKeys(system?: true): Uint8Array[] {
    return this.withLock(() => this.#parts.index.allKeys(system));
  }

  /**
   * Applies writes as one atomic unit, visible at once, and returns the sequence of the last. Throws, with nothing
   * applied: `STORAGE_NO_SPACE` (which also rolls back uncommitted writes), `STORAGE_FULL`, `STORAGE_BATCH_TOO_LARGE`,
   * `STORAGE_BUSY`, as {@link requireWritable}, and `STORAGE_CORRUPT` or `STORAGE_IO` for an older record of a key.
   */
  apply(writes: readonly RecordWrite[]): number {
    this.#session.enter();
    try {
      this.requireWritable();
      this.filling.requireNone();
      if (writes.length > 0) this.writing.apply(writes);
      return this.#control.get(Field.lastSequence);
    } finally {
      this.#session.leave();
    }
  }

  /**
   * Writes everything applied since the last commit to the log's file, and syncs it if `durable`. Throws
   * `STORAGE_NO_SPACE` (the writes are rolled back), `STORAGE_IO`, `STORAGE_POISONED`, `STORAGE_BUSY`.
   */
  commit(durable: boolean): void {
    this.withLock(() => {
      this.requireWritable();
      if (this.#log.isDirty) this.#writing(() => this.#log.commit(durable));
    });
  }

  /** Runs a step that writes the log to its file; handles failures like those of a write. */
  #writing<Result>(step: () => Result): Result {
    this.#parts.index.followLog();
    try {
      return step();
    } catch (error) {
      throw this.#failures.settle(error);
    }
  }

  /** Does the last step of what has gone on in the background, unless the store was closed. */
  #endSoon(step: () => void): void {
    if (!this.hasEnded) this.withLock(() => this.#writing(step));
  }

  /**
   * As {@link commit}, in the commit thread. Returns false if it is not up or already has a job of this thread, and
   * `busy` if it has another thread's job, without this thread's writes. With `true` and `busy`, `onSettled` is called
   * once when the job has ended, with the error that `commit` would have thrown. See {@link BackgroundCommit.begin}.
   */
  commitInBackground(durable: boolean, onSettled: OnSettled): boolean | 'busy';
  commitInBackground(durable: boolean, onSettled: OnSettled, returns: boolean): BegunCommit;
  commitInBackground(durable: boolean, onSettled: OnSettled, returns = false): BegunCommit {
    return this.withLock(() => {
      this.requireWritable();
      if (!this.#log.isDirty) return false;
      return this.#writing(() => this.#background?.begin(durable, onSettled, returns) ?? false);
    });
  }

  /**
   * Must follow each write that no caller waits for: the commit thread commits it if this thread is late. The first
   * write of an interval wakes it in any case, to count from now.
   */
  watchOpenGroup(isFirst = true): void {
    const { cell } = this.#parts;
    if (isFirst || cell.isRunnerAsleep) cell.wake();
  }

  /** Starts the commit thread, if there can be one. Returns false while it is starting. */
  expectCommits(): boolean {
    return this.#background?.start() ?? true;
  }

  /** Whether the log since the last checkpoint is long enough for another one. O(segments). */
  get isCheckpointDue(): boolean {
    return this.checkpoints.isDue;
  }

  /** Begins a checkpoint, one at a time. Throws as {@link requireWritable} does, and `STORAGE_NOT_OPENER`. */
  beginCheckpoint(): CheckpointRun {
    this.requireWritable();
    return this.checkpoints.begin();
  }

  /** Applies the result of a background commit that has ended, or that `isLate` and abandoned; does not wait. */
  pollBackground(isLate = false): void {
    if (this.#isClosed) return;
    this.#background?.poll(isLate);
    // A running job has no result, unless it is the one after the job that this thread waits for.
    if (!this.#parts.cell.isPosted || this.#session.isOpenToOthers) this.refresh();
  }

  /** Takes the writer lock briefly to update {@link progress}. Throws `STORAGE_BUSY`. */
  refresh(): void {
    this.withLock(() => undefined);
  }

  /** Lets other threads attach with the returned handle. Throws `STORAGE_NOT_SHARED`. */
  share(): StoreHandle {
    const background = this.#background;
    return this.#sharing.share(background === undefined ? undefined : () => background.start());
  }

  /** Calls `listener` when another thread is gone, and may have left uncommitted writes. */
  onThreadGone(listener: () => void): void {
    this.#sharing.onThreadGone(listener);
  }

  /** Throws unless the store accepts writes: `STORAGE_READ_ONLY`, `STORAGE_POISONED`. */
  requireWritable(): void {
    assert(!this.#isClosed, 'a closed store is not used');
    this.writing.requireWritable();
  }

  /** Commits, publishes the last manifest and releases everything; if poisoned, only releases. Idempotent. */
  close(): void {
    if (this.#isClosed) return;
    try {
      this.withLock(() => {
        this.#background?.settle();
        finishStore(this.#parts, this, this.checkpoints, this.#clockHighWaterKept);
      });
    } finally {
      this.#isClosed = true;
      this.#snapshots.end();
      leaveStore(this.#parts, this.#session, this.#sharing, this.#background);
    }
  }

  /** Begins a check of every file by its checksums, in slices. */
  check(): StoreCheck {
    return new StoreCheck(this.#parts, (step) => this.withLock(step));
  }

  /** Preloads pages that are still on disk after opening, in slices. */
  preload(): LogPreload {
    return new LogPreload(this.#parts, (step) => this.withLock(step));
  }

  /** Ends writing if the store's files were removed, and returns the failure. */
  missingFile(): CodedError | undefined {
    return this.withLock(() => missingFile(this.#parts));
  }

  stats(now = 0): StoreStats {
    return statsOf(this.#parts, this.#background, now);
  }
}
