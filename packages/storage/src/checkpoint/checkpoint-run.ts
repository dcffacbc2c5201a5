/**
 * Writes a checkpoint while the store is in use, in slices that hold the writer lock only briefly: cells are
 * copied with the lock, and written without it.
 *
 * 1. It begins where the log is written up to: all keys before that place are in the index, and so in the
 *    cells.
 * 2. The table of the index is copied piece by piece. Cells may point at records that were appended meanwhile.
 *    The ordered index goes into a file of its own (`order-save.ts`), if it was built.
 * 3. It ends where the log is durable afterwards: no cell points behind that place, and the key counts are
 *    those at it. So nothing in the file refers to a record that a crash could remove.
 * 4. The header is written, file and name are synced, and a manifest names the checkpoint. Until that
 *    manifest is durable, the previous checkpoint stays in use.
 *
 * It restarts if the table is rebuilt, or if records that cells may point at are rolled back or compacted
 * away. Compaction waits for a run that has restarted (`hasBegunAgain`). After a few restarts, the run holds
 * the writer lock from begin to end, so that nothing can interfere.
 */
import { assert } from '@htkv/base';

import { crc32 } from '../base/crc32.ts';
import {
  checkpointBytes,
  checkpointSeed,
  encodeCheckpointSegments,
  type CheckpointBegin,
  type CheckpointHeader,
  type LogPosition,
} from '../format/checkpoint.ts';
import type { FileIdentity } from '../format/file-header.ts';
import { storeFileName } from '../format/file-names.ts';
import { orderFileId } from '../format/order.ts';
import { removeQuietly } from '../fs/checked-io.ts';
import { StepSyncs } from '../fs/step-syncs.ts';
import type { LogContext } from '../log/log-context.ts';
import { lastWithRecords, positionOf } from '../segment/log-position.ts';
import { Field } from '../threads/store-fields.ts';
import { CheckpointFile } from './checkpoint-file.ts';
import { CheckpointNaming } from './checkpoint-naming.ts';
import { OrderSave } from './order-save.ts';

/** Cells copied per slice while holding the writer lock; a quarter of a megabyte. */
const CELLS_PER_SLICE = 32_768;
/** Work per slice on a running rebuild of the table, in insertions: 8,192 cells. */
const GROWTH_PER_SLICE = 512;

/** Number of restarts after which a run keeps the writer lock to the end. */
const RESTARTS_MAX = 3;

const NO_WORDS: Int32Array = new Int32Array();

export interface CheckpointResult {
  readonly checkpointId: number;
  /** Deleted keys included. */
  readonly keys: number;
  /** Size of the file. */
  readonly bytes: number;
}

/** What was fixed when the run began. */
interface Beginning {
  readonly begin: CheckpointBegin;
  readonly nextValueId: number;
  readonly table: number;
  readonly changes: number;
}

/** What the next step does; `named` only removes the previous checkpoint, and `published` has none. */
type RunState =
  | 'beginning'
  | 'copying'
  | 'ordering'
  | 'ending'
  | 'written'
  | 'durable'
  | 'named'
  | 'published';

export class CheckpointRun {
  readonly #context: LogContext;

  readonly #naming: CheckpointNaming;
  readonly #identity: FileIdentity;
  /** Buffer for a slice while cells are copied. */
  #slice = NO_WORDS;
  #checkpointId = 0;
  #file: CheckpointFile | undefined;
  #beginning: Beginning | undefined;
  /** Cells of the table copied so far. */
  #copied = 0;
  /** The ordered index beside it; undefined if there is none. */
  #order: OrderSave | undefined;
  #state: RunState = 'beginning';
  #restarts = 0;
  readonly #syncs = new StepSyncs();
  #result: CheckpointResult | undefined;
  #end: LogPosition | undefined;

  /** `salt` is the salt of the file. */
  constructor(context: LogContext, salt: Uint8Array) {
    this.#context = context;

    this.#naming = new CheckpointNaming(context);
    this.#identity = { storeId: context.identity.storeId, salt };
  }

  /** Set once the checkpoint is published; undefined for a store without a log, which needs none. */
  get result(): CheckpointResult | undefined {
    return this.#state === 'published' ? this.#result : undefined;
  }

  /** Whether file and name are durable, and all that is left is to publish a manifest. */
  get isDurable(): boolean {
    return this.#state === 'durable' || this.#state === 'named';
  }

  /** Whether the next step makes the log durable. */
  get commitsNext(): boolean {
    return this.#state === 'ending' || this.#state === 'durable';
  }

