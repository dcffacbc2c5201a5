/** Appends writes under the writer lock: checks the conditions for them first, and handles failures. */
import { CodedError } from '@htkv/base';

import { stepBytesOf } from '../compaction/compaction-policy.ts';
import type { Compactor } from '../compaction/compactor.ts';
import type { ControlBlock } from '../threads/control-block.ts';
import { Field, FillingState } from '../threads/store-fields.ts';
import { isNoSpaceFailure, isRefusal, storeEnded } from '../base/failure.ts';
import { IncompatibleFeature } from '../format/file-header.ts';
import type { ValuePointer } from '../format/record.ts';
import { KeyPrefetch } from '../index/key-prefetch.ts';
import { ENDING_BYTES } from '../log/batch-limit.ts';
import type { HybridLog } from '../log/hybrid-log.ts';
import type { StoreSession } from '../threads/store-session.ts';
import type { StoreParts } from '../store-parts.ts';
import type { RecordWrite, WriteDraft } from '../format/stored-record.ts';
import { beginWriting, reopenLast } from '../log/continue-log.ts';
import { segmentsFull, SlotReserve } from '../segment/segment-table.ts';
import type { ValueSyncer } from '../segment/value-files.ts';
import { RecordWriter } from '../log/record-writer.ts';
import type { FailureSettler } from './settle-failure.ts';
import { rollBackBatch } from './unfinished-writes.ts';

/** Bytes that the fast path may append before the next write must take the slow path. */
const READY_BYTES_MAX = 256 * 1024;

export class LockedWrites {
  readonly #parts: StoreParts;
  readonly #log: HybridLog;
  readonly #failures: FailureSettler;
  readonly #session: StoreSession;
  readonly #control: ControlBlock;
  readonly #compactor: () => Compactor;
  readonly writer: RecordWriter;
  readonly prefetch: KeyPrefetch;
  /**
   * End of the log, in quarters of segments, and garbage created by this thread, at the last check of the
   * log's size.
   */
  #quarterSeen = 0;
  #garbageSeen = 0;
  /** Id of the first value file of the writes that are being appended. */
  #valuesFrom = 0;
  /** The error of writing a value, until it is handled. */
  #valueFailure: unknown;

  constructor(
    parts: StoreParts,
    log: HybridLog,
    failures: FailureSettler,
    session: StoreSession,
    compactor: () => Compactor,
  ) {
    this.#parts = parts;
    this.#log = log;
    this.#failures = failures;
    this.#session = session;
    this.#control = parts.control.block;
    this.#compactor = compactor;
    this.prefetch = new KeyPrefetch(parts.ring, parts.index);
    this.writer = new RecordWriter(parts, (value, keyHash, sequence) =>
      this.#writeValue(value, keyHash, sequence),
    );
    parts.index.cold?.lockWith((step) => session.run(step));
  }

