/**
 * Frees a slot of a store that is opened with none: recovery needs one for the end of the log, and deletes and compaction
 * need one to begin with. The live records of the two emptiest segments are read into memory, and both leave the table.
 * The caller rewrites the records as it does unproven ones, so one manifest swaps the two segments for the new one.
 */
import { CodedError } from '@htkv/base';

import { SLOT_BYTES, UNIT_BYTES } from '../format/geometry.ts';
import { decodeRecordHeader, itemBytes, recordKey } from '../format/record.ts';
import { SEGMENT_HEADER_BYTES } from '../format/segment-header.ts';
import { RecordGroup } from '../index/walk/record-group.ts';
import type { LogContext } from '../log/log-context.ts';
import type { UnprovenGroup } from '../recovery/recover-segments.ts';
import { rewrittenRecord, type RewrittenRecord, type TakenRecords } from '../recovery/tail-rewriter.ts';
import { PageReader } from '../segment/page-reader.ts';
import type { Segment } from '../segment/segment.ts';
import { spaceToEmpty } from '../space/space-policy.ts';
import { Field } from '../threads/store-fields.ts';

/**
 * Undefined, with nothing changed, if a slot is free or none can be gained. Otherwise the index in memory is only good
 * for rewriting the records, and the store has to be opened again afterwards. The caller holds the writer lock.
 */
export function freeSlots(context: LogContext, unproven: readonly UnprovenGroup[]): TakenRecords | undefined {
  const { segments, index, ring, control } = context;
  if (segments.freeSlots > 0) return undefined;
  const { lastSequence: sequence } = segments.last!;
  const victims = chooseSegments(context, unproven.length > 0);
  let records: RewrittenRecord[];
  try {
    records = victims.flatMap((segment) => liveRecordsOf(segment, context));
  } catch (error) {
    // A check of the store reports the damage.
    if (error instanceof CodedError) return undefined;
    throw error;
  }
  if (victims.length === 0) return undefined;
  for (const { key, head: header } of records) index.drop(index.find(key, header.system), header);
  for (const segment of victims) {
    ring.forgetSlot(segment.slot);
    segments.remove(segment);
  }
  index.cold?.repair();
  control.set(Field.compactedSequence, Math.max(sequence, control.get(Field.compactedSequence)));
  return { records, sequence };
}

/** Two segments that fit in one; else the last one, if its slot is needed for its own unproven records. */
function chooseSegments({ segments, shared, space }: LogContext, hasUnproven: boolean): Segment[] {
  const liveBytesOf = ({ bytes, slot }: Segment): number =>
    Math.max(0, bytes - shared.garbage[slot]! * UNIT_BYTES);
  const emptiest = segments.inOrder
    .toSorted((one, other) => liveBytesOf(one) - liveBytesOf(other))
    .slice(0, 2);
  const bytes = spaceToEmpty(emptiest.reduce((sum, segment) => sum + liveBytesOf(segment), 0));
  if (bytes <= SLOT_BYTES && space.hasRoomFor(bytes)) return emptiest;
  return hasUnproven ? [segments.last!] : [];
}

/** The records that are the newest of their keys, as copies. Throws `STORAGE_CORRUPT` or `STORAGE_IO`. */
function liveRecordsOf(segment: Segment, { index, ring }: LogContext): RewrittenRecord[] {
  const page = new PageReader(ring);
  const group = new RecordGroup(index.table, ring.addresses);
  const records: RewrittenRecord[] = [];
  let seen = 0;
  for (let offset = SEGMENT_HEADER_BYTES; offset < segment.bytes; seen += group.count) {
    page.loadWhole(segment, offset);
    offset = group.take(page, offset, segment.bytes);
    if (offset < 0) throw page.contradiction(~offset - page.shift);
    const { bytes, view } = page.image;
    for (let record = 0; record < group.count; record += 1) {
      const from = group.froms[record]!;
      const header = decodeRecordHeader(view, from);
      const length = itemBytes(view, from);
      if (header === undefined || !page.isValid(from)) throw page.damage(from);
      if (index.find(recordKey(bytes, from, header), header.system) !== group.addresses[record]! >>> 0)
        continue;
      const copy = rewrittenRecord(bytes.slice(from, from + length), 0);
      records.push({ ...copy, head: { ...header, relocated: true, continued: undefined } });
    }
  }
  if (seen !== segment.recordCount)
    throw page.damage(page.end - ring.pageBytes, 'fewer records than were written');
  return records;
}