  /** Whether the run had to restart; operations that would cause another restart should wait. */
  get hasBegunAgain(): boolean {
    return this.#restarts > 0;
  }

  /**
   * Does the next slice; returns true when the run is complete. Throws what creating, writing and syncing
   * files and committing throw. The file is removed then, and the store stays usable unless the commit or the
   * manifest failed.
   */
  step(): boolean {
    try {
      if (this.#restarts < RESTARTS_MAX) this.#next();
      else {
        // O(keys), with a sync or two.
        this.#syncs.canWait = false;
        this.#context.session.run(() => {
          while (this.#state !== 'published') this.#next();
        });
      }
      return this.#state === 'published';
    } catch (error) {
      this.discard();
      throw error;
    }
  }

  /**
   * As {@link step}, but syncs run in the background. If it returns a promise, the next step has to wait for
   * it.
   */
  stepSoon(): boolean | Promise<boolean> {
    const step = this.#syncs.run(() => this.step());
    if (typeof step === 'boolean') return step;
    return step.catch((error: unknown) => {
      this.discard();
      throw error;
    });
  }

  #next(): void {
    if (this.#state === 'beginning') this.#begin();
    else if (this.#state === 'copying') this.#copy();
    else if (this.#state === 'ordering') this.#saveOrder();
    else if (this.#state === 'ending') this.#finishFile();
    else if (this.#state === 'written') this.#nameFile();
    else if (this.#state === 'durable') this.#publishAndGoOn();
    else if (this.#state === 'named') {
      this.#naming.removeReplaced();
      this.#state = 'published';
    }
  }

  /**
   * As {@link publish}, for a store that stays open: its ordered index may have to go on with the new file. The one
   * before stays until the manifest is durable.
   */
  #publishAndGoOn(): void {
    const { control, index } = this.#context;
    this.#context.session.run(() => {
      // A key that was dropped since would come back.
      const isUsable = this.#order?.isComplete === true && this.#isValid();
      if (index.ordered.needsSaved && !isUsable && !this.#isNamed) return this.#restart();
      if (this.#syncs.canWait) this.#publishSoon();
      else this.publish(control.get(Field.isClean) === 1);
      index.ordered.savedAt = this.#order?.progress ?? index.ordered.place;
      index.ordered.goOnWith(isUsable ? this.#checkpointId : 0);
    });
  }

  /** Restarts after the copied cells have become invalid. */
  #restart(): void {
    this.#restarts += 1;
    this.discard();
  }

  /** Publishes a manifest that names the durable checkpoint. `clean` marks the end of the log. */
  publish(clean: boolean): void {
    assert(this.#state === 'durable', 'what a manifest names is durable');
    this.#naming.publish(this.#checkpointId, this.#end!, clean);
    this.#state = 'published';
  }

  #publishSoon(): void {
    this.#syncs.add(this.#naming.publishSoon(this.#checkpointId, this.#end!));
    this.#state = 'named';
  }

  /** Closes and removes the file, unless it is published. */
  discard(): void {
    this.#slice = NO_WORDS;
    this.#closeFiles();
    if (this.#checkpointId === 0 || this.#state === 'published') return;
    if (this.#isNamed) return;
    // Removed at once, not later: the device may be full.
    removeQuietly(this.#context.fileSystem, this.#path);
    this.#order?.remove();
    this.#checkpointId = 0;
    this.#state = 'beginning';
  }

  /** Whether a failed manifest may be on disk and name the file; then every later one will. */
  get #isNamed(): boolean {
    return this.#context.control.get(Field.checkpointId) === this.#checkpointId;
  }

  get #path(): string {
    const { fileSystem, identity } = this.#context;
    return fileSystem.join(identity.directory, storeFileName('checkpoint', this.#checkpointId));
  }

  #closeFiles(): void {
    this.#file?.close();
    this.#file = undefined;
    this.#order?.close();
  }

  #begin(): void {
    const { segments, index, control } = this.#context;
    this.#beginning = this.#context.session.run(() => {
      // The first records of a store may all be in the open group.
      if (lastWithRecords(segments) === undefined) this.#context.guard.commit(true);
      const last = lastWithRecords(segments);
      if (last === undefined) {
        this.#state = 'published';
        return undefined;
      }
      // A table that is being rebuilt is not copied, so the rebuild is finished first.
      if (!index.table.settle(GROWTH_PER_SLICE)) return undefined;
      this.#checkpointId = control.get(Field.nextGeneration);
      // The next id is for the ordered index.
      control.set(Field.nextGeneration, orderFileId(this.#checkpointId) + 1);
      return {
        begin: positionOf(last),
        nextValueId: control.get(Field.nextValueId),
        table: index.table.onlyTable,
        changes: this.#changes,
      };
    });
    if (this.#beginning === undefined) return;
    this.#file = new CheckpointFile(this.#context.fileSystem, this.#path, this.#seed, this.#syncs);
    this.#slice = new Int32Array(CELLS_PER_SLICE * 2);
    this.#copied = 0;
    this.#state = 'copying';
  }

  #copy(): void {
    const { table } = this.#context.index;
    const count = this.#context.session.run(() =>
      this.#isValid() && table.onlyTable === this.#beginning!.table
        ? table.copyCells(this.#copied, this.#slice)
        : undefined,
    );
    if (count === undefined) {
      this.#restart();
      return;
    }
    this.#copied += count;
    const file = this.#writable;
    file.addCells(this.#slice, count);
    if (count > 0) return;
    file.endCells();
    this.#slice = NO_WORDS;
    const place = { fileSystem: this.#context.fileSystem, directory: this.#context.identity.directory };
    this.#order = this.#context.session.run(() =>
      OrderSave.begin(place, this.#context.index.ordered, this.#identity, this.#checkpointId),
    );
    this.#state = this.#order === undefined ? 'ending' : 'ordering';
  }

  #saveOrder(): void {
    if (this.#order!.step((copy) => this.#context.session.run(copy))) this.#state = 'ending';
  }

  /** Whether no record that a cell may point at was rolled back or removed with its segment. */
  #isValid(): boolean {
    return this.#changes === this.#beginning!.changes;
  }

  /** A version counter that changes when records or keys are removed, or cells move. */
  get #changes(): number {
    const { control, index } = this.#context;
    const gone =
      control.get(Field.rollbacks) + control.get(Field.segmentsEmptied) + control.get(Field.keysDropped);
    return gone + index.table.rebuilds;
  }

  get #writable(): CheckpointFile {
    assert(this.#file !== undefined, 'a checkpoint that is written has a file');
    return this.#file;
  }

  get #seed(): number {
    return checkpointSeed(this.#identity, this.#checkpointId);
  }

  #finishFile(): void {
    const ending = this.#context.session.run(() => {
      // The commit itself can roll records back if the device is full, but then it throws.
      if (!this.#isValid()) return undefined;
      this.#context.guard.commit(true);
      return this.#ending();
    });
    if (ending === undefined) {
      this.#restart();
      return;
    }
    const { header, segments } = ending;
    this.#writable.finish(segments, header);
    this.#order?.sync(this.#syncs);
    this.#end = header.end;
    this.#result = {
      checkpointId: this.#checkpointId,
      keys: header.keys,
      bytes: checkpointBytes(header.cellCount, header.segmentCount),
    };
    this.#state = 'written';
  }

  /** The file is durable; syncs the directory for its name. */
  #nameFile(): void {
    this.#closeFiles();
    const { fileSystem, identity } = this.#context;
    this.#syncs.directory(fileSystem, identity.directory);
    this.#state = 'durable';
  }

  /** Header and segments for the current state, in which everything is durable. */
  #ending(): { header: CheckpointHeader; segments: Uint8Array } {
    const { segments: table, shared, control, index } = this.#context;
    const { begin, nextValueId } = this.#beginning!;
    const entries = table.inLog.map((segment) => ({
      ...segment.entry(),
      garbageUnits: shared.garbage[segment.slot]!,
    }));
    const segments = encodeCheckpointSegments(entries);
    const header: CheckpointHeader = {
      identity: this.#identity,
      checkpointId: this.#checkpointId,
      cellCount: this.#writable.cellCount,
      segmentCount: entries.length,
      segmentsChecksum: crc32(segments, this.#seed),
      begin,
      end: positionOf(lastWithRecords(table)!),
      keys: control.get(Field.keys),
      deletedKeys: control.get(Field.deletedKeys),
      keysWithDeadline: control.get(Field.keysWithDeadline),
      systemKeys: control.get(Field.systemKeys),
      highestVersion: control.get(Field.highestVersion),
      lastSequence: control.get(Field.lastSequence),
      nextValueId,
      isPartial: index.cold?.isAnyMissing === true ? 1 : 0,
    };
    return { header, segments };
  }
}
