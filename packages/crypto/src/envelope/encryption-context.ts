/** Encodes the record and the field to which an envelope is bound. */

import { utf8 } from '@htkv/base';
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/base/internal';
import { kindOf } from '../keys/check-options.ts';
import type { EncryptionContext } from './envelope-encryptor.ts';

/** Maximum length of a name in a context: its length has two bytes. */
const nameBytesMax = 65_535;

/**
 * Returns the associated data of an envelope: version, algorithm, record and field. Throws a `TypeError` or
 * `RangeError` for names that are not strings, contain an unpaired surrogate, or are too long.
 */
export function associatedDataOf(version: number, algorithm: number, context: EncryptionContext): Uint8Array {
  if (typeof context !== 'object' || context === null) {
    throw new ArgumentTypeError(
      `context must be an object with record and field, received ${kindOf(context)}`,
    );
  }
  const record = nameBytes('record', context.record);
  const field = nameBytes('field', context.field);
  const bytes = new Uint8Array(6 + record.byteLength + field.byteLength);
  const view = new DataView(bytes.buffer);
  view.setUint8(0, version);
  view.setUint8(1, algorithm);
  view.setUint16(2, record.byteLength);
  bytes.set(record, 4);
  view.setUint16(4 + record.byteLength, field.byteLength);
  bytes.set(field, 6 + record.byteLength);
  return bytes;
}

function nameBytes(what: string, name: unknown): Uint8Array {
  if (typeof name !== 'string') {
    throw new ArgumentTypeError(`context.${what} must be a string, received ${kindOf(name)}`);
  }
  // All unpaired surrogates have the same UTF-8, so two names would become one.
  if (!name.isWellFormed()) {
    throw new ArgumentRangeError(`context.${what} must be well-formed Unicode`);
  }
  const bytes = utf8(name);
  if (bytes.byteLength > nameBytesMax) {
    throw new ArgumentRangeError(
      `context.${what} must be at most ${nameBytesMax} bytes long, received ${bytes.byteLength}`,
    );
  }
  return bytes;
}