  /** Throws unless the store accepts writes: `STORAGE_ENDED`, `STORAGE_READ_ONLY`, `STORAGE_POISONED`. */
  requireWritable(): void {
    if (this.#control.get(Field.isClosed) === 1) throw storeEnded();
    if (this.#parts.isReadOnly) {
      throw new CodedError('STORAGE_READ_ONLY', 'the store was opened for reading only');
    }
    const cause = this.#parts.poison.failure;
    if (cause === undefined) return;
    throw new CodedError(
      'STORAGE_POISONED',
      'the store takes no writes after a failed write or sync; open it again',
      { cause },
    );
  }

  /** Runs a step that appends, under the writer lock; handles failures like those of a write. */
  run<Result>(step: () => Result): Result {
    this.#session.enter();
    try {
      this.requireWritable();
      const isFirst = this.#isClean;
      if (isFirst) reopenLast(this.#parts);
      const { space } = this.#parts;
      try {
        if (isFirst && space.isOut) space.lend(space.roomForFiles);
        if (isFirst) beginWriting(this.#parts, this.#log, false);
        return space.isOut ? this.#runWithoutRoom(step) : step();
      } catch (error) {
        throw this.#failures.settle(error);
      }
    } finally {
      this.#session.leave();
    }
  }

  /**
   * Commits what the step appends at once: after a crash, unproven records would have to be rewritten, which
   * needs space.
   */
  #runWithoutRoom<Result>(step: () => Result): Result {
    const { space, identity } = this.#parts;
    space.lend(space.toEmpty(stepBytesOf(identity.maxSegmentSize, true)));
    const result = step();
    this.#log.commit(true);
    return result;
  }

  /** Publishes a manifest, after which the store is ready for writes. */
  publish(): void {
    const isFirst = this.#isClean;
    this.run(() => {
      if (!isFirst) this.#parts.catalog.publish(false);
    });
  }

  /** Appends writes, at least one, as one atomic unit. Throws what `LogStore.apply` throws. */
  apply(writes: readonly RecordWrite[]): void {
    const { writer } = this;
    this.append(() => {
      this.begin(writes);
      for (const write of writes) {
        writer.find(write.key, write.system);
        if (write.type === 'delete') writer.append(undefined, write.version, write.timestamp);
        else if (write.move !== undefined) writer.move(write.value, write.move);
        else writer.append(write.value, write.version, write.timestamp, write.expiresAt);
      }
      return true;
    });
  }

  /**
   * Runs a step that calls {@link begin} before it appends its first record. If it throws or returns false,
   * everything that it has appended is rolled back.
   */
  append(step: () => boolean): void {
    let isKept = false;
    try {
      isKept = step();
    } catch (error) {
      this.#rollBack();
      throw this.#meaningOf(error);
    }
    if (isKept) this.writer.end();
    else this.#rollBack();
  }

  /**
   * Makes room for the writes from `first` on, which form one atomic unit, and begins to append them. That may
   * move cells of the index, so a key that was looked up before must be looked up again. What `freesRoom` is taken
   * on a full device too. Throws as {@link apply} does, with nothing changed.
   */
  begin(writes: readonly WriteDraft[], first = 0, freesRoom = false): void {
    const { writer } = this;
    let bytes = 0;
    let features = 0;
    for (let index = first; index < writes.length; index += 1) {
      const write = writes[index]!;
      bytes += writer.bytesOf(write);
      if (write.system === true) features |= IncompatibleFeature.systemKeys;
      if (write.type === 'set' && write.move === 'outside') features |= IncompatibleFeature.outsideValues;
    }
    const isAnnounced = (features & ~this.#control.get(Field.features)) === 0;
    if (!isAnnounced || !writer.hasRoomFor(writes.length - first, bytes)) {
      const rest = first === 0 ? writes : writes.slice(first);
      const isFreeing = freesRoom || rest.every(isFreeingWrite);
      this.#requireRoom(rest, isFreeing);
      this.#requireSlots(rest, isFreeing);
      if (!isAnnounced) this.#announce(features);
      this.#makeRoom(rest);
    }
    this.#valuesFrom = this.#control.get(Field.nextValueId);
    if (writes.length > 1) writer.begin();
  }

  /**
   * Has a manifest say that the store uses these features, before the first record with one is written: versions that
   * do not know them refuse the store from now on.
   */
  #announce(features: number): void {
    const control = this.#control;
    const before = control.get(Field.features);
    const isFirst = this.#isClean;
    if (isFirst) reopenLast(this.#parts);
    try {
      // A manifest speaks of durable bytes only.
      if (this.#log.isDirty) this.#log.commit(true);
      control.set(Field.features, before | features);
      if (isFirst) beginWriting(this.#parts, this.#log, false);
      else this.#parts.catalog.publish(false);
    } catch (error) {
      control.set(Field.features, before);
      throw this.#failures.settle(error);
    }
  }

  /** Throws `STORAGE_NO_SPACE` if the device is full, unless the writes free more than they take. */
  #requireRoom(writes: readonly WriteDraft[], isFreeing: boolean): void {
    const { space } = this.#parts;
    space.lookAhead(this.#position, this.#log.openBytes);
    space.require(writes, (bytes) => isFreeing && this.#canSpare(bytes));
  }

  /** Compacts if the writes may not take the slots that are free, and throws `STORAGE_FULL` if that frees too few. */
  #requireSlots(writes: readonly WriteDraft[], isFreeing: boolean): void {
    const { segments } = this.#parts;
    if (segments.freeSlots >= SlotReserve.newKeys) return;
    let reserve: number = SlotReserve.compaction;
    if (!isFreeing) reserve = this.#countNewKeys(writes) > 0 ? SlotReserve.newKeys : SlotReserve.overwrites;
    const pass = this.#compactor().begin(false);
    while (segments.freeSlots < reserve && pass.step());
    if (segments.freeSlots < reserve && !isFreeing) throw segmentsFull(segments);
  }

  /** Throws `STORAGE_FULL` unless the index has a cell for each key that needs one. */
  #requireCells(writes: readonly WriteDraft[]): void {
    const { index } = this.#parts;
    if (index.hasRoomFor(writes.length)) return;
    const count = this.#countNewKeys(writes);
    if (count > 0 && !index.hasRoomFor(count)) throw indexHasNoRoom(index.keys);
  }

  /** The writes that add a key to the index, or more. Throws what reading throws. */
  #countNewKeys(writes: readonly WriteDraft[]): number {
    const { index } = this.#parts;
    const isStored = (write: WriteDraft): boolean =>
      write.type === 'set' || write.version !== undefined || write.ifVersion !== undefined;
    return writes.filter((write) => isStored(write) && index.find(write.key, write.system) === 0).length;
  }

  /**
   * The slow path: checks everything else that writes depend on. If no background task has compacted the log, a
   * write has to do it after the log has grown by a quarter of a segment, or garbage by an eighth.
   */
  #makeRoom(writes: readonly WriteDraft[]): void {
    if (this.#hasChanged()) this.#compactor().relieve();
    this.#requireCells(writes);
    const isFirst = this.#isClean;
    // A failure to open the file changes nothing.
    if (isFirst) reopenLast(this.#parts);
    try {
      if (isFirst) beginWriting(this.#parts, this.#log, this.#parts.startCommitRunner !== undefined);
      this.#log.reserve(writes.map((write) => this.writer.bytesOf(write)));
      this.#noteReady();
    } catch (error) {
      throw this.#failures.settle(error);
    }
  }

  #rollBack(): void {
    const control = this.#control;
    if (control.get(Field.batch) === 0) return;
    this.writer.abandon();
    rollBackBatch(this.#parts, this.#log);
    this.#parts.values.discard(this.#valuesFrom, control.get(Field.nextValueId));
  }

  /** Writes a value that is too large for the log to a file of its own. */
  #writeValue(value: Uint8Array, keyHash: number, sequence: number): ValuePointer {
    const valueId = this.#control.get(Field.nextValueId);
    this.#control.set(Field.nextValueId, valueId + 1);
    try {
      return this.#parts.values.write(value, valueId, { keyHash, sequence }, this.#valueSyncer);
    } catch (error) {
      this.#valueFailure = error;
      throw error;
    }
  }

  /** The open files of an attached thread end with it, so commits do not rely on them. */
  get #valueSyncer(): ValueSyncer {
    if (this.#parts.startCommitRunner === undefined) return 'call';
    return this.#parts.leave === undefined ? 'commit' : 'commitWithoutFile';
  }

  /**
   * The error to throw after a write has failed for which room was made. A record that could not be read only
   * affects this write, and so does a value that could not be written, unless the state of its file is
   * unknown.
   */
  #meaningOf(error: unknown): unknown {
    if (error !== this.#valueFailure) return error;
    this.#valueFailure = undefined;
    if (!isRefusal(error)) return this.#failures.settle(error);
    if (isNoSpaceFailure(error)) this.#parts.space.note();
    return error;
  }

  /**
   * Whether, on a full device, `bytes` can be written with enough space left to empty a segment. Compacts to
   * free that space; false if nothing is left to free.
   */
  #canSpare(bytes: number): boolean {
    const { space } = this.#parts;
    const compactor = this.#compactor();
    const pass = compactor.begin(true);
    while (space.available - bytes < compactor.roomToEmptyOne) {
      if (pass.step()) continue;
      // If there was less than that to begin with, deletes are the only way to free space.
      const isBehind = space.available < compactor.roomToEmptyOne;
      return isBehind && space.available - bytes >= space.roomForFiles;
    }
    return true;
  }

  /** Notes that everything was checked; see {@link RecordWriter.ready}. */
  #noteReady(): void {
    const control = this.#control;
    if (control.get(Field.noSpaceSince) !== 0 || control.get(Field.filling) !== FillingState.none) return;
    if (this.#parts.segments.freeSlots < SlotReserve.newKeys) return;
    // The next write has to check the size of the log.
    if (this.#quarters !== this.#quarterSeen) return;
    const { maxSegmentSize } = this.#parts.identity;
    const quarter = (this.#quarterSeen % 4) + 1;
    const quarterEnd = quarter === 4 ? maxSegmentSize - ENDING_BYTES : (quarter * maxSegmentSize) / 4;
    const bytesMax = Math.min(READY_BYTES_MAX, this.#parts.space.lookAt - this.#position);
    const tailMax = Math.min(quarterEnd, control.get(Field.tail) + bytesMax);
    this.writer.ready(tailMax, this.#garbageSeen + maxSegmentSize / 8);
  }

  /** Whether the log may exceed its limit since the last check. */
  #hasChanged(): boolean {
    const quarters = this.#quarters;
    if (quarters === this.#quarterSeen && !this.#hasGarbage) return false;
    this.#quarterSeen = quarters;
    this.#garbageSeen = this.#parts.index.garbageMade;
    return true;
  }

  /** End of the log, in bytes that only grow. */
  get #position(): number {
    const { maxSegmentSize } = this.#parts.identity;
    return this.#control.get(Field.nextSegmentId) * maxSegmentSize + this.#control.get(Field.tail);
  }

  /** End of the log, in quarters of segments. */
  get #quarters(): number {
    const quarter = Math.floor((4 * this.#control.get(Field.tail)) / this.#parts.identity.maxSegmentSize);
    return 4 * this.#control.get(Field.nextSegmentId) + Math.min(3, quarter);
  }

  get #hasGarbage(): boolean {
    const { index, identity } = this.#parts;
    return index.garbageMade - this.#garbageSeen >= identity.maxSegmentSize / 8;
  }

  get #isClean(): boolean {
    return this.#control.get(Field.isClean) === 1;
  }
}

/** Deletions and values that move away leave more garbage than they take. */
function isFreeingWrite(write: WriteDraft): boolean {
  return write.type === 'delete' || write.move === 'outside';
}

function indexHasNoRoom(keys: number): CodedError {
  return new CodedError('STORAGE_FULL', 'the index has no room for more keys', { details: { keys } });
}
