/**
 * Decides what a failed write means for the store.
 *
 * - No space: the open group is rolled back, its segment is closed, and writes are refused until there is
 *   space.
 * - A file could not be opened or created, perhaps for lack of descriptors: the open group is rolled back,
 *   and the next write tries again.
 * - Any other failure: the state of the last group is unknown, and the store refuses writes until it is
 *   opened again.
 */
import { InvariantError } from '@htkv/base';

import { Field } from '../threads/store-fields.ts';
import { isBeforeWriting, isNoSpaceFailure, wrapFailure } from '../base/failure.ts';
import type { HybridLog } from '../log/hybrid-log.ts';
import type { StoreParts } from '../store-parts.ts';

export class FailureSettler {
  readonly #parts: StoreParts;
  readonly #log: HybridLog;
  /** Waits until no other thread is writing the closed group. Throws what writing it threw. */
  readonly #finishWriting: () => void;

  constructor(parts: StoreParts, log: HybridLog, finishWriting: () => void) {
    this.#parts = parts;
    this.#log = log;
    this.#finishWriting = finishWriting;
  }

  /** Handles the failure of a step that writes, and returns the error to throw. */
  settle(error: unknown): Error {
    const failure = wrapFailure(this.#parts.segments.last?.path ?? '', 'write', error);
    if (failure.code === 'STORAGE_FULL' || failure.code === 'STORAGE_BATCH_TOO_LARGE') return failure;
    this.#parts.control.block.drop();
    if (isNoSpaceFailure(failure)) {
      this.#parts.space.note();
      this.#rollBack(true);
    } else if (isBeforeWriting(failure)) {
      this.#rollBack(false);
    } else {
      this.#parts.poison.set(failure);
    }
    return error instanceof InvariantError ? error : failure;
  }

  /** Completes a rollback that a thread had begun before it died. */
  resume(): void {
    this.#rollBack(true);
    this.#parts.index.recount();
  }

  /** Rolls back the open group. `isInFile` tells whether some of it may be in the file. */
  #rollBack(isInFile: boolean): void {
    try {
      // A group that is being written is not rolled back: it is completed first, and only later writes are
      // undone.
      this.#finishWriting();
    } catch {
      // Its failure was already handled, and has rolled everything back.
      return;
    }
    const { seqlock, segments, poison } = this.#parts;
    try {
      this.#undoOpenGroup();
      seqlock.end();
      this.#discardValues();
      this.#log.abandonGroup(isInFile);
    } catch (error) {
      seqlock.end();
      poison.set(wrapFailure(segments.last?.path ?? '', 'sync', error));
    }
  }

  /** Restores the index to the versions before the open group; readers see all of the group or none of it. */
  #undoOpenGroup(): void {
    const { index, seqlock } = this.#parts;
    const control = this.#parts.control.block;
    const writtenSequence = control.get(Field.writtenSequence);
    const addresses = this.#log.unwritten().reverse();
    if (addresses.length > 0) {
      control.stage(Field.rolledBackSequence, control.get(Field.lastSequence));
      control.stage(Field.rolledBackAfter, writtenSequence);
      control.stage(Field.rollbacks, control.get(Field.rollbacks) + 1);
      control.stage(Field.isRollingBack, 1);
      control.publish();
    }
    if (!seqlock.isPending) seqlock.begin(writtenSequence + 1);
    for (const address of addresses) index.rollBack(address);
  }

  #discardValues(): void {
    const end = this.#parts.control.block.get(Field.nextValueId);
    this.#parts.values.discard(this.#log.groups.firstUnwrittenValue, end);
  }
}
