/**
 * Repairs the store after a thread died while it held the writer lock, at any instruction. Each step restores
 * what the following ones rely on, and the whole repair can be repeated, since the repairing thread may die
 * as well.
 *
 * 1. Staged changes are dropped, and every thread reads the list of segments again.
 * 2. The page loaded last is in the page table; the index has one table, or two that can be told apart.
 * 3. Nothing lies behind the tail of the log, and the page of the tail is in memory.
 * 4. The record appended last is in the index; an unfinished batch is rolled back, and an unfinished rollback
 *    is completed.
 * 5. Nothing is hidden from readers any more; the commit thread is woken for a posted job, and waiting
 *    readers of the log are notified.
 * 6. A segment that was being created is removed, and one that was being continued stays active.
 */
import { Field } from '../threads/store-fields.ts';
import { SegmentState } from '../format/manifest.ts';
import type { HybridLog } from '../log/hybrid-log.ts';
import type { StoreParts } from '../store-parts.ts';
import type { FailureSettler } from './settle-failure.ts';
import { repairWrites } from './unfinished-writes.ts';

/** The caller has taken over the lock. Throws what reading records and rolling back a group throws. */
export function repairStore(parts: StoreParts, log: HybridLog, failures: FailureSettler): void {
  const { ring, index, segments, seqlock, cell } = parts;
  const control = parts.control.block;
  control.drop();
  segments.repair();
  ring.repair();
  index.repair();
  log.repair();
  if (control.get(Field.isRollingBack) === 1) failures.resume();
  else repairWrites(parts, log);
  seqlock.end();
  cell.wake();
  parts.signal.notify();
  const { last } = segments;
  const isLeft = last?.state === SegmentState.active && segments.active === undefined;
  if (!isLeft || control.get(Field.isClean) === 1) return;
  if (last.recordCount === 0) {
    control.set(Field.newGeneration, 0);
    segments.removeLast();
  } else log.continueSegment(last);
}
