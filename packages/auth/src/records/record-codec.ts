/**
 * Encodes records as one CBOR map with text keys, the first of which is `version`. Decoding is strict: an unknown
 * version is `AUTH_RECORD_UNSUPPORTED`, and bytes that the encoder would not write exactly the same are
 * `AUTH_RECORD_CORRUPT`.
 */
import { Encoder } from 'cbor-x';

import { recordCorrupt, recordUnsupported } from '../base/failure.ts';
import { hasRecordOutline } from './cbor-outline.ts';
import { RecordFields } from './record-fields.ts';

export type FieldValue =
  | string
  | number
  | Uint8Array
  | readonly FieldValue[]
  | { readonly [name: string]: FieldValue };

const RECORD_VERSION = 1;

// Plain maps with the shortest headers, and byte strings without tags, which any CBOR tool reads.
const codec = new Encoder({
  useRecords: false,
  mapsAsObjects: true,
  variableMapSize: true,
  tagUint8Array: false,
});

/** The bytes of a record, owned by the caller. Fields that are undefined are left out. */
export function encodeRecord(fields: Readonly<Record<string, FieldValue | undefined>>): Uint8Array {
  const present = Object.entries(fields).filter(([, value]) => value !== undefined);
  return new Uint8Array(codec.encode({ version: RECORD_VERSION, ...Object.fromEntries(present) }));
}

/**
 * Decodes a record; `kind` names it in messages. `read` must take every field: a field that is left over makes the
 * record corrupt.
 */
export function decodeRecord<Decoded>(
  bytes: Uint8Array,
  kind: string,
  read: (fields: RecordFields) => Decoded,
): Decoded {
  if (!hasRecordOutline(bytes)) throw recordCorrupt(kind, 'invalid encoding');
  const map = decodeMap(bytes, kind);
  const { version } = map;
  if (typeof version !== 'number' || !Number.isSafeInteger(version) || version < RECORD_VERSION)
    throw recordCorrupt(kind, 'missing or invalid version');
  if (version !== RECORD_VERSION) throw recordUnsupported(kind, version);
  const fields = new RecordFields(map, kind, 1);
  const decoded = read(fields);
  fields.requireNoMore();
  if (!isSame(codec.encode(map), bytes)) throw recordCorrupt(kind, 'non-canonical encoding');
  return decoded;
}

function decodeMap(bytes: Uint8Array, kind: string): Readonly<Record<string, unknown>> {
  let decoded: unknown;
  try {
    decoded = codec.decode(bytes);
  } catch (cause) {
    throw recordCorrupt(kind, 'invalid encoding', cause);
  }
  if (
    typeof decoded === 'object' &&
    decoded !== null &&
    Object.getPrototypeOf(decoded) === Object.prototype
  ) {
    return decoded as Readonly<Record<string, unknown>>;
  }
  throw recordCorrupt(kind, 'invalid encoding');
}

function isSame(left: Uint8Array, right: Uint8Array): boolean {
  return Buffer.compare(left, right) === 0;
}
