/** Places in the log between which a checkpoint is made. */
import type { CheckpointBegin } from '../format/checkpoint.ts';
import type { Segment } from './segment.ts';
import type { SegmentTable } from './segment-table.ts';

/** Segments without records are skipped: the next open may remove them. */
export function lastWithRecords(segments: SegmentTable): Segment | undefined {
  return segments.inOrder.findLast((segment) => segment.recordCount > 0);
}

/** Position up to which a segment is written. */
export function positionOf(segment: Segment): CheckpointBegin {
  const { segmentId, bytes, chain, lastSequence, recordCount, deleteCount } = segment;
  return { segmentId, bytes, chain, lastSequence, recordCount, deleteCount };
}
