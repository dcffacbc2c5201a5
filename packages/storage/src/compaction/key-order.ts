/**
 * Decides which segments compaction puts in the order of their keys, so that ranges read neighbours together. Sorting writes each
 * record once more. A forced pass sorts all segments; any other pass sorts one only after ranges have wasted about as much on
 * scattered reads as that costs. So a log whose keys ascend, or whose ranges are rare, is left as it is.
 */
import type { LogContext } from '../log/log-context.ts';
import type { Segment } from '../segment/segment.ts';
import { Field } from '../threads/store-fields.ts';
import type { PassState } from './compaction-pass.ts';

/** Records that are copied in the time of one read from disk. */
const RECORDS_PER_READ = 8;
/** What the syncs for one segment cost, in reads. */
const READS_PER_SEGMENT = 1000;
/** A segment counts as sorted if less than this share of its records are writes; the others are copies. */
const WRITES_SHARE = 1 / 4;

/** Whether ranges are read, and find records on disk. A full device has other worries. O(segments). */
export function readsFromDisk({ index, ring, segments, space }: LogContext): boolean {
  if (space.isOut) return false;
  const logBytes = segments.inLog.reduce((bytes, segment) => bytes + segment.bytes, 0);
  return index.ordered.isRead && logBytes > ring.frames * ring.pageBytes;
}

/**
 * A segment that has to be put in order although it has no garbage, or any for a pass that takes all. `open` has the segments
 * that the pass may empty. O(segments).
 */
export function unsortedSegment(
  context: LogContext,
  { isForced, extent: { sorts, isWhole } }: PassState,
  open: readonly Segment[],
): Segment | undefined {
  if (!isWhole && (!sorts || !readsFromDisk(context))) return undefined;
  // While a snapshot keeps emptied segments, each sorted one would stay on disk twice.
  if (!isForced && context.segments.inOrder.some(({ isCondemned }) => isCondemned)) return undefined;
  const scatteredReads = context.control.get(Field.scatteredReads);
  const isWorthIt = (segment: Segment): boolean => {
    const writes = segment.writeCount;
    if (isForced) return isWhole === true || writes > 0;
    return writes >= segment.recordCount * WRITES_SHARE && costOf(segment) <= scatteredReads;
  };
  return open.find((segment) => isWorthIt(segment) && context.space.hasRoomFor(2 * segment.bytes));
}

/** Subtracts the cost of sorting a segment from the scattered reads. */
export function payForSorting({ control }: LogContext, segment: Segment): void {
  control.set(Field.scatteredReads, Math.max(0, control.get(Field.scatteredReads) - costOf(segment)));
}

/** In reads. */
function costOf({ recordCount }: Segment): number {
  return READS_PER_SEGMENT + Math.ceil(recordCount / RECORDS_PER_READ);
}
