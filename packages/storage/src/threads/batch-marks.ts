/**
 * Marks the begin and end of a batch: readers see none of its records before all are appended, and if the
 * writer dies in between, they are rolled back.
 */
import type { ControlBlock } from './control-block.ts';
import { Field } from './store-fields.ts';
import type { BatchSeqlock } from './batch-seqlock.ts';

/** From now on, appended records are pending. */
export function beginBatch(control: ControlBlock, seqlock: BatchSeqlock): void {
  const lastSequence = control.get(Field.lastSequence);
  control.stage(Field.batch, 1);
  control.stage(Field.batchTail, control.get(Field.tail));
  control.stage(Field.batchLastSequence, lastSequence);
  control.publish();
  seqlock.begin(lastSequence + 1);
}

/** Makes all records of the batch visible. */
export function endBatch(control: ControlBlock, seqlock: BatchSeqlock): void {
  control.set(Field.batch, 0);
  seqlock.end();
}
