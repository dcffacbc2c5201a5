/**
 * Ships the log of an engine, a round at a time. A round makes the writes durable, and then for each object:
 *
 * ```
 * pack commits -> note the next state in the store -> upload -> that state is the tip
 * ```
 *
 * After any failure the next round finds its claim again from a listing and the note, as after a crash: there is one way to
 * recover. Snapshots within a line, and upkeep, run beside the rounds.
 */
import { statSync } from 'node:fs';
import type { PortableSnapshot, SingleNodeEngine } from '@htkv/engine';
import type { BorrowedWrite, ClusterSeat, ShippedFeed, ShippingPort } from '@htkv/engine/internal';
import { errorCode } from '@htkv/state';
import { BACKUP_KEYS } from '@htkv/store/internal';

import { backupFailure, isLoss, objectMissing } from '../base/failure.ts';
import { TimeSlices } from '../base/time-slices.ts';
import type { Branch, Catalog } from '../bucket/catalog.ts';
import type { Bucket } from '../bucket/open-bucket.ts';
import { CommitWriter } from '../format/commits.ts';
import { changesName, nextState, ORIGIN, parseState, type State } from '../format/names.ts';
import { hasWritingKey, PieceWriter, type PieceHeader } from '../format/piece.ts';
import { rivalLines } from '../restore/choose-branch.ts';
import { ChangePacker, type PackerContext } from './change-packer.ts';
import { CommitTimes } from './commit-times.ts';
import { requireCurrentKey, requireKey } from './current-key.ts';
import { findClaim, isOvertaken, newClaim, type Note, type Claim } from './find-claim.ts';
import { IDLE_LISTING_MS, keptFrom, retentionAfter, type Retention } from './retention.ts';
import { AT_ONCE, SnapshotSchedule } from './snapshot-schedule.ts';
import { TierWatch } from './tier-watch.ts';
import { keepUp } from './upkeep.ts';
import { uploadSnapshot } from './upload-snapshot.ts';

export type Job = 'changes' | 'snapshot' | 'upkeep' | 'tier';

export interface ShipperContext {
  readonly engine: SingleNodeEngine;
  readonly port: ShippingPort;
  readonly bucket: Bucket;
  readonly keepMs: number;
  readonly seat: ClusterSeat | undefined;
  /** Gets the result of each run of a job beside the rounds: its error, or undefined. */
  readonly onResult: (job: Job, error: Error | undefined) => void;
  /** Gets what an operator should know, although shipping continues. */
  readonly onNotice: (error: Error) => void;
}

const MINUTE_MS = 60_000;
const SNAPSHOT_AGE_MAX_MS = 7 * 24 * 60 * MINUTE_MS;
const LOST_HISTORY = new Set(['ENGINE_SEQUENCE_COMPACTED', 'BACKUP_GAP', 'STORAGE_CORRUPT']);

export class Shipper {
  /** Every write up to this sequence is in the bucket, or is the note itself. */
  #position = 0;
  /** The store's time at the last {@link sight}. */
  sightedAt = 0;
  readonly counts = { objects: 0, bytes: 0, snapshots: 0, gaps: 0 };
  readonly #context: ShipperContext;
  readonly #times = new CommitTimes();
  readonly #tier = new TierWatch();
  readonly #packing: PackerContext;
  readonly #slices: TimeSlices;
  /** How long a listing is trusted, and so how long a state stays as it is after it was the tip. */
  readonly #settleMs: number;
  readonly #schedule: SnapshotSchedule;
  readonly #directory: string | undefined;
  readonly #retention: Retention;
  #note: Note | undefined;
  /** The sequences of the last writes of the note. */
  #notesAhead: number[] = [];
  #isStopped = false;
  /** Whether the note in the store still names an upload that has ended. */
  #isNoteStale = false;
  /** Undefined until a listing has shown it, and after a failure. */
  #claim: Claim | undefined;
  #feed: ShippedFeed | undefined;
  #listed = { at: 0, monotonic: 0 };
  /** Whether the commits after the tip are not all in the log, so that a snapshot has to come first. */
  #isCutOff = true;
  /** Whether a restore would take a later line for the successor of this one, until this has a new state. */
  #isOvertaken = false;
  /** The lines between which a restore has to choose, as they were last reported. */
  #rivals = '';
  /** The first snapshot, between the start and the first round. */
  #base: PortableSnapshot | undefined;
  #snapshotPausedUntil = 0;
  #snapshotting: { readonly state: State; readonly done: Promise<void> } | undefined;
  #upkeep: Promise<void> | undefined;

