/**
 * Stages everything that one appended record changes in the control block, but for expiry times. It writes the fields directly:
 * a call for each would take a fifth of the time of a put. `stageRecords` and `KeyCounts.stage` do the same for compaction's
 * runs of copies and for rollbacks.
 */
import { flagBits, RecordFlag, RecordType, TYPE_MASK, typeBits } from '../format/record.ts';
import type { ControlBlock } from '../threads/control-block.ts';
import { Field } from '../threads/store-fields.ts';

/** Local constants, since the compiler does not treat imported ones as constant. */
const { tail, lastRecord, groupRecords, groupDeletes, groupFirstSequence, groupLastSequence } = Field;
const { lastSequence, highestVersion, keys, deletedKeys, keyChanges, systemKeys } = Field;
const DELETE = typeBits(RecordType.delete);
const SYSTEM = flagBits(RecordFlag.system);

/**
 * Begins the transition for a record from offset `start` to `end`. `first` is its first word, `replaced` that of the record
 * that it replaces, 0 for none. `groupSequence` is its sequence, or for a copy the last one that the log has reached.
 */
export function stageRecord(
  control: ControlBlock,
  first: number,
  replaced: number,
  start: number,
  end: number,
  sequence: number,
  groupSequence: number,
  version: number,
): void {
  const fields = control.values;
  const at = control.stageLeading();
  fields[at + tail] = end;
  fields[at + lastRecord] = start;
  if (fields[at + groupRecords] === 0) fields[at + groupFirstSequence] = groupSequence;
  fields[at + groupRecords]! += 1;
  fields[at + groupLastSequence] = groupSequence;
  if (sequence > fields[at + lastSequence]!) fields[at + lastSequence] = sequence;
  if (version > fields[at + highestVersion]!) fields[at + highestVersion] = version;

  const deletes = (first & TYPE_MASK) === DELETE ? 1 : 0;
  fields[at + groupDeletes]! += deletes;
  const added = replaced === 0 ? 1 : 0;
  const deleted = deletes - ((replaced & TYPE_MASK) === DELETE ? 1 : 0);
  if (added === 0 && deleted === 0) return;
  fields[at + keys]! += added;
  fields[at + deletedKeys]! += deleted;
  fields[at + keyChanges]! += 1;
  if ((first & SYSTEM) !== 0) fields[at + systemKeys]! += added - deleted;
}
