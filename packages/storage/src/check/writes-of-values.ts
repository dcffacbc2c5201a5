/**
 * Finds the writes that separate values belong to in the log, for value files that do not name them. Each
 * segment is read through a file handle of its own. O(log).
 */
import type { Steps } from '../base/steps.ts';
import { recordPointer } from '../format/record.ts';
import type { ValueWrite } from '../format/value-header.ts';
import type { SegmentContext } from '../segment/segment-context.ts';
import { checkSegment, extentsOf } from './check-segment.ts';
import type { CheckedRecord } from './page-check.ts';

/** The writes by value id. Values that the log does not name, or whose record cannot be read, are missing. */
export function* writesOfValues(context: SegmentContext): Steps<ReadonlyMap<number, ValueWrite>> {
  const writes = new Map<number, ValueWrite>();
  const { addresses, pageBytes } = context.ring;
  const onRecord = ({ head, view, at }: CheckedRecord): void => {
    const { keyHash, sequence } = head;
    if (head.separated) writes.set(recordPointer(view, at, head).valueId, { keyHash, sequence });
  };
  const place = { ...context, addresses, pageBytes, found: () => undefined, onRecord };
  for (const segment of extentsOf(context.segments)) {
    const check = checkSegment(place, segment);
    while (check.next().done !== true) yield;
  }
  return writes;
}
