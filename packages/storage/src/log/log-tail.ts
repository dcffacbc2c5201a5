/**
 * The tail of the log: where the next items go, and how it moves behind them. Items lie one behind the other,
 * but one that would cross the end of a page starts on the next, behind padding. Offsets and lengths are bytes.
 */
import { assert } from '@htkv/base';

import { SLOT_BYTES } from '../format/geometry.ts';
import { encodePad } from '../format/record.ts';
import { addressOf } from '../format/address.ts';
import type { PageRing } from '../segment/page-ring.ts';
import type { ControlBlock } from '../threads/control-block.ts';
import { Field } from '../threads/store-fields.ts';

const { tail, lastRecord, groupRecords, groupDeletes, groupFirstSequence, groupLastSequence } = Field;

/** Where an item of `bytes` lies that follows `offset`. */
export function offsetBehind(offset: number, bytes: number, pageBytes: number): number {
  assert(bytes <= pageBytes, 'an item fits a page');
  const left = pageBytes - (offset % pageBytes);
  return bytes > left ? offset + left : offset;
}

/** Where items of the given sizes end that follow `offset`, in this order. */
export function endBehind(offset: number, sizes: readonly number[], pageBytes: number): number {
  let end = offset;
  for (const bytes of sizes) end = offsetBehind(end, bytes, pageBytes) + bytes;
  return end;
}

/** Where `bytes` go behind `end`, the tail of the log. Writes the padding if they start on the next page. */
export function placeBehind(ring: PageRing, slot: number, end: number, bytes: number): number {
  const offset = offsetBehind(end, bytes, ring.pageBytes);
  assert(offset + bytes <= SLOT_BYTES, 'a segment fits its slot');
  if (offset !== end) encodePad(ring.view, ring.at(addressOf(slot, end)), offset - end);
  return offset;
}

/**
 * Stages that `records` records, `deletes` of them deletes, join the open group: the last one begins at
 * `last`, and they end at `end`, in bytes from the start of the segment. `place` is the last one's place in
 * the commit order; for copies of older records it is the latest place given out.
 */
export function stageRecords(
  control: ControlBlock,
  last: number,
  end: number,
  records: number,
  deletes: number,
  place: number,
): void {
  const before = control.get(groupRecords);
  control.stage(tail, end);
  control.stage(lastRecord, last);
  control.stage(groupRecords, before + records);
  control.stage(groupLastSequence, place);
  if (before === 0) control.stage(groupFirstSequence, place);
  if (deletes > 0) control.stage(groupDeletes, control.get(groupDeletes) + deletes);
}
