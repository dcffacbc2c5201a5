/**
 * Writes a checkpoint while the store is in use, in slices that hold the writer lock only briefly: cells are
 * copied with the lock, and written without it.
 *
 * 1. It begins where the log is written up to: all keys before that position are in the index, and so in the
 *    cells.
 * 2. The table of the index is copied piece by piece. Cells may point at records that were appended meanwhile.
 *    The ordered index goes into a file of its own (`order-save.ts`), if it was built.
 * 3. It ends where the log is durable afterwards: no cell points past that position, and the key counts are
 *    those at it. So nothing in the file refers to a record that a crash could remove.
 * 4. The header is written, file and name are synced, and a manifest lists the checkpoint. Until that
 *    manifest is durable, the previous checkpoint stays in use.
 *
 * It restarts if the table is rebuilt, or if records that cells may point at are rolled back or compacted
 * away. Compaction waits for a run that has restarted (`hasBegunAgain`). After a few restarts, the run holds
 * the writer lock from begin to end, so that nothing can interfere.
 */
import { assert } from '@htkv/base';

import { crc32 } from '../base/crc32.ts';
import { monotonicMs, publishSoon } from '../base/diagnostics.ts';
import { finished } from '../base/steps.ts';
import {
  checkpointBytes,
  checkpointSeed,
  encodeCheckpointSegments,
  type CheckpointBegin,
  type CheckpointHeader,
} from '../format/checkpoint.ts';
import type { FileIdentity } from '../format/file-header.ts';
import { orderFileId } from '../format/order.ts';
import { pathOf, removeQuietly, removeAsync } from '../fs/checked-io.ts';
import { SteppedTask, type StepSyncs, type Task } from '../fs/stepped-task.ts';
import { auditIndex } from '../log/audit.ts';
import type { LogContext } from '../log/log-context.ts';
import type { SegmentTable } from '../segment/segment-table.ts';
import type { Segment } from '../segment/segment.ts';
import { Field } from '../threads/store-fields.ts';
import { CheckpointFile } from './checkpoint-file.ts';
import { OrderSave } from './order-save.ts';

/** Cells copied per slice while holding the writer lock; a quarter of a megabyte. */
const CELLS_PER_SLICE = 32_768;
/** Work per slice on a running rebuild of the table, in insertions: 8,192 cells. */
const GROWTH_PER_SLICE = 512;

/** Number of restarts after which a run keeps the writer lock to the end. */
const RESTARTS_MAX = 3;

export interface CheckpointResult {
  readonly checkpointId: number;
  /** The number of keys, including deleted ones. */
  readonly keys: number;
  /** Size of the file. */
  readonly bytes: number;
}

/** What is fixed when an attempt begins. */
interface Beginning {
  readonly begin: CheckpointBegin;
  readonly nextValueId: number;
  readonly table: number;
}

export class CheckpointRun {
  readonly #context: LogContext;
  readonly #identity: FileIdentity;
  readonly #task = new SteppedTask((syncs) => this.#run(syncs));
  readonly #beganAt = monotonicMs();
  #restarts = 0;
  /** The id of the current attempt's files, 0 before it has any; the ordered index beside it, if there is one. */
  #checkpointId = 0;
  #order: OrderSave | undefined;
  /** The value of {@link #changes} when the attempt began. */
  #changesBefore = 0;
  /** The number of segments that compaction had emptied when the attempt began. */
  #segmentsEmptied = 0;
  /** Set once files and names are durable. */
  #header: CheckpointHeader | undefined;
  /** The checkpoint that this one replaces; 0 for none. */
  #replaced = 0;
  #isPublished = false;

  /** `salt` is the salt of the file. */
  constructor(context: LogContext, salt: Uint8Array) {
    this.#context = context;
    this.#identity = { storeId: context.storeId, salt };
  }