  constructor(context: ShipperContext) {
    const { port, bucket, keepMs } = context;
    this.#context = context;
    this.#settleMs = Math.max(1000, Math.min(2 * MINUTE_MS, keepMs / 4));
    this.#schedule = new SnapshotSchedule(
      Math.max(this.#settleMs, Math.min(keepMs / 4, SNAPSHOT_AGE_MAX_MS)),
    );
    this.#slices = new TimeSlices(port.environment.monotonicTime, port.environment.soon);
    const pieces = new PieceWriter(bucket.keys[0]);
    this.#packing = {
      times: this.#times,
      commits: new CommitWriter((bytes) => pieces.buffer(bytes)),
      pieces,
      onSystemWrite: (write) => this.#watchTier(write),
    };
    const directory = statSync(port.dataDir, { bigint: true, throwIfNoEntry: false });
    this.#directory = directory?.ino.toString();
    const record = port.record();
    const note = record?.note as Note | undefined;
    this.#note = record?.isOwn === true && !port.isReplica ? note : note && { family: note.family };
    // JSON has no infinity.
    const own = {
      mount: directory && `${port.boot}/${directory.dev}`,
      keepMs: Math.min(keepMs, Number.MAX_SAFE_INTEGER),
    };
    this.#retention = retentionAfter(this.#note?.retention, own, port.now());
    if (this.#note?.line === undefined) return;
    this.#position = record!.heldAfter;
    this.#notesAhead = [record!.sequence];
  }

  get line(): string | undefined {
    return this.#note?.line;
  }

  /** Whether a backup of this store, or of one that it descends from, has run before. */
  get hasRun(): boolean {
    return this.#note !== undefined;
  }

  /** Whether the last state cannot be restored until a snapshot is done. */
  get isUnsafe(): boolean {
    return this.#isCutOff || this.#schedule.isUrgent;
  }

