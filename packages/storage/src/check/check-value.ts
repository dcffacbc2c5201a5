/** Checks a separate value against the pointer in its record. */
import { VALUE_HEADER_BYTES } from '../format/value-header.ts';
import { pathOf } from '../fs/checked-io.ts';
import { CheckedFile, type CheckContext, type Damage } from '../segment/checked-file.ts';
import { validateValueHeader } from '../segment/value-files.ts';
import type { SeparatedValueSeen } from './check-segment.ts';

/** Yields the number of bytes checked. */
export function* checkValue(
  place: CheckContext,
  value: SeparatedValueSeen,
): Generator<number, void, undefined> {
  const { pointer, valueBytes, address } = value;
  const path = pathOf(place, 'value', pointer.valueId);
  const found = (damage: Damage): void => place.found({ ...damage, from: address, end: address + 1 });
  const file = CheckedFile.open(place.fileSystem, path, found);
  if (file === undefined) return;
  try {
    if (!validateValueHeader(file, place.storeId, pointer, valueBytes)) return;
    yield VALUE_HEADER_BYTES;
    const end = VALUE_HEADER_BYTES + valueBytes;
    const checksum = yield* file.checksum(VALUE_HEADER_BYTES, end, pointer.valueId >>> 0);
    if (checksum === undefined || checksum === pointer.checksum) return;
    file.damaged(VALUE_HEADER_BYTES, 'a value that matches its checksum', 'another checksum');
  } finally {
    file.close();
  }
}
