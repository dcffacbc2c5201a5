/**
 * Ships the log of an engine, a round at a time. A round makes the writes durable, and then for each object:
 *
 * ```
 * pack commits -> record the next state in the store -> upload -> that state is the head
 * ```
 *
 * | state | does | and becomes |
 * |---|---|---|
 * | `unlisted` | lists the bucket, and claims it | what `reconcile` decides |
 * | `needsSnapshot` | uploads a snapshot, before any changes | `unlisted`: the snapshot counts once it is listed |
 * | `streaming` | uploads changes; snapshots and upkeep run in the background | `needsSnapshot` if the log has lost changes |
 *
 * Any failure leads to `unlisted`, as a crash does, so there is one way to recover.
 */
import type { PortableSnapshot } from '@htkv/engine';
import type { BorrowedWrite, ShippedFeed } from '@htkv/engine/internal';
import { errorCode } from '@htkv/state';
import { BACKUP_KEYS, Slices } from '@htkv/store/internal';

import { backupFailure, isLoss, objectMissing } from '../base/failure.ts';
import type { Branch, Catalog } from '../bucket/catalog.ts';
import { CommitWriter } from '../format/commits.ts';
import {
  changesName,
  isUnchanged,
  newToken,
  nextState,
  parseState,
  unchangedToken,
  type Span,
  type State,
} from '../format/names.ts';
import { PieceWriter, type PieceHeader } from '../format/piece.ts';
import type { ShippingProgress } from '../format/progress.ts';
import { classify } from '../timelines/classify.ts';
import { abandonUploads, leftoversOf, NO_LEFTOVERS } from './abandoned-uploads.ts';
import { ChangePacker, type PackerContext } from './change-packer.ts';
import { ClockWatch } from './clock-watch.ts';
import { CommitTimes } from './commit-times.ts';
import { checkDroppedKey, isBaseReadable, requireCurrentKey } from './current-key.ts';
import { Listings } from './listings.ts';
import { ProgressRecord } from './progress-record.ts';
import { readTip } from './read-tip.ts';
import { familyIn, linksOf, reconcile, type Placement, type Writer } from './reconcile.ts';
import type { ShipperContext } from './shipper-context.ts';
import { AT_ONCE, SnapshotSchedule } from './snapshot-schedule.ts';
import { TierWatch } from './tier-watch.ts';
import { Upkeep } from './upkeep.ts';
import { SnapshotUploads } from './upload-snapshot.ts';

interface Unlisted {
  readonly kind: 'unlisted';
  /** Whether what was shipped before the failure can be restored. */
  readonly wasStreaming: boolean;
}

interface NeedsSnapshot {
  readonly kind: 'needsSnapshot';
  readonly line: string;
  readonly head: State;
}

interface Streaming {
  readonly kind: 'streaming';
  readonly line: string;
  head: State;
  feed?: ShippedFeed | undefined;
  /** Whether a restore would take a later timeline for the successor of this one, until this has a new state. */
  isOvertaken?: boolean;
}

const MINUTE_MS = 60_000;
const SNAPSHOT_AGE_MAX_MS = 7 * 24 * 60 * MINUTE_MS;
const SNAPSHOTS_PER_ROUND_MAX = 3;
const LOST_HISTORY = new Set(['ENGINE_SEQUENCE_COMPACTED', 'BACKUP_GAP', 'STORAGE_CORRUPT']);

export class Shipper {
  /** The store's time at the last {@link sampleClock}. */
  sampledAt = 0;
  readonly counts = { objects: 0, bytes: 0, snapshots: 0, gaps: 0 };
  readonly #context: ShipperContext;
  readonly #times = new CommitTimes();
  readonly #tier = new TierWatch();
  readonly #snapshots = new SnapshotUploads();
  readonly #packing: PackerContext;
  /** How long a listing is trusted, and so how long a state stays as it is after it was the tip. */
  readonly #settleMs: number;
  readonly #schedule: SnapshotSchedule;
  readonly #record: ProgressRecord;
  readonly #listings: Listings;
  readonly #upkeep: Upkeep;
  readonly #clock: ClockWatch;
  #state: Unlisted | NeedsSnapshot | Streaming = { kind: 'unlisted', wasStreaming: false };
  #isStopped = false;
  /** The snapshot of the moment of the start, until the first round. */
  #first: PortableSnapshot | undefined;
  #background: { readonly state: State; readonly done: Promise<void> } | undefined;
  /** Set while the last background snapshot has failed. */
  #snapshotRetryAt: number | undefined;
  #leftovers = NO_LEFTOVERS;