  /** Rejects with `BACKUP_UNSUPPORTED`, `BACKUP_UNRELATED`, `BACKUP_WRONG_KEY`, and with the errors of requests. */
  async start(): Promise<void> {
    this.sight();
    await this.#tier.scan(this.#context.engine);
    const objection = this.#tierObjection();
    if (objection !== undefined) throw objection;
    await this.#look();
    if (this.#isCutOff) this.#base = await this.#takeBase();
    if (this.#isStopped) this.#dropBase();
  }

  /** Notes the time and the last sequence. */
  sight(): void {
    const { engine, port } = this.#context;
    const [before, sequence] = [port.now(), engine.latestSequence()];
    this.sightedAt = port.now();
    this.#times.note(before, sequence, this.sightedAt);
  }

  /** Whether the store has no write that is not in the bucket; also once the engine is closed. */
  hasShipped(): boolean {
    return (
      this.#context.port.lastSequence <=
      this.#position + this.#notesAhead.filter((each) => each > this.#position).length
    );
  }

  /** From now on nothing is written to the store, so another backup of it may begin. */
  stop(): void {
    const { port } = this.#context;
    this.#isStopped = true;
    this.#dropBase();
    try {
      // Another node takes over.
      if (port.isReplica) port.hold(undefined);
    } catch (error) {
      if (errorCode(error) !== 'ENGINE_CLOSED') throw error;
    }
  }

  /** Ships all writes so far. With `isAwaited`, a snapshot that has failed is tried again at once. One round runs at a time. */
  async round(isAwaited: boolean): Promise<void> {
    const { port } = this.#context;
    try {
      const begunAt = port.now();
      const target = await port.sync();
      this.sight();
      const idleMs = port.environment.monotonicTime() - this.#listed.monotonic;
      if (this.#claim === undefined || idleMs >= IDLE_LISTING_MS) await this.#look();
      await this.#shipUpTo(target);
      if (this.#isOvertaken) await this.#shipChanges(this.#position, begunAt);
      const isDue = this.#schedule.isDue(port.now()) && this.#snapshotting === undefined;
      if (isDue && (isAwaited || port.environment.monotonicTime() >= this.#snapshotPausedUntil))
        await this.#beginSnapshot();
    } catch (error) {
      this.#claim = undefined;
      this.#feed = undefined;
      this.#dropBase();
      throw error;
    }
  }

  /** Rejects if the running snapshot fails. */
  async snapshotDone(): Promise<void> {
    await this.#snapshotting?.done;
  }

  /** Resolves when nothing runs beside the rounds. */
  async rest(): Promise<void> {
    await Promise.allSettled([this.#snapshotting?.done, this.#upkeep]);
  }

  /** Lets go of the history that is shipped. It costs a write, which the next upload would have made anyway. */
  async settle(): Promise<void> {
    if (this.#isNoteStale && this.#claim !== undefined) await this.#save(this.#position, this.#note!);
  }

  async #shipUpTo(target: number): Promise<void> {
    for (let hasMore = true; hasMore || this.#isCutOff;) {
      if (this.#isCutOff) await this.#shipBase();
      else hasMore = await this.#shipChanges(target);
    }
  }

  /** Ships one object of changes; false once all up to `target` are there. With `time`, it ends in a new state of that time. */
  async #shipChanges(target: number, time?: number): Promise<boolean> {
    const { engine, bucket } = this.#context;
    const { pending } = this.#note!;
    if (pending === undefined && this.#position >= (time === undefined ? target : target + 1)) return false;
    const claim = this.#claim!;
    // An upload that has failed may still arrive, so it is repeated under the same name.
    const repeated = pending && parseState(pending.state);
    const extent = {
      upTo: pending?.sequence ?? target,
      earliest: claim.state.time,
      latest: repeated?.time ?? Infinity,
    };
    const packer = new ChangePacker(this.#packing, { ...extent, isWhole: repeated !== undefined });
    if (!(await this.#pack(packer))) return true;
    const [latest, sequence] = [packer.endBlock(), packer.isFull ? this.#feed!.position : extent.upTo];
    const hasMore = packer.isFull || repeated !== undefined;
    if (this.#packing.pieces.bytes === 0 && repeated === undefined && time === undefined) {
      this.#position = Math.max(this.#position, sequence);
      await this.settle();
      return false;
    }
    if (this.#isListingOlder(this.#settleMs / 2) && !(await this.#look())) return true;
    const to = repeated ?? nextState(claim.state, hasMore ? latest : Math.max(latest, time ?? 0));
    const name = changesName({ line: claim.line, from: claim.state, to });
    const [bytes] = await Promise.all([
      this.#packing.pieces.finish({
        name,
        sequence,
        version: engine.latestVersion(),
        need: this.#schedule.need,
      }),
      this.#save(this.#position, { ...this.#note!, pending: { state: to.id, sequence, isSnapshot: false } }),
    ]);
    const { length } = bytes;
    await bucket.put(name, bytes);
    this.counts.objects += 1;
    this.counts.bytes += length;
    this.#advance(to, sequence);
    if (time === undefined && this.#snapshotting === undefined) this.#schedule.noteChanges(to);
    // A process that was paused for long may have uploaded after a state that is no longer there.
    if (this.#isListingOlder(this.#settleMs)) await this.#look();
    return hasMore;
  }

  /** False if the log no longer has the commits. */
  async #pack(packer: ChangePacker): Promise<boolean> {
    const { engine, port, onNotice } = this.#context;
    // The engine does not hold a note that directly follows the position, so an idle store holds nothing.
    while (this.#notesAhead.includes(this.#position + 1)) this.#position += 1;
    if ((this.#feed?.position ?? Infinity) < engine.commitLog.oldestSequence - 1) this.#feed = undefined;
    this.#times.rewind(this.#position);
    try {
      const feed = (this.#feed ??= port.feed(this.#position));
      this.#slices.begin();
      while (feed.read(packer)) if (this.#slices.isOver) await this.#slices.next();
      return true;
    } catch (error) {
      if (!LOST_HISTORY.has(errorCode(error) ?? '')) throw error;
      this.#isCutOff = true;
      const message = `the log no longer has all changes after sequence ${this.#position}, so a snapshot follows, and the times before it cannot be restored`;
      onNotice(backupFailure('BACKUP_GAP', message, {}, error));
      return false;
    }
  }

  async #takeBase(): Promise<PortableSnapshot> {
    const { engine, port, seat } = this.#context;
    const { family } = this.#claim!;
    // By this a restore of the cluster is known as its descendant.
    if (seat !== undefined && (port.record()?.note as Note | undefined)?.family !== family)
      await seat.store
        .system(BACKUP_KEYS.system)
        .put(BACKUP_KEYS.record, JSON.stringify({ note: { family } }));
    this.#requireRunning();
    port.hold(engine.latestSequence());
    return (seat ?? engine).takeSnapshot();
  }

  #dropBase(): void {
    this.#base?.[Symbol.dispose]();
    this.#base = undefined;
  }

  /** Ships the snapshot that begins a line, or ends a gap. */
  async #shipBase(): Promise<void> {
    const { bucket } = this.#context;
    const { line, state: from } = this.#claim!;
    const snapshot = this.#base ?? (await this.#takeBase());
    this.#base = undefined;
    try {
      const { lastSequence: sequence, takenAt } = snapshot.position;
      const to = nextState(from, takenAt);
      await this.#save(sequence, { ...this.#note!, pending: { state: to.id, sequence, isSnapshot: true } });
      await uploadSnapshot(bucket, snapshot, { line, from, to });
      this.#advance(to, sequence);
      this.#afterSnapshot(to);
    } finally {
      snapshot[Symbol.dispose]();
    }
    if (from.id !== ORIGIN.id) this.counts.gaps += 1;
    this.#isCutOff = false;
    this.#feed = undefined;
    if (this.#isListingOlder(this.#settleMs)) await this.#look();
  }

  /** Takes a snapshot, ships the changes up to it, and lets its upload run. */
  async #beginSnapshot(): Promise<void> {
    const { engine, port, seat, onResult } = this.#context;
    const snapshot = await (seat ?? engine).takeSnapshot();
    let isUploading = false;
    try {
      const { lastSequence, takenAt } = snapshot.position;
      this.sight();
      while (!this.#isCutOff && (await this.#shipChanges(lastSequence, takenAt)));
      // A listing may have moved the store to another line meanwhile.
      if (this.#isCutOff || this.#position !== lastSequence) return;
      const done = this.#uploadBeside(snapshot, this.#claim!);
      this.#snapshotting = { state: this.#claim!.state, done };
      isUploading = true;
      done.catch((error: Error) => {
        this.#snapshotPausedUntil = port.environment.monotonicTime() + MINUTE_MS;
        onResult('snapshot', error);
      });
    } finally {
      if (!isUploading) snapshot[Symbol.dispose]();
    }
  }

  async #uploadBeside(snapshot: PortableSnapshot, { line, state }: Claim): Promise<void> {
    try {
      await uploadSnapshot(this.#context.bucket, snapshot, { line, from: state, to: state });
      if (line === this.line) this.#afterSnapshot(state);
    } finally {
      snapshot[Symbol.dispose]();
      this.#snapshotting = undefined;
    }
  }

  #afterSnapshot(state: State): void {
    this.counts.snapshots += 1;
    this.#schedule.noteSnapshot(state);
    this.#context.onResult('snapshot', undefined);
  }

  #advance(state: State, sequence: number): void {
    this.#claim = { ...this.#claim!, state };
    this.#note = { ...this.#note!, state: state.id, pending: undefined };
    this.#isNoteStale = true;
    this.#isOvertaken = false;
    this.#position = sequence;
  }

  async #save(heldAfter: number, note: Note): Promise<void> {
    const { port } = this.#context;
    this.#requireRunning();
    this.#note = note;
    if (port.isReplica) port.hold(heldAfter);
    else {
      const sequence = port.save(heldAfter, note);
      this.#notesAhead = [...this.#notesAhead.slice(-7), sequence];
      await this.#context.engine.durable(sequence);
    }
    this.#isNoteStale = false;
  }

  #requireRunning(): void {
    if (this.#isStopped) throw backupFailure('BACKUP_CLOSED', 'the backup is closed');
    this.#context.seat?.requireTurn();
  }

  #isListingOlder(ageMs: number): boolean {
    const { port } = this.#context;
    const { at, monotonic } = this.#listed;
    return Math.max(Math.abs(port.now() - at), port.environment.monotonicTime() - monotonic) >= ageMs;
  }

  /** Lists the bucket, and starts what is due. False if the store is not where it was thought to be. */
  async #look(): Promise<boolean> {
    const { port, bucket, seat } = this.#context;
    const listed = { at: port.now(), monotonic: port.environment.monotonicTime() };
    const busy = { hasUpkeep: this.#upkeep !== undefined, uploading: this.#snapshotting?.state.id };
    const catalog = await bucket.catalog();
    const claimant = { note: this.#note, logId: seat?.logId, directory: this.#directory, now: port.now() };
    let claim = findClaim(catalog, claimant, bucket.location);
    const isSame = claim.line === this.#claim?.line && claim.state.id === this.#claim.state.id;
    if (!isSame) {
      // At the start, the store may have been given another bucket.
      const { line, state } = this.#listed.at === 0 ? {} : (this.#note ?? {});
      if (state !== undefined && !catalog.objects.some((object) => object.line === line))
        this.#context.onNotice(objectMissing(`${line}/*`));
      const tip = await this.#readTip(catalog, claim);
      if (tip === undefined) await requireCurrentKey(bucket, catalog, claim.family);
      if (tip === undefined && claim.branch !== undefined) claim = newClaim(catalog, claim.family, claimant);
      this.#moveTo(claim, tip);
    }
    this.#listed = listed;
    this.#isOvertaken = isOvertaken(catalog, claim, port.now());
    this.#reportRivals(catalog, claim);
    this.#context.onResult('tier', this.#tierObjection());
    if (claim.branch === undefined) return isSame;
    const isSettled = !busy.hasUpkeep && busy.uploading === undefined;
    const lost = this.#schedule.noteListing(claim.branch, port.now(), isSettled);
    if (lost !== undefined) this.#context.onNotice(objectMissing(lost));
    if (!busy.hasUpkeep) this.#beginUpkeep(catalog, claim.branch, busy.uploading);
    return isSame;
  }

  /** Otherwise the operator would learn of them from a restore, when the store is lost. */
  #reportRivals(catalog: Catalog, { line, state }: Claim): void {
    const { port, bucket, onNotice } = this.#context;
    const time = this.#isOvertaken ? port.now() : state.time;
    const lines = rivalLines(catalog, { line, tip: { time } }).join(' ');
    if (lines !== '' && lines !== this.#rivals) {
      const message = `several stores have written to ${bucket.location}, so a restore has to choose one of the lines ${lines}; that of this store is ${line}`;
      onNotice(backupFailure('BACKUP_AMBIGUOUS', message, { lines }));
    }
    this.#rivals = lines;
  }

  /** The header that leads to the tip; undefined if there is none, or it is lost. Rejects with `BACKUP_WRONG_KEY`. */
  async #readTip({ objects }: Catalog, { branch }: Claim): Promise<PieceHeader | undefined> {
    if (branch === undefined) return undefined;
    const { bucket, onNotice } = this.#context;
    const last = objects.find(({ kind, to }) => kind !== 'part' && to.id === branch.tip.id);
    try {
      const piece = await bucket.lastPiece(last!);
      requireKey(bucket, piece);
      // After a rotation, the last state must not need the old key for long.
      if (hasWritingKey(piece, bucket.keys)) return piece.header;
      return { ...piece.header, need: { index: branch.tip.index + 1, by: AT_ONCE } };
    } catch (error) {
      if (!isLoss(error)) throw error;
      onNotice(error);
      return undefined;
    }
  }

  #moveTo(claim: Claim, tip: PieceHeader | undefined): void {
    const { engine, port } = this.#context;
    const { family, line, state } = claim;
    const old = this.#note?.line === line ? this.#note : undefined;
    if (port.isReplica && tip !== undefined && tip.sequence > engine.commitLog.durableSequence)
      throw backupFailure(
        'BACKUP_INCOMPLETE',
        'this node has not yet applied all that another one has shipped',
      );
    this.#requireRunning();
    const isUnmoved = old !== undefined && old.state === state.id;
    const pending = isUnmoved ? old.pending : undefined;
    this.#isCutOff = tip === undefined || pending?.isSnapshot === true;
    this.#note = {
      family,
      line,
      directory: this.#directory,
      state: tip && state.id,
      pending,
      mark: old?.mark,
      retention: this.#retention,
    };
    this.#isNoteStale = !this.#isCutOff && pending === undefined && old?.pending !== undefined;
    // The store knows that only its notes are between the tip and the position.
    if (!isUnmoved) this.#position = tip?.sequence ?? 0;
    if (port.isReplica && tip !== undefined) port.hold(this.#position);
    if (old === undefined) this.#schedule.reset();
    if (tip?.need !== undefined) this.#schedule.require(tip.need.index, tip.need.by);
    this.#claim = claim;
    this.#feed = undefined;
  }

  #beginUpkeep(catalog: Catalog, branch: Branch, uploading: string | undefined): void {
    const { port, bucket, onResult } = this.#context;
    const { mark } = this.#note!;
    if (mark !== undefined && Math.abs(this.#listed.at - mark.time) < this.#settleMs) return;
    this.#note = { ...this.#note!, mark: { index: branch.tip.index, time: port.now() } };
    if (mark === undefined) return;
    const times = {
      keptFrom: keptFrom(this.#retention, port.now()),
      systemTime: port.environment.systemTime(),
    };
    const end = (error?: Error): void => {
      this.#upkeep = undefined;
      onResult('upkeep', error);
      // The object may be between the last snapshot and the tip.
      const lost = isLoss(error)
        ? branch.steps.find(({ name }) => name === error.details['object'])
        : undefined;
      if (lost !== undefined && branch.line === this.line) this.#schedule.require(lost.to.index, AT_ONCE);
    };
    this.#upkeep = keepUp(bucket, catalog, branch, { horizon: mark.index, uploading, ...times }).then(
      () => end(),
      end,
    );
  }

  #watchTier(write: BorrowedWrite): void {
    const when = this.#tier.see(write, this.#schedule.last.time);
    if (when === undefined) return;
    this.#schedule.require(
      this.#claim!.state.index + 1,
      when === 'at once' ? AT_ONCE : write.timestamp + this.#schedule.ageMaxMs,
    );
  }

  #tierObjection(): Error | undefined {
    return this.#tier.objection(this.#context.keepMs + this.#schedule.ageMaxMs);
  }
}
