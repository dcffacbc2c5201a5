/** Replaces entries that expired long ago by deletes, which take less space and are removed in time. */
import { recordBytes, RecordType, type RecordHead } from '../format/record.ts';
import type { LogContext } from '../log/log-context.ts';
import { Field } from '../threads/store-fields.ts';

/**
 * Appends a delete with the version and sequence of the newest record of `key`, which lies at `address`. Throws what reserving room throws, with nothing appended.
 */
export function replaceExpired(
  { control, log, writer }: LogContext,
  address: number,
  head: RecordHead,
  key: Uint8Array,
): void {
  const bytes = recordBytes(head.keyBytes, 0, false, false);
  log.reserveOne(bytes);
  writer.findAt(address, key, head.system);
  const deletion: RecordHead = {
    ...head,
    type: RecordType.delete,
    valueBytes: 0,
    timestamp: head.expiresAt ?? head.timestamp,
    expiresAt: undefined,
    separated: false,
    relocated: true,
    continued: undefined,
  };
  writer.rewrite(deletion, undefined, control.get(Field.lastSequence));
  control.set(Field.bytesRelocated, control.get(Field.bytesRelocated) + bytes);
}
