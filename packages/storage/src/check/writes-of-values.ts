/**
 * Finds the writes that separate values belong to in the log, for value files that do not name them. Each
 * segment is read through a file handle of its own. O(log).
 */
import type { Steps } from '../base/steps.ts';
import { recordPointer } from '../format/record.ts';
import type { ValueWrite } from '../format/value-header.ts';
import type { IndexContext } from '../index/index-context.ts';
import { checkSegment, extentsOf } from './check-segment.ts';
import type { CheckedRecord } from './page-check.ts';

/** The writes by value id. Values that the log does not name, or whose record cannot be read, are missing. */
export function* writesOfValues({
  fileSystem,
  ring,
  segments,
  identity,
}: IndexContext): Steps<ReadonlyMap<number, ValueWrite>> {
  const writes = new Map<number, ValueWrite>();
  const { directory, storeId } = identity;
  const onRecord = ({ head, view, at }: CheckedRecord): void => {
    const { keyHash, sequence } = head;
    if (head.separated) writes.set(recordPointer(view, at, head).valueId, { keyHash, sequence });
  };
  const place = {
    fileSystem,
    directory,
    storeId,
    addresses: ring.addresses,
    pageBytes: ring.pageBytes,
    found: () => undefined,
    onRecord,
  };
  for (const segment of extentsOf(segments)) {
    const check = checkSegment(place, segment);
    while (check.next().done !== true) yield;
  }
  return writes;
}