  /** Set once the checkpoint is published; undefined for a store without a log, which needs none. */
  get result(): CheckpointResult | undefined {
    if (!this.#isPublished || this.#header === undefined) return undefined;
    const { checkpointId, keys, cellCount, segmentCount } = this.#header;
    return { checkpointId, keys, bytes: checkpointBytes(cellCount, segmentCount) };
  }

  /**
   * Whether the file and its directory entry are durable, so that only the manifest remains to be published.
   */
  get isDurable(): boolean {
    return this.#header !== undefined && !this.#isPublished;
  }

  /** Whether the next step makes the log durable. */
  get commitsNext(): boolean {
    return this.#task.commitsNext && !this.#isPublished;
  }

  /** Whether the run had to restart; operations that would cause another restart should wait. */
  get hasBegunAgain(): boolean {
    return this.#restarts > 0;
  }

  /**
   * Runs the next step, and returns true when the checkpoint is complete. On a file or commit error, removes
   * the file and throws. The store stays usable unless the commit or the manifest write failed.
   */
  step(): boolean {
    this.#context.memoryTerms.account.collectIfDue();
    return this.#isPublished || !this.#task.step();
  }

  /** Runs the next step with background syncs. If it returns a promise, await it before the next step. */
  stepSoon(): boolean | Promise<boolean> {
    return this.#task.inBackground(() => this.step());
  }

  /** Publishes a manifest that lists the durable checkpoint. `clean` marks the end of the log. */
  publish(clean: boolean): void {
    assert(this.isDurable, 'what a manifest lists is durable');
    const { session, guard, catalog } = this.#context;
    session.run(() => {
      guard.commit(true);
      this.#list();
      guard.attempt(() => catalog.publish(clean));
      this.#finish();
    });
  }

  /** Closes and removes the files, unless a manifest lists them. */
  discard(): void {
    this.#task.stop();
  }

  *#run(syncs: StepSyncs): Task {
    try {
      while (this.#restarts < RESTARTS_MAX) {
        if (yield* this.#attempt(syncs)) return;
        this.#restart();
        yield;
      }
      // The last attempt holds the writer lock throughout: O(keys), with a sync or two.
      syncs.canWait = false;
      this.#context.session.run(() => {
        while (!finished(this.#attempt(syncs))) this.#restart();
      });
    } finally {
      this.#removeUnlisted();
    }
  }

  /**
   * One attempt to write and publish the checkpoint. Returns false if the copied cells have become invalid.
   * After a failed manifest, only that is tried again.
   */
  *#attempt(syncs: StepSyncs): Task<boolean> {
    const { session, guard, index } = this.#context;
    if (this.#header === undefined) {
      let beginning: Beginning | 'empty' | undefined;
      while ((beginning = session.run(() => this.#begin())) === undefined) yield;
      if (beginning === 'empty') return (this.#isPublished = true);
      this.#header = yield* this.#write(beginning, syncs);
      if (this.#header === undefined) return false;
      yield 'commit';
    }
    const isListed = session.run(() => {
      // With a file from before a key was dropped, that key would come back.
      const isUsable = this.#order?.isComplete === true && this.#isValid;
      if (index.ordered.needsSaved && !isUsable && !this.#isListed) return false;
      if (syncs.canWait) {
        this.#list();
        syncs.add(guard.attempt(() => guard.publishAsync()));
      } else this.publish(guard.isClean);
      // The ordered index may have to switch to the new file.
      index.ordered.savedAt = this.#order?.progress ?? index.ordered.place;
      index.ordered.goOnWith(isUsable ? this.#checkpointId : 0);
      return true;
    });
    if (!isListed || this.#isPublished) return isListed;
    // The previous checkpoint stays until the manifest is durable.
    yield;
    this.#finish();
    return true;
  }

  /** Begins an attempt; undefined if it has to be called again. The caller holds the writer lock. */
  #begin(): Beginning | 'empty' | undefined {
    const { segments, index, control, guard } = this.#context;
    // The first records of a store may all be in the open group.
    if (lastWithRecords(segments) === undefined) guard.commit(true);
    const last = lastWithRecords(segments);
    if (last === undefined) return 'empty';
    // A table that is being rebuilt is not copied, so the rebuild is finished first.
    if (!index.table.settle(GROWTH_PER_SLICE)) return undefined;
    this.#checkpointId = control.get(Field.nextGeneration);
    // The next id is for the ordered index.
    control.set(Field.nextGeneration, orderFileId(this.#checkpointId) + 1);
    this.#changesBefore = this.#changes;
    this.#segmentsEmptied = control.get(Field.segmentsEmptied);
    return {
      begin: positionOf(last),
      nextValueId: control.get(Field.nextValueId),
      table: index.table.onlyTable,
    };
  }

  /** Writes and syncs the files, and returns the header; undefined if the copied cells have become invalid. */
  *#write(beginning: Beginning, syncs: StepSyncs): Task<CheckpointHeader | undefined> {
    const context = this.#context;
    const { fileSystem, session, guard, index } = context;
    const seed = checkpointSeed(this.#identity, this.#checkpointId);
    const file = new CheckpointFile(
      fileSystem,
      pathOf(context, 'checkpoint', this.#checkpointId),
      seed,
      syncs,
    );
    let header: CheckpointHeader;
    try {
      if (!(yield* this.#copyCells(file, beginning))) return undefined;
      const order = session.run(() =>
        OrderSave.begin(context, index.ordered, this.#identity, this.#checkpointId),
      );
      this.#order = order;
      if (order !== undefined) {
        do yield;
        while (!order.step((copy) => session.run(copy)));
      }
      yield 'commit';
      const end = session.run(() => {
        // The commit itself can roll records back if the device is full, but then it throws.
        if (!this.#isValid) return undefined;
        guard.writeAll();
        return this.#describe(beginning, file.cellCount, seed);
      });
      if (end === undefined) return undefined;
      ({ header } = end);
      file.finish(end.segments, header);
      order?.sync(syncs);
      yield;
    } finally {
      file.close();
      this.#order?.close();
    }
    syncs.directory(fileSystem, context.directory);
    return header;
  }

  /** Copies the cells of the table to the file. Returns false if the table has changed meanwhile. */
  *#copyCells(file: CheckpointFile, beginning: Beginning): Task<boolean> {
    const { session, index } = this.#context;
    const slice = new Int32Array(CELLS_PER_SLICE * 2);
    for (let copied = 0, count = -1; count !== 0; copied += count) {
      yield;
      count = session.run(() =>
        this.#isValid && index.table.onlyTable === beginning.table
          ? index.table.copyCells(copied, slice)
          : -1,
      );
      if (count < 0) return false;
      file.addCells(slice, count);
    }
    file.endCells();
    return true;
  }

  /** Header and segments for the current state, in which everything is written. It is durable before a manifest lists the file. */
  #describe(
    { begin, nextValueId }: Beginning,
    cellCount: number,
    seed: number,
  ): { header: CheckpointHeader; segments: Uint8Array } {
    const { segments: table, shared, control, index, log, identity } = this.#context;
    assert(log.openBytes === 0, 'a checkpoint refers to written records only');
    if (identity.isAudited === true) auditIndex(this.#context);
    const entries = table.inLog.map((segment) => ({
      ...segment.writtenEntry(),
      garbageUnits: shared.garbage[segment.slot]!,
    }));
    const segments = encodeCheckpointSegments(entries);
    const header: CheckpointHeader = {
      identity: this.#identity,
      checkpointId: this.#checkpointId,
      cellCount,
      segmentCount: entries.length,
      segmentsChecksum: crc32(segments, seed),
      begin,
      end: positionOf(lastWithRecords(table)!),
      keys: control.get(Field.keys),
      deletedKeys: control.get(Field.deletedKeys),
      keysWithExpiry: control.get(Field.keysWithExpiry),
      systemKeys: control.get(Field.systemKeys),
      highestVersion: control.get(Field.highestVersion),
      lastSequence: control.get(Field.lastSequence),
      nextValueId,
      isPartial: index.cold?.isAnyMissing === true ? 1 : 0,
      heldSegmentId: control.get(Field.heldSegmentId),
    };
    return { header, segments };
  }

  /** Makes the next manifest list the checkpoint. The caller holds the writer lock. */
  #list(): void {
    const { control, guard } = this.#context;
    const { end } = this.#header!;
    // On a retry, after a manifest failed because the device was full, the field already has the new id.
    if (!this.#isListed) this.#replaced = control.get(Field.checkpointId);
    guard.commitThrough({ segmentId: end.segmentId, offset: end.bytes });
    control.stage(Field.checkpointId, this.#checkpointId);
    control.stage(Field.checkpointEndSegment, end.segmentId);
    control.stage(Field.checkpointEndBytes, end.bytes);
    control.stage(Field.checkpointSegmentsEmptied, this.#segmentsEmptied);
    control.publish();
  }

  /** Removes the previous checkpoint, once the manifest that lists this one is durable. */
  #finish(): void {
    this.#isPublished = true;
    const durationMs = monotonicMs() - this.#beganAt;
    publishSoon('checkpoint', { dataDir: this.#context.directory, ...this.result!, durationMs });
    if (this.#replaced === 0) return;
    for (const id of [this.#replaced, orderFileId(this.#replaced)]) {
      removeAsync(this.#context.fileSystem, pathOf(this.#context, 'checkpoint', id));
    }
  }

  #restart(): void {
    this.#restarts += 1;
    this.#removeUnlisted();
  }

  #removeUnlisted(): void {
    if (this.#checkpointId === 0 || this.#isPublished || this.#isListed) return;
    // Removed at once, not later: the device may be full.
    removeQuietly(this.#context.fileSystem, pathOf(this.#context, 'checkpoint', this.#checkpointId));
    this.#order?.remove();
    this.#order = undefined;
    this.#header = undefined;
    this.#checkpointId = 0;
  }

  /** Whether a manifest, even one that failed, may be on disk and list the file; then every later one will. */
  get #isListed(): boolean {
    return this.#context.control.get(Field.checkpointId) === this.#checkpointId;
  }

  /** Whether no record that a cell may point at was rolled back or removed with its segment. */
  get #isValid(): boolean {
    return this.#changes === this.#changesBefore;
  }

  /** A version counter that changes when records or keys are removed, or cells move. */
  get #changes(): number {
    const { control, index } = this.#context;
    const gone =
      control.get(Field.rollbacks) + control.get(Field.segmentsEmptied) + control.get(Field.keysDropped);
    return gone + index.table.rebuilds;
  }
}

/**
 * The last segment with records. Segments without records are skipped: the next open may remove them.
 */
function lastWithRecords(segments: SegmentTable): Segment | undefined {
  return segments.inOrder.findLast((segment) => segment.recordCount > 0);
}

/** Position up to which a segment is written. */
function positionOf(segment: Segment): CheckpointBegin {
  const { segmentId, bytes, chain, lastSequence, recordCount, deleteCount } = segment;
  return { segmentId, bytes, chain, lastSequence, recordCount, deleteCount };
}
