/** The assertions that take time in proportion to a group or to the index. Only simulations run them, through `isAudited`. */
import { assert } from '@htkv/base';

import { decodeRecordHeader, RecordType } from '../format/record.ts';
import type { IndexContext } from '../index/index-context.ts';
import type { PageRing } from '../segment/page-ring.ts';
import type { Segment } from '../segment/segment.ts';
import type { ControlBlock } from '../threads/control-block.ts';
import { Field } from '../threads/store-fields.ts';
import { recordsBetween } from './log-tail.ts';

/** Asserts that the records of the open group are those that its trailer will describe. */
export function auditOpenGroup(ring: PageRing, control: ControlBlock, { slot, bytes }: Segment): void {
  const addresses = recordsBetween(ring, slot, bytes, control.get(Field.tail));
  assert(addresses.length === control.get(Field.groupRecords), 'a trailer counts the records of its group');
  let deletes = 0;
  let earliest = control.get(Field.groupFirstSequence);
  for (const address of addresses) {
    const header = decodeRecordHeader(ring.view, ring.at(address));
    assert(header !== undefined, 'a record that is written has a valid header');
    assert(header.version <= control.get(Field.highestVersion), 'a trailer has the highest version');
    if (header.type === RecordType.delete) deletes += 1;
    if (header.relocated === true) continue;
    assert(header.sequence >= earliest, 'the writes of a group are in the order of their sequences');
    assert(header.sequence <= control.get(Field.groupLastSequence), 'a trailer has the last sequence');
    earliest = header.sequence + 1;
  }
  assert(deletes === control.get(Field.groupDeletes), 'a group counts its deletes');
}

/** Asserts that each cell of the index refers to a part of the log, and that the keys are counted. */
export function auditIndex({ index, segments, control }: IndexContext): void {
  const { addresses, active } = segments;
  const ends = new Map(segments.inLog.map(({ slot, bytes }) => [slot, bytes]));
  if (active !== undefined) ends.set(active.slot, control.get(Field.tail));
  const cells = new Set(index.table.addresses());
  for (const address of cells) {
    const end = ends.get(addresses.slotOf(address));
    assert(end !== undefined, 'the newest record of a key is in a segment of the log');
    assert(addresses.offsetOf(address) < end, 'the newest record of a key is before the end of its segment');
  }
  assert(index.cold !== undefined || cells.size === control.get(Field.keys), 'each key has one cell');
}
