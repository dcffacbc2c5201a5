/**
 * Repairs the store after a thread died while it held the writer lock, at any instruction. Each step restores
 * what the following ones rely on, and the whole repair can be repeated, since the repairing thread may die
 * as well.
 *
 * 1. Staged changes are dropped, and every thread reads the list of segments again.
 * 2. The page loaded last is in the page table; the index has one table, or two that can be told apart.
 * 3. Nothing is after the tail of the log, and the page of the tail is in memory.
 * 4. The record appended last is in the index; an unfinished batch is rolled back, and an unfinished rollback
 *    is completed.
 * 5. Nothing is hidden from readers any more; the commit thread is woken for a posted job, and waiting
 *    readers of the log are notified.
 * 6. A segment that was being created is removed, and one that was being continued stays active.
 */
import type { CommitJobCell } from '../commit/commit-job.ts';
import { SegmentState } from '../format/manifest.ts';
import type { LogContext } from '../log/log-context.ts';
import { Field } from '../threads/store-fields.ts';

/**
 * Repairs the store. The caller has taken over the lock. Throws what reading records and rolling back a group
 * throws.
 */
export function repairStore(context: LogContext, cell: CommitJobCell): void {
  const { control, ring, index, segments, seqlock, log, guard } = context;
  control.drop();
  segments.repair();
  ring.repair();
  index.repair();
  log.repair();
  if (control.get(Field.isRollingBack) === 1) guard.resumeRollback();
  else repairWrites(context);
  seqlock.end();
  cell.wake();
  context.signal.notify();
  const { last } = segments;
  const isLeft = last?.state === SegmentState.active && segments.active === undefined;
  if (!isLeft || control.get(Field.isClean) === 1) return;
  if (last.recordCount === 0) {
    control.set(Field.newGeneration, 0);
    segments.removeLast();
  } else log.continueSegment(last);
}

/**
 * Completes or rolls back what a thread was appending when it died: {@link RecordWriter} publishes a record
 * first, and then updates the index. Afterwards the last record is in the index, and an unfinished batch is
 * rolled back.
 */
function repairWrites(context: LogContext): void {
  const { control, index } = context;
  completeLast(context);
  if (control.get(Field.droppingKeys) === 1) {
    index.recount();
    control.set(Field.droppingKeys, 0);
  }
  if (control.get(Field.batch) === 0) return;
  rollBackBatch(context);
  index.recount();
}

/** Rolls back the batch that is being appended; readers never see a part of it. */
export function rollBackBatch({ control, index, seqlock, log }: LogContext): void {
  const tail = control.get(Field.batchTail);
  const lastSequence = control.get(Field.batchLastSequence);
  for (const address of log.unwritten(tail).reverse()) index.rollBack(address);
  // Readers that hold one of these records must notice the rollback before its bytes are zeroed.
  seqlock.end();
  control.stage(Field.batch, 0);
  control.stage(Field.lastSequence, lastSequence);
  log.rewind(tail, lastSequence);
}

function completeLast({ control, index, segments, log }: LogContext): void {
  const lastRecord = control.get(Field.lastRecord);
  const { active } = segments;
  if (active === undefined || lastRecord === 0) return;
  if (lastRecord < active.bytes || lastRecord >= log.tail) return;
  index.ensure(segments.addresses.addressOf(active.slot, lastRecord));
}
