/**
 * Completes or rolls back what a thread was appending when it died or failed. {@link RecordWriter} publishes a
 * record first, and then updates the index.
 */
import { Field } from '../threads/store-fields.ts';
import type { HybridLog } from '../log/hybrid-log.ts';
import type { StoreParts } from '../store-parts.ts';

/**
 * Repairs the store after a thread died while it was writing: the last record is in the index afterwards, and
 * an unfinished batch is rolled back.
 */
export function repairWrites(parts: StoreParts, log: HybridLog): void {
  const { index } = parts;
  const control = parts.control.block;
  completeLast(parts, log);
  if (control.get(Field.droppingKeys) === 1) {
    index.recount();
    control.set(Field.droppingKeys, 0);
  }
  if (control.get(Field.batch) === 0) return;
  rollBackBatch(parts, log);
  index.recount();
}

/** Rolls back the batch that is being appended; readers never see a part of it. */
export function rollBackBatch({ control, index, seqlock }: StoreParts, log: HybridLog): void {
  const { block } = control;
  const tail = block.get(Field.batchTail);
  const lastSequence = block.get(Field.batchLastSequence);
  for (const address of log.unwritten(tail).reverse()) index.rollBack(address);
  // Readers that hold one of these records must notice the rollback before its bytes are zeroed.
  seqlock.end();
  block.stage(Field.batch, 0);
  block.stage(Field.lastSequence, lastSequence);
  log.rewind(tail, lastSequence);
}

function completeLast({ control, index, segments }: StoreParts, log: HybridLog): void {
  const lastRecord = control.block.get(Field.lastRecord);
  const { active } = segments;
  if (active === undefined || lastRecord === 0) return;
  if (lastRecord < active.bytes || lastRecord >= log.tail) return;
  index.ensure(segments.addresses.addressOf(active.slot, lastRecord));
}
