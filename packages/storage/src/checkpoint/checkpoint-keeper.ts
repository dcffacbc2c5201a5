/**
 * Decides when a store takes a checkpoint, and begins one. A checkpoint limits how much of the log the next
 * opening reads, for recovery and for the ordered index. It pays off when the log that it spares is long compared to the
 * live data, and on closing, unless that log can be read as quickly.
 */
import { CodedError } from '@htkv/base';

import { isNoSpaceFailure } from '../base/failure.ts';
import type { LogLocation } from '../index/walk/log-walk.ts';
import type { LogContext } from '../log/log-context.ts';
import { Field } from '../threads/store-fields.ts';
import { CheckpointRun } from './checkpoint-run.ts';

/** Recovery reads this much of the log in the time that writing and loading a checkpoint takes. */
export const CHECKPOINT_LOG_BYTES_MIN: number = 4 * 1024 * 1024;
/** Another checkpoint is due when the log since the last one reaches this share of the live bytes. */
const LOG_SHARE = 0.25;
/**
 * A burst of writes may put a checkpoint off until the log since the last one is this long: recovery reads it
 * in a moment.
 */
const BURST_BYTES_MAX = 64 * 1024 * 1024;

export class CheckpointKeeper {
  readonly #context: LogContext;
  /** Whether the last provisional checkpoint began before the ordered index had all keys. */
  #lacksKeys = false;

  constructor(context: LogContext) {
    this.#context = context;
  }

  /**
   * Whether this thread opened the store, and the log that a checkpoint would spare exceeds both 4 MiB and a
   * quarter of the live bytes, or the ordered index needs one to stay within its memory. O(segments).
   */
  get isDue(): boolean {
    if (this.#context.isAttached) return false;
    return this.#context.session.run(() => {
      const { ordered } = this.#context.index;
      if (ordered.isSaveDue) return true;
      // An index that is being built is saved once, when it is nearly complete.
      const isBuilt = this.#bytesAfter(ordered.place) < CHECKPOINT_LOG_BYTES_MIN;
      const bytes = Math.max(this.#bytesSince(), isBuilt ? this.#bytesOrdered() : 0);
      return bytes >= CHECKPOINT_LOG_BYTES_MIN && bytes >= LOG_SHARE * this.#liveBytes();
    });
  }

  /** Whether a checkpoint that is due may wait for the end of a burst of writes. O(segments). */
  get canWait(): boolean {
    const { ordered } = this.#context.index;
    return this.#context.session.run(() => !ordered.isSaveDue && this.#bytesSince() < BURST_BYTES_MAX);
  }

  /** Whether compaction has taken segments out of the log since the last checkpoint, so that opening may not use it. */
  get isOutdated(): boolean {
    const { control } = this.#context;
    const hasEmptied = control.peek(Field.segmentsEmptied) !== control.peek(Field.checkpointSegmentsEmptied);
    return hasEmptied && control.peek(Field.checkpointId) !== 0;
  }

  /** Whether the ordered index has followed enough of the log since it was saved to be worth a checkpoint. */
  get isOrderUnsaved(): boolean {
    return this.#bytesOrdered() >= CHECKPOINT_LOG_BYTES_MIN;
  }

  /** Whether closing takes a checkpoint, even if nothing was written since opening. */
  get isDueAtClose(): boolean {
    if (this.#lacksKeys || this.isOutdated || this.isOrderUnsaved) return true;
    return this.#bytesSince() >= CHECKPOINT_LOG_BYTES_MIN;
  }

  /** Throws `STORAGE_NOT_OPENER`. */
  begin(): CheckpointRun {
    if (this.#context.isAttached) {
      throw new CodedError(
        'STORAGE_NOT_OPENER',
        'only the thread that opened the store can write a checkpoint',
      );
    }
    const salt = this.#context.catalog.newSalt();
    return new CheckpointRun(this.#context, salt);
  }

  /** Like {@link begin}; if the ordered index has not caught up, closing takes another checkpoint with all keys. */
  beginProvisional(): CheckpointRun {
    const { session, index } = this.#context;
    const run = this.begin();
    this.#lacksKeys = session.run(() => index.ordered.isLagging);
    return run;
  }

  /**
   * Publishes the final manifest once the whole log is durable. Takes a checkpoint first, unless replaying
   * the log would be as fast or the device is full. Propagates manifest write errors.
   */
  publishEnd(): void {
    const { catalog, space } = this.#context;
    const run = this.#beforeClosing();
    try {
      if (run === undefined) catalog.publish(true);
      else run.publish(true);
      if (space.isOut) space.retake();
    } catch (error) {
      // The ballast is there for operations that can succeed with its space.
      if (!isNoSpaceFailure(error)) throw error;
      space.retryWithBallast(() => catalog.publish(true));
    }
  }

  /** A durable checkpoint that only the last manifest has yet to list. */
  #beforeClosing(): CheckpointRun | undefined {
    if (!this.isDueAtClose) return undefined;
    this.#context.index.ordered.complete();
    const run = this.begin();
    try {
      // A run ends early if compaction has left no record.
      while (!run.isDurable) if (run.step()) return undefined;
      return run;
    } catch (error) {
      // Closing needs no checkpoint: the log is complete without it.
      if (error instanceof CodedError && (isNoSpaceFailure(error) || error.code === 'STORAGE_IO'))
        return undefined;
      throw error;
    }
  }

  /** Bytes of the log after the end of the last checkpoint. */
  #bytesSince(): number {
    const { control } = this.#context;
    const segmentId = control.get(Field.checkpointEndSegment);
    return this.#bytesAfter({ segmentId, offset: control.get(Field.checkpointEndBytes) });
  }

  /** Bytes of the log that the ordered index has followed since it was saved. */
  #bytesOrdered(): number {
    const { savedAt, place } = this.#context.index.ordered;
    return this.#bytesAfter(savedAt) - this.#bytesAfter(place);
  }

  #bytesAfter({ segmentId, offset }: LogLocation): number {
    let bytes = 0;
    for (const segment of this.#context.segments.inOrder) {
      if (segment.segmentId > segmentId) bytes += segment.bytes;
      else if (segment.segmentId === segmentId) bytes += Math.max(0, segment.bytes - offset);
    }
    return bytes;
  }

  /** Estimated bytes of the live keys, from the average record length. */
  #liveBytes(): number {
    const { control } = this.#context;
    let bytes = 0;
    let records = 0;
    for (const segment of this.#context.segments.inOrder) {
      bytes += segment.bytes;
      records += segment.recordCount;
    }
    const liveKeys = control.get(Field.keys) - control.get(Field.deletedKeys);
    return records === 0 ? 0 : (bytes / records) * liveKeys;
  }
}
