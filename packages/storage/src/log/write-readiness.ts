/**
 * Remembers that everything an append depends on was checked, so that the next appends need no check: the store is writable,
 * and has the space, the slots and the page for them. Appending and committing records change none of that.
 */
import type { ControlBlock } from '../threads/control-block.ts';
import { Field, RECORD_FIELDS } from '../threads/store-fields.ts';

/** Besides the leading fields, those that batches and commits change. */
const ROUTINE: ReadonlySet<number> = new Set([
  Field.closedTrailer,
  Field.closedRecords,
  Field.closedDeletes,
  Field.closedFirstSequence,
  Field.closedLastSequence,
  Field.closedHighestVersion,
  Field.closedDurableBytes,
  Field.closedValues,
  Field.openValues,
  Field.batchTail,
  Field.batchLastSequence,
  Field.writtenSequence,
  Field.durableSequence,
  Field.commits,
  Field.jobsBegun,
  Field.jobsLanded,
]);

/** A change of any other field ends the readiness. */
const WATCHED = Int32Array.from(
  Object.values(Field).filter((field) => field >= RECORD_FIELDS && !ROUTINE.has(field)),
);

export class WriteReadiness {
  readonly #control: ControlBlock;
  /** The watched fields at the last check, and the `restVersion` at which they were last found unchanged. */
  readonly #checked = new Float64Array(WATCHED.length).fill(Number.NaN);
  #unchangedAt: number | undefined;

  constructor(control: ControlBlock) {
    this.#control = control;
  }

  /** Records that everything was checked just now. The caller holds the writer lock, here and below. */
  note(): void {
    const control = this.#control;
    for (let index = 0; index < WATCHED.length; index += 1)
      this.#checked[index] = control.get(WATCHED[index]!);
    this.#unchangedAt = control.restVersion;
  }

  /** Whether the last check still holds. */
  get holds(): boolean {
    return this.#control.restVersion === this.#unchangedAt || this.#isUnchanged();
  }

  #isUnchanged(): boolean {
    const control = this.#control;
    for (let index = 0; index < WATCHED.length; index += 1) {
      if (this.#checked[index] !== control.get(WATCHED[index]!)) return false;
    }
    this.#unchangedAt = control.restVersion;
    return true;
  }
}