  constructor(context: ShipperContext) {
    const { engine, port, bucket, keepMs } = context;
    this.#context = context;
    this.#settleMs = Math.max(1000, Math.min(2 * MINUTE_MS, keepMs / 4));
    this.#schedule = new SnapshotSchedule(
      Math.max(this.#settleMs, Math.min(keepMs / 4, SNAPSHOT_AGE_MAX_MS)),
    );
    const pieces = new PieceWriter(bucket.keys[0]);
    this.#packing = {
      times: this.#times,
      commits: new CommitWriter((bytes) => pieces.buffer(bytes)),
      pieces,
      onSystemWrite: (write) => this.#watchTier(write),
    };
    this.#record = new ProgressRecord(engine, port, keepMs);
    this.#clock = new ClockWatch(context);
    this.#listings = new Listings(context);
    this.#upkeep = new Upkeep(context, this.#record, this.#settleMs);
  }

  get line(): string | undefined {
    return this.#record.progress.line;
  }

  get runningUpkeep(): Promise<unknown> | undefined {
    return this.#upkeep.running;
  }

  get hasRun(): boolean {
    return this.#record.hasRun;
  }

  get hasShipped(): boolean {
    return this.#record.hasShipped;
  }

  /** Whether the last state cannot be restored until a snapshot, or the first object of the timeline, is uploaded. */
  get isUnsafe(): boolean {
    return !this.#hasStreamed || this.#record.progress.state === undefined || this.#schedule.isUrgent;
  }

  /** Of the snapshot that new writes wait for. */
  get progress(): PortableSnapshot['progress'] {
    return this.isUnsafe && !this.#isStopped ? this.#snapshots.progress : undefined;
  }

  /** Uploads nothing. Rejects with the codes that `continuousBackup` documents. */
  async start(): Promise<void> {
    this.sampleClock();
    await this.#tier.scan(this.#context.engine);
    const objection = this.#tierObjection();
    if (objection !== undefined) throw objection;
    await this.#list({ claims: false });
    if (this.#state.kind === 'needsSnapshot' || this.#record.progress.state === undefined)
      this.#first = await this.#takeSnapshot();
    if (this.#isStopped) this.#dropFirst();
  }

  hasShippedUpTo(sequence: number): boolean {
    return this.#record.hasShippedUpTo(sequence);
  }

  /** Notes the time and the last sequence. */
  sampleClock(): void {
    const { engine, port } = this.#context;
    const [before, sequence] = [port.now(), engine.latestSequence()];
    this.sampledAt = port.now();
    this.#times.note(before, sequence, this.sampledAt);
    this.#clock.sample(this.sampledAt);
  }

  /** From now on nothing is written to the store, so another backup of it may begin. */
  stop(): void {
    const { port } = this.#context;
    this.#isStopped = true;
    this.#dropFirst();
    try {
      // Another node takes over.
      if (port.isReplica) port.hold(undefined);
    } catch (error) {
      if (errorCode(error) !== 'ENGINE_CLOSED') throw error;
    }
  }

  /** Ships all writes so far. With `isAwaited`, a snapshot that has failed is tried again at once. One round runs at a time. */
  async round(isAwaited: boolean): Promise<void> {
    const { port, claim } = this.#context;
    try {
      const begunAt = port.now();
      const target = await port.sync();
      this.sampleClock();
      if (this.#state.kind !== 'unlisted') this.#clock.noteTip(this.#state.line, this.#state.head.time);
      if (this.#state.kind === 'unlisted' || this.#listings.isIdleDue || !claim.isHeld) await this.#list();
      else if (this.#listings.isWatchDue) await this.#list({ willShip: false });
      if (this.#state.kind === 'streaming' && this.#first !== undefined) await this.#beginSnapshot();
      const state = await this.#shipUpTo(target);
      // A process that only opens an old directory must not cause a conflict.
      const isQuiet = state.isOvertaken === true && this.#listings.isStarting && !this.isUnsafe;
      if (state.isOvertaken === true && !isQuiet)
        await this.#shipChanges(state, this.#record.position, begunAt);
      const isDue = this.#schedule.isDue(port.now()) || this.#record.progress.state === undefined;
      const mayBegin = isAwaited || port.environment.monotonicTime() >= (this.#snapshotRetryAt ?? 0);
      if (isDue && mayBegin && !isQuiet && this.#background === undefined) await this.#beginSnapshot();
      this.#clock.noteTip(state.line, state.head.time);
      await this.#clock.upload();
      await this.#shareFamily();
    } catch (error) {
      this.#state = { kind: 'unlisted', wasStreaming: this.#hasStreamed };
      this.#dropFirst();
      throw error;
    }
  }

  /** Rejects if the running snapshot fails. */
  async snapshotDone(): Promise<void> {
    await this.#background?.done;
  }

  /**
   * After the last round: checks once more for another store, waits for the background work, and checks that the uploads
   * can be restored. If they cannot, {@link isUnsafe} becomes true.
   */
  async finish(): Promise<void> {
    await this.#releaseHistory();
    if (this.#listings.isWatchingParent) await this.#list({ willShip: false }).catch(() => undefined);
    await Promise.allSettled([this.#background?.done, this.#upkeep.running]);
    await this.#list({ willShip: false, startsUpkeep: false }).catch((error: Error) => {
      // A failed request is no sign of a loss, but another store's backup in place of this one is.
      if (errorCode(error) === 'BACKUP_UNRELATED') this.#state = { kind: 'unlisted', wasStreaming: false };
      else this.#context.onResult('changes', error);
    });
  }

  get #hasStreamed(): boolean {
    return this.#state.kind === 'unlisted' ? this.#state.wasStreaming : this.#state.kind === 'streaming';
  }

  async #shipUpTo(target: number): Promise<Streaming> {
    for (let snapshots = 0; ;) {
      const state = this.#state;
      if (state.kind === 'unlisted') await this.#list({ willShip: false });
      else if (state.kind === 'needsSnapshot') {
        if (snapshots++ === SNAPSHOTS_PER_ROUND_MAX)
          throw backupFailure(
            'BACKUP_INCOMPLETE',
            'the backup keeps starting over with a new snapshot; check that nothing deletes objects from the bucket, or raise historyBytes so that the log keeps the changes made during an upload',
          );
        await this.#shipSnapshot(state);
      } else if (!(await this.#shipChanges(state, target)) && this.#state === state) return state;
    }
  }

  /** Ships one object of changes; false once all up to `target` are there. With `time`, it ends in a new state of that time. */
  async #shipChanges(state: Streaming, target: number, time?: number): Promise<boolean> {
    const { engine, bucket, claim } = this.#context;
    const record = this.#record;
    const { pending } = record.progress;
    if (pending === undefined && record.position >= (time === undefined ? target : target + 1)) return false;
    const { line, head: from } = state;
    // An upload that has failed may still arrive, so it is repeated under the same name.
    const repeated = pending && parseState(pending.state);
    const extent = {
      upTo: pending?.sequence ?? target,
      earliest: from.time,
      latest: repeated?.time ?? Infinity,
    };
    const packer = new ChangePacker(this.#packing, { ...extent, isWhole: repeated !== undefined });
    const packedUpTo = await this.#pack(state, packer);
    if (packedUpTo === undefined) return true;
    const [latest, sequence] = [packer.endBlock(), packer.isFull ? packedUpTo : extent.upTo];
    const hasMore = packer.isFull || repeated !== undefined;
    if (this.#packing.pieces.bytes === 0 && repeated === undefined && time === undefined) {
      record.position = Math.max(record.position, sequence);
      await this.#releaseHistory();
      return false;
    }
    if (this.#listings.isOlder(this.#settleMs / 2) || !claim.isHeld) await this.#list();
    if (this.#state !== state) return true;
    const token = isUnchanged(from) && !packer.hasData ? unchangedToken() : newToken();
    const to = repeated ?? nextState(from, hasMore ? latest : Math.max(latest, time ?? 0), token);
    const name = changesName({ line, from, to });
    const [bytes] = await Promise.all([
      this.#packing.pieces.finish({
        name,
        sequence,
        version: engine.latestVersion(),
        need: this.#schedule.need,
      }),
      this.#prepareUpload(record.position, { state: to.id, sequence, isSnapshot: false }),
    ]);
    const { length } = bytes;
    await bucket.put(name, bytes);
    this.counts.objects += 1;
    this.counts.bytes += length;
    this.#listings.lastUpload = name;
    record.advance(to, sequence);
    [state.head, state.isOvertaken] = [to, false];
    if (time === undefined && this.#background === undefined) this.#schedule.noteChanges(to);
    // A process that was paused for long may have uploaded after a state that is no longer there.
    if (this.#listings.isOlder(this.#settleMs)) await this.#list();
    if (this.#listings.hasLatentConflict && !isUnchanged(to)) await this.#list();
    return hasMore;
  }

  /** Returns the last sequence that it has read; undefined if the log no longer has the commits. */
  async #pack(state: Streaming, packer: ChangePacker): Promise<number | undefined> {
    const { engine, port, onNotice } = this.#context;
    this.#record.skipOwnWrites();
    const { position } = this.#record;
    if ((state.feed?.position ?? Infinity) < engine.commitLog.oldestSequence - 1) state.feed = undefined;
    this.#times.rewind(position);
    try {
      const feed = (state.feed ??= port.feed(position));
      const slices = new Slices(port.environment);
      while (feed.read(packer)) if (slices.isOver) await slices.pause();
      return feed.position;
    } catch (error) {
      if (!LOST_HISTORY.has(errorCode(error) ?? '')) throw error;
      this.#state = { kind: 'needsSnapshot', line: state.line, head: state.head };
      const message = `the log no longer has all changes after sequence ${position}, so the backup has a gap until the next snapshot; raise historyBytes to tolerate longer outages, and avoid forced compactions while the backup is behind`;
      onNotice(backupFailure('BACKUP_GAP', message, {}, error));
      return undefined;
    }
  }

  /** The caller disposes of it. */
  async #takeSnapshot(): Promise<PortableSnapshot> {
    const { engine, port, seat } = this.#context;
    const first = this.#first;
    this.#first = undefined;
    if (first !== undefined) return first;
    await this.#shareFamily();
    await port.prepareSnapshot();
    this.#requireRunning();
    if (this.#state.kind === 'needsSnapshot') port.hold(engine.latestSequence());
    return (seat ?? engine).takeSnapshot();
  }

  /** Stores the family in a cluster, so that a restored one recognises this backup. The parent stays until the timeline has a state. */
  async #shareFamily(): Promise<void> {
    const { port, seat } = this.#context;
    const { family, encryptedAt, parent } = this.#record.progress;
    if (seat === undefined || parent !== undefined) return;
    const note = { family, encryptedAt };
    if (JSON.stringify(port.record()?.note) !== JSON.stringify(note))
      await seat.store.system(BACKUP_KEYS.system).put(BACKUP_KEYS.record, JSON.stringify({ note }));
  }

  #dropFirst(): void {
    this.#first?.[Symbol.dispose]();
    this.#first = undefined;
  }

  /** Ships the snapshot that begins a timeline, or ends a gap. */
  async #shipSnapshot({ line, head: from }: NeedsSnapshot): Promise<void> {
    const { pending, state } = this.#record.progress;
    await this.#abandon(pending && { line, from, to: parseState(pending.state) });
    const snapshot = await this.#takeSnapshot();
    try {
      const { lastSequence: sequence, takenAt } = snapshot.position;
      const to = nextState(from, takenAt);
      await this.#prepareUpload(sequence, { state: to.id, sequence, isSnapshot: true });
      this.#listings.lastUpload = await this.#snapshots.upload(this.#context.bucket, snapshot, {
        line,
        from,
        to,
      });
      this.#record.advance(to, sequence);
      this.#afterSnapshot(to);
    } finally {
      snapshot[Symbol.dispose]();
    }
    if (state !== undefined) this.counts.gaps += 1;
    this.#state = { kind: 'unlisted', wasStreaming: false };
  }

  /** Takes a snapshot, ships the changes up to it, and lets its upload run in the background. */
  async #beginSnapshot(): Promise<void> {
    const { port, onResult } = this.#context;
    // Finds the parts that the failed attempt has left.
    if (this.#snapshotRetryAt !== undefined) await this.#list();
    const state = this.#state;
    if (state.kind !== 'streaming') return;
    const snapshot = await this.#takeSnapshot();
    let isUploading = false;
    try {
      const { lastSequence, takenAt } = snapshot.position;
      this.sampleClock();
      while (this.#state === state && (await this.#shipChanges(state, lastSequence, takenAt)));
      // A listing may have moved the store to another timeline meanwhile.
      if (this.#state !== state || this.#record.position !== lastSequence) return;
      const done = this.#uploadInBackground(snapshot, state);
      this.#background = { state: state.head, done };
      isUploading = true;
      done.catch((error: Error) => {
        this.#snapshotRetryAt = port.environment.monotonicTime() + MINUTE_MS;
        onResult('snapshot', error);
      });
    } finally {
      if (!isUploading) snapshot[Symbol.dispose]();
    }
  }

  async #uploadInBackground(snapshot: PortableSnapshot, { line, head }: Streaming): Promise<void> {
    try {
      await this.#abandon();
      await this.#snapshots.upload(this.#context.bucket, snapshot, { line, from: head, to: head });
      if (line === this.line) this.#afterSnapshot(head);
    } finally {
      snapshot[Symbol.dispose]();
      this.#background = undefined;
    }
  }

  #abandon(pending?: Span): Promise<void> {
    const leftovers = this.#leftovers;
    this.#leftovers = NO_LEFTOVERS;
    return abandonUploads(this.#context.bucket, leftovers, pending);
  }

  #afterSnapshot(state: State): void {
    this.counts.snapshots += 1;
    this.#snapshotRetryAt = undefined;
    this.#schedule.noteSnapshot(state);
    this.#context.onResult('snapshot', undefined);
  }

  /** Records the next state. A new timeline then uploads its links, so that it is never listed without them. */
  async #prepareUpload(heldAfter: number, pending: ShippingProgress['pending']): Promise<void> {
    this.#requireRunning();
    await this.#record.save(heldAfter, pending);
    for (const name of this.#record.progress.links ?? []) await this.#context.bucket.putRecord(name);
  }

  /** Lets go of the history that is shipped. It costs a write, which the next upload would have made anyway. */
  async #releaseHistory(): Promise<void> {
    if (!this.#record.isStale || this.#state.kind !== 'streaming') return;
    this.#requireRunning();
    await this.#record.release();
  }

  #requireRunning(): void {
    if (this.#isStopped) throw backupFailure('BACKUP_CLOSED', 'the backup is closed');
    this.#context.seat?.requireTurn();
  }

  /** Lists the bucket, and starts what is due. Replaces the state unless the store is where it was thought to be. */
  async #list({ willShip = true, startsUpkeep = true, claims = true } = {}): Promise<void> {
    const { port, bucket, claim, seat, onResult, onNotice } = this.#context;
    const begun = { at: port.now(), monotonic: port.environment.monotonicTime() };
    const [hasUpkeep, uploading] = [this.#upkeep.running !== undefined, this.#background?.state.id];
    let listed = await bucket.catalog();
    if (!claim.isHeld) {
      familyIn(listed, this.#record.progress.family, seat?.logId, bucket.location);
      listed = await claim.awaitVacancy(listed);
      if (claims) listed = await claim.acquire();
    }
    const catalog = classify(listed, { kept: [this.line, this.#record.progress.parent?.line] });
    let placement = reconcile(catalog, this.#writer, bucket.location);
    const before = this.#state;
    if (before.kind === 'unlisted' || before.line !== placement.line || before.head.id !== placement.head.id)
      placement = await this.#moveTo(placement, catalog);
    const { line, branch } = placement;
    this.#listings.last = begun;
    this.#leftovers =
      uploading === undefined
        ? leftoversOf(catalog, line, Math.min(begun.at, this.#upkeep.trustedTime))
        : NO_LEFTOVERS;
    const isOvertaken = this.#listings.reportConflicts(catalog, placement, willShip);
    if (this.#state.kind === 'streaming') this.#state.isOvertaken = isOvertaken;
    onResult('tier', this.#tierObjection());
    if (branch?.tip.id !== placement.head.id) return;
    const isSettled = !hasUpkeep && uploading === undefined;
    const lost = this.#schedule.noteListing(catalog, branch, port.now(), isSettled);
    if (lost !== undefined) onNotice(objectMissing(lost));
    if (startsUpkeep && !hasUpkeep)
      this.#upkeep.startIfDue(catalog, branch, { listedAt: begun.at, uploading }, (error) =>
        this.#afterUpkeep(branch, error),
      );
  }

  get #writer(): Writer {
    const { engine, port, seat } = this.#context;
    const { progress, position, directory } = this.#record;
    return {
      progress,
      position,
      directory,
      logId: seat?.logId,
      now: port.now(),
      historyAfter: engine.commitLog.oldestSequence - 1,
      token: newToken(),
    };
  }

  /** Checks a placement against the contents of the bucket, which a listing does not show, and enters the resulting state. */
  async #moveTo(proposed: Placement, catalog: Catalog): Promise<Placement> {
    const { port, bucket, onNotice } = this.#context;
    const { line, state } = this.#record.progress;
    if (proposed.line !== line) await this.#listings.requireLastUpload(catalog);
    if (state !== undefined && !catalog.objects.some((object) => object.line === line)) {
      if (this.#listings.last !== undefined) onNotice(objectMissing(`${line}/*`));
      // At the start, the store may have been given another location on purpose, so this is not a failure.
      else
        port.environment.warn?.(
          `this store has been backed up before, but its latest backup is not in ${bucket.location}, so a new timeline starts there. Unless you changed the location, check that its volume is mounted`,
          'BACKUP_NOT_FOUND',
        );
    }
    const tip = proposed.branch && (await readTip(this.#context, catalog, proposed.branch));
    if (tip === undefined) await requireCurrentKey(bucket, catalog, proposed.progress.family);
    const isTipLost = tip === undefined && proposed.branch !== undefined;
    const placement = isTipLost
      ? reconcile(catalog, { ...this.#writer, isTipLost }, bucket.location)
      : proposed;
    const hasUnreadableBase =
      placement.kind === 'streaming' &&
      tip === undefined &&
      !(await isBaseReadable(bucket, catalog, linksOf(placement.progress)[0]));
    if (port.isReplica && tip !== undefined) await this.#requireDurable(tip.sequence);
    this.#enter(placement, tip);
    this.#clock.noteListing(catalog, placement.line);
    if (hasUnreadableBase) this.#schedule.requireFirst(AT_ONCE);
    return placement;
  }

  /** A node syncs only once a second, so it may have applied the commits up to `sequence` without being durable up to them. */
  async #requireDurable(sequence: number): Promise<void> {
    const { engine, port } = this.#context;
    if (sequence > engine.commitLog.durableSequence) await port.sync();
    if (sequence > engine.commitLog.durableSequence)
      throw backupFailure(
        'BACKUP_INCOMPLETE',
        'this node has not yet applied all commits that are already in the backup; wait for it to catch up',
      );
  }

  #enter({ kind, line, head, progress, position }: Placement, tip: PieceHeader | undefined): void {
    const { port, bucket, onNotice } = this.#context;
    const record = this.#record;
    this.#requireRunning();
    const notice = tip === undefined ? checkDroppedKey(bucket, record.progress.encryptedAt) : undefined;
    if (notice !== undefined) onNotice(notice);
    if (line !== this.line) {
      this.#schedule.reset();
      if (progress.parent !== undefined) this.#listings.forkedAt = port.environment.monotonicTime();
    }
    record.isStale = position === 'recorded' ? record.isStale : position === 'ofTip';
    record.progress = { ...progress, encryptedAt: bucket.keys.length === 0 ? undefined : (bucket.id ?? '') };
    if (position !== 'recorded') record.position = position === 'ofTip' ? (tip?.sequence ?? 0) : position;
    if (kind === 'streaming' && (port.isReplica || typeof position === 'number')) port.hold(record.position);
    if (tip?.need !== undefined) this.#schedule.require(tip.need.index, tip.need.by);
    if (kind === 'streaming' && tip === undefined) this.#schedule.requireFirst(head.time);
    this.#state = { kind, line, head };
  }

  #afterUpkeep({ line, steps, snapshots }: Branch, error: Error | undefined): void {
    this.#context.onResult('upkeep', error);
    if (!isLoss(error) || line !== this.line) return;
    const isLost = ({ name }: { readonly name: string }): boolean => name === error.details['object'];
    const last = snapshots.at(-1);
    if (last?.parts.some(isLost) === true) this.#schedule.require(last.state.index + 1, AT_ONCE);
    // The object may be between the last snapshot and the tip.
    const lost = steps.find(isLost);
    if (lost !== undefined) this.#schedule.require(lost.to.index, AT_ONCE);
  }

  #watchTier(write: BorrowedWrite): void {
    const when = this.#tier.see(write, this.#schedule.last.time);
    if (when === undefined || this.#state.kind !== 'streaming') return;
    this.#schedule.require(
      this.#state.head.index + 1,
      when === 'at once' ? AT_ONCE : write.timestamp + this.#schedule.ageMaxMs,
    );
  }

  #tierObjection(): Error | undefined {
    return this.#tier.objection(this.#context.keepMs + this.#schedule.ageMaxMs);
  }
}
